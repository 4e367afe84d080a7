/** The lessons in reading order, for the server, which prewarms the lab that the reader is likely to start next. */
import { courseLessons } from '../lessons.ts'

export async function GET(): Promise<Response> {
  const lessons = await courseLessons()
  return Response.json(lessons.map(({ id, lab = null, partTasks }) => ({ id, lab, partTasks })))
}
