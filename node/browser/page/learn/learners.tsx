// The teacher's view of a course's learners: answers to grade, and each learner's progress.
import { useId, useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { keepDraft, useDraft } from "../drafts.ts";
import { readView, useLoaded } from "../read.ts";
import { Group, keepFocus, Meter, Tag } from "../records/parts.tsx";
import { useSpace, useWrite } from "../state.ts";
import { Avatar, submitTo } from "../widgets.tsx";
import { Answer, AnswerField, isTooLong } from "./assignments.tsx";
import { describeStanding, StateTag } from "./progress.tsx";
import { type Gradebook, lessonsOf, limit, type Submission, type Syllabus } from "./views.ts";

export function Learners({ syllabus, gradebook }: { syllabus: Syllabus; gradebook: Gradebook }) {
  const { nameOf } = useSpace();
  const [opened, setOpened] = useState<string>();
  const assignments = new Map(lessonsOf(syllabus).flatMap((lesson) => lesson.assignments.map((item) => [hex(item.assignment), { lesson, ...item }])));
  const learners = gradebook.learners.toSorted((a, b) => nameOf(a.learner).localeCompare(nameOf(b.learner)));
  return (
    <div class="record-page">
      <div>
        <Group title="To grade">
          {gradebook.pending.length === 0 && <p class="muted">No answer awaits a grade.</p>}
          {gradebook.pending.map((submission) => {
            const assignment = assignments.get(hex(submission.assignment));
            return (
              <section key={hex(submission.submission)} class="panel" aria-label={`Answer of ${nameOf(submission.learner)}`}>
                <div>
                  <strong class="answer-question">{assignment?.title}</strong>
                  <p class="muted answer-question">{`${nameOf(submission.learner)} · ${assignment?.lesson.title} · pass mark ${assignment?.pass_mark}`}</p>
                </div>
                <Answer submission={submission} />
                <GradeForm submission={submission} />
              </section>
            );
          })}
        </Group>
        <Group title="Learners">
          {learners.length === 0 && <p class="muted">A member appears here after studying a lesson or answering an assignment.</p>}
          <ul class="rows learner-rows">
            {learners.map(({ learner, standing }) => {
              const open = opened === hex(learner);
              return (
                <li key={hex(learner)}>
                  <Avatar user={learner} />
                  <div>
                    <button type="button" class="record-name accent" title="Lessons and answers" aria-expanded={open} onClick={() => setOpened(open ? undefined : hex(learner))}>
                      {nameOf(learner)}
                    </button>{" "}
                    {standing.complete && <Tag tone="good">Completed the course</Tag>}
                    <p class="muted">{describeStanding(standing)}</p>
                    <Meter label={`Progress of ${nameOf(learner)}`} percent={standing.percent} />
                    {open && <Transcript syllabus={syllabus} gradebook={gradebook} learner={learner} />}
                  </div>
                </li>
              );
            })}
          </ul>
        </Group>
      </div>
    </div>
  );
}

/** One learner's lessons and answers. */
function Transcript({ syllabus, gradebook, learner }: { syllabus: Syllabus; gradebook: Gradebook; learner: Uint8Array }) {
  const { client } = useSpace();
  const [regrading, setRegrading] = useState<string>();
  const read = async () => {
    const view = await readView(client, "view_course", { course: syllabus.course.course, learner });
    const lessons = view ? lessonsOf(view) : [];
    const answered = lessons.filter(({ assignments }) => assignments.some(({ attempts }) => attempts > 0));
    const views = await Promise.all(answered.map(({ lesson }) => readView(client, "view_lesson", { lesson, learner, limit })));
    return { lessons, submissions: views.flatMap((view) => view?.submissions ?? []) };
  };
  // A new grade may leave the gradebook as it was.
  const transcript = useLoaded(hex(learner), read, [syllabus, gradebook, regrading]);
  const attempt = (submission: Submission) => {
    const id = hex(submission.submission);
    return (
      <div key={id} class="stack">
        <Answer submission={submission} />
        {submission.score !== null && (
          <button type="button" class="record-name accent" aria-expanded={regrading === id} onClick={() => setRegrading(regrading === id ? undefined : id)}>
            Change the grade
          </button>
        )}
        {regrading === id && <GradeForm submission={submission} done={() => setRegrading(undefined)} />}
      </div>
    );
  };
  return (
    <ul class="transcript" aria-label="Lessons and answers">
      {transcript?.lessons.map(({ lesson, title, state, assignments }) => (
        <li key={hex(lesson)}>
          {title} <StateTag state={state} />
          {assignments.map(({ assignment, title, state }) => (
            <div key={hex(assignment)} class="stack">
              <p>
                {title} <StateTag state={state} />
              </p>
              {transcript.submissions.filter((submission) => hex(submission.assignment) === hex(assignment)).map(attempt)}
            </div>
          ))}
        </li>
      ))}
    </ul>
  );
}

function GradeForm({ submission, done }: { submission: Submission; done?: () => void }) {
  const write = useWrite();
  const { client } = useSpace();
  const id = useId();
  const [score, setScore] = useState(String(submission.score ?? ""));
  const [feedback, setFeedback] = useDraft(`feedback ${hex(submission.submission)}`, submission.feedback);
  const submit = async () => {
    if (isTooLong(feedback)) return;
    keepFocus();
    const accepted = await write("save the grade", "grade_submission", { submission: submission.submission, score: Number(score), feedback: feedback.trim() });
    if (!accepted) return;
    keepDraft(client, `feedback ${hex(submission.submission)}`, undefined);
    done?.();
  };
  return (
    <form class="stack" onSubmit={submitTo(submit)}>
      <AnswerField label="Feedback" text={feedback} setText={setFeedback} />
      <div class="part-header">
        <div class="record-field">
          <label for={id}>Score, 0 to 100</label>
          <input id={id} type="number" required min={0} max={100} value={score} onInput={(event) => setScore(event.currentTarget.value)} />
        </div>
        <button class="primary">Save the grade</button>
      </div>
    </form>
  );
}
