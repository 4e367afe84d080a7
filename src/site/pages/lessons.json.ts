/** The lessons in reading order. A page fetches them only when it has to link to one. */
import type { APIRoute } from 'astro'
import { courseLessons } from '../lessons.ts'

export const GET: APIRoute = async () => {
  const lessons = await courseLessons()
  return Response.json(
    lessons.map(({ href, title, lab, firstPart }) => ({ href, title, lab, firstPart })),
  )
}
