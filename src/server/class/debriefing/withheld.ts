/** The one place that keeps a lab out of a class's debriefing. */

/**
 * Whether the results of this lab are hidden from the learners of this class now. The projector then neither lists nor
 * shows the lab or its predictions, and learners see no times to offer. The instructors' table still has the lab.
 */
export type IsWithheld = (classId: string, lab: string) => boolean

export const nothingWithheld: IsWithheld = () => false
