// How the screens of Learn show a learner's progress and next step.
import { hex } from "../bytes.ts";
import { Tag, type Tone } from "../records/parts.tsx";
import { routeTo, useSpace } from "../state.ts";
import { count } from "../widgets.tsx";
import type { Assignment, Course, Lesson, Standing } from "./views.ts";

const stateWords: Record<Lesson["state"] | Assignment["state"], [string, Tone] | undefined> = {
  open: undefined,
  locked: ["Locked", "plain"],
  started: ["Started", "accent"],
  complete: ["Complete", "good"],
  submitted: ["Awaits a grade", "accent"],
  failed: ["Not passed yet", "warn"],
  passed: ["Passed", "good"],
};

export function StateTag({ state }: { state: keyof typeof stateWords }) {
  const words = stateWords[state];
  return words ? <Tag tone={words[1]}>{words[0]}</Tag> : null;
}

export const describeStanding = ({ completed, required, average }: Standing): string =>
  `${completed} of ${count(required, "lesson")} complete${average === null ? "" : ` · average score ${average}`}`;

export function describeLesson({ minutes, optional, assignments }: Lesson): string {
  const facts = [minutes > 0 && `${minutes} min`, optional && "optional", assignments.length > 0 && count(assignments.length, "assignment")];
  return facts.filter(Boolean).join(" · ");
}

/** Returns the advice, and the label of the link that follows it. */
function advise({ next: { action, lesson, assignment }, standing, lessons }: Course): [advice: string, link?: string] {
  switch (action) {
    case "study":
      return [`Study “${lesson?.title}”.`, standing.studied === 0 ? "Start the course" : "Continue"];
    case "submit":
      return [`Answer “${assignment?.title}”.`, "Continue"];
    case "retry":
      return [`Try “${assignment?.title}” again.`, "Try again"];
    case "review":
      return [`Read “${lesson?.title}” once more, then try “${assignment?.title}” again.`, "Review the lesson"];
    case "wait":
      return [`Wait for the teacher to grade “${assignment?.title}”.`];
    case "done":
      return ["You have completed this course."];
    default:
      return [lessons === 0 ? "This course has no lessons yet." : "No lesson is required now. Choose any that is open."];
  }
}

/** On the page of the lesson `here`, a step within that lesson has no link. */
export function NextStep({ course, here }: { course: Course; here?: Uint8Array }) {
  const { canWrite } = useSpace();
  const [advice, link] = advise(course);
  const target = course.next.lesson?.element;
  if (!canWrite) return null;
  return (
    <div class="next-step" role="group" aria-label="Next step">
      <p aria-live="polite">
        {target && <strong>Next step: </strong>}
        {advice}
      </p>
      {link && target && (!here || hex(here) !== hex(target)) && <a href={routeTo("learn", target)}>{link}</a>}
    </div>
  );
}
