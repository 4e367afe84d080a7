/** Translates a person's roles in a platform's course to a role in the class. */
import type { Role } from '../../wire/person.ts'

/** Roles in the system or the institution begin differently, and give no rights in a class. */
const IN_COURSE = 'http://purl.imsglobal.org/vocab/lis/v2/membership'

/** The specification still allows the short form, such as `Learner`. Moodle uses it in lists of members. */
const has = (roles: readonly string[], name: string): boolean =>
  roles.includes(`${IN_COURSE}#${name}`) || roles.includes(name)

export function roleOf(roles: readonly string[]): Exclude<Role, 'owner'> {
  // An assistant also has the role Instructor, so this comes first.
  if (roles.some((role) => role.startsWith(`${IN_COURSE}/Instructor#TeachingAssistant`)))
    // Open edX gives it to learners who moderate a forum, too.
    return has(roles, 'Learner') ? 'learner' : 'helper'
  return has(roles, 'Instructor') || has(roles, 'Administrator') ? 'instructor' : 'learner'
}

/** Platforms refuse grades for anybody but their learners. Observers and visitors get a seat, but no grades. */
export const isGraded = (roles: readonly string[]): boolean =>
  roleOf(roles) === 'learner' && has(roles, 'Learner')
