// A lesson's assignments, as a learner answers them.
import { useId } from "preact/hooks";
import { hex, utf8Length } from "../bytes.ts";
import { useDraft } from "../drafts.ts";
import { Linked } from "../linked.tsx";
import { Group, keepFocus } from "../records/parts.tsx";
import { useSpace, useView, useWrite } from "../state.ts";
import { submitTo } from "../widgets.tsx";
import { StateTag } from "./progress.tsx";
import { type Assignment, type Lesson, limit, type Submission } from "./views.ts";

/** The node's limit for answers and feedback, in bytes. */
const maxAnswer = 2000;

export const isTooLong = (text: string): boolean => utf8Length(text.trim()) > maxAnswer;

export function AnswerField({ label, text, setText }: { label: string; text: string; setText: (text: string) => void }) {
  const id = useId();
  const excess = Math.ceil((100 * (utf8Length(text.trim()) - maxAnswer)) / Math.max(utf8Length(text.trim()), 1));
  return (
    <div class="record-field wide">
      <label for={id}>{label}</label>
      <textarea id={id} class="answer-field" data-draft value={text} aria-invalid={isTooLong(text)} onInput={(event) => setText(event.currentTarget.value)} />
      {isTooLong(text) && <small class="error" role="alert">{`This is too long. Shorten it by about ${excess}%.`}</small>}
    </div>
  );
}

export function Answer({ submission: { answer, score, feedback } }: { submission: Submission }) {
  return (
    <div class="answer">
      <blockquote>
        <Linked text={answer} />
      </blockquote>
      {score !== null && (
        <p>
          <strong>{`Score ${score}`}</strong>
          {feedback && ": "}
          <Linked text={feedback} />
        </p>
      )}
    </div>
  );
}

export function Assignments({ lesson }: { lesson: Lesson }) {
  return (
    <Group title="Assignments">
      {lesson.assignments.map((assignment) => (
        <section key={hex(assignment.assignment)} class="panel" aria-label={assignment.title}>
          <div>
            <strong class="answer-question">{assignment.title}</strong> <StateTag state={assignment.state} />
            <p class="muted">{`Pass mark ${assignment.pass_mark} of 100`}</p>
          </div>
          {assignment.attempts > 0 && <Attempts lesson={lesson} assignment={assignment} />}
          {lesson.state !== "locked" && ["open", "failed"].includes(assignment.state) && <AnswerForm assignment={assignment} />}
        </section>
      ))}
    </Group>
  );
}

/** Only a lesson that the user has answered costs a subscription. */
function Attempts({ lesson, assignment }: { lesson: Lesson; assignment: Assignment }) {
  const submissions = useView("view_lesson", { lesson: lesson.lesson, limit })?.submissions ?? [];
  const own = submissions.filter((submission) => hex(submission.assignment) === hex(assignment.assignment));
  return (
    <>
      {own.map((submission) => (
        <Answer key={hex(submission.submission)} submission={submission} />
      ))}
    </>
  );
}

function AnswerForm({ assignment: { assignment, attempts } }: { assignment: Assignment }) {
  const { canWrite, hasSuccession } = useSpace();
  const write = useWrite();
  const [text, setText] = useDraft(`answer ${hex(assignment)}`);
  if (!canWrite) return null;
  const ready = text.trim() !== "" && !isTooLong(text);
  const submit = async () => {
    if (!ready) return;
    keepFocus();
    const accepted = await write("submit the answer", "submit_assignment", { assignment, answer: text.trim() });
    if (accepted) setText();
  };
  return (
    <form class="stack" onSubmit={submitTo(submit)}>
      <AnswerField label={attempts > 0 ? "Your new answer" : "Your answer"} text={text} setText={setText} />
      <div class="record-actions">
        <button disabled={!ready}>Submit the answer</button>
        <small class="muted">{hasSuccession ? "Only you, the teacher and the owners" : "Everyone in this space"} can read your answers and grades.</small>
      </div>
    </form>
  );
}
