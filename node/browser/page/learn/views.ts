// The views of Learn, which node/internal/apps/learn/doc.go has in full.
import type { Link } from "../records/links.tsx";
import type { Hint, Summary } from "../views.ts";

/** The most items of a list that the node shows. */
export const limit = 1000;

export interface Standing {
  required: number;
  completed: number;
  percent: number;
  complete: boolean;
  studied: number;
  average: number | null;
}

export interface Next {
  action: "study" | "submit" | "retry" | "review" | "wait" | "done" | "none";
  lesson: Summary | null;
  assignment: Summary | null;
}

export interface Course {
  course: Uint8Array;
  title: string;
  teacher: Uint8Array;
  lessons: number;
  standing: Standing;
  next: Next;
  links: Link[];
  hints: Hint[];
}

export interface Module {
  module: Uint8Array;
  title: string;
  lessons: Lesson[];
}

export interface Lesson {
  lesson: Uint8Array;
  title: string;
  minutes: number;
  optional: boolean;
  state: "locked" | "open" | "started" | "complete";
  studied: boolean;
  prerequisites: { lesson: Uint8Array; title: string; suspended: boolean }[];
  assignments: Assignment[];
  /** The references of the teacher's links to its text. */
  texts: Uint8Array[];
  links: Link[];
  hints: Hint[];
}

export interface Assignment {
  assignment: Uint8Array;
  title: string;
  pass_mark: number;
  state: "open" | "submitted" | "failed" | "passed";
  attempts: number;
  score: number | null;
}

export interface Submission {
  submission: Uint8Array;
  assignment: Uint8Array;
  learner: Uint8Array;
  answer: string;
  score: number | null;
  feedback: string;
}

export interface Gradebook {
  learners: { learner: Uint8Array; standing: Standing }[];
  pending: Submission[];
}

/** A course with its parts. */
export interface Syllabus {
  course: Course;
  modules: Module[];
}

export const lessonsOf = ({ modules }: { modules: Module[] }): Lesson[] => modules.flatMap(({ lessons }) => lessons);

declare module "../views.ts" {
  interface Views {
    view_courses: { courses: Course[]; count: number };
    view_course: { course: Course | null; modules: Module[] };
    view_lesson: { submissions: Submission[] };
    view_gradebook: Gradebook;
  }
}
