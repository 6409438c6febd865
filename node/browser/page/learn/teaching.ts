// Who manages a course.
import { hex } from "../bytes.ts";
import type { Space } from "../state.ts";
import type { Course } from "./views.ts";

/** Reports whether the user may change a course and grade its answers. Owners may too, so that it outlasts its teacher. */
export function manages({ canWrite, isMe, role, hasSuccession }: Space, { teacher }: Pick<Course, "teacher">): boolean {
  return canWrite && (isMe(teacher) || (role === "owner" && hasSuccession));
}

/** Reports whether a course's teacher has left or was removed. In a space with more members than the page lists, it cannot tell. */
export function hasLostTeacher({ members, memberCount }: Space, { teacher }: Course): boolean {
  return members.length >= memberCount && !members.some(({ user }) => hex(user) === hex(teacher));
}
