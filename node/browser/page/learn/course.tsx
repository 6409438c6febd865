// A course: its lessons with the user's progress, and for its teacher and the owners the learners and the editor.
import { useEffect, useRef, useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { BackToList } from "../layout.tsx";
import { Links } from "../records/links.tsx";
import { Figure, Group, Switch } from "../records/parts.tsx";
import { CopyLink } from "../spaces/links.tsx";
import { routeTo, useSpace, useView } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import { count, IconButton } from "../widgets.tsx";
import { CourseEditor } from "./course-editor.tsx";
import { Learners } from "./learners.tsx";
import { describeLesson, NextStep, StateTag } from "./progress.tsx";
import { hasLostTeacher, manages } from "./teaching.ts";
import { type Lesson, lessonsOf, limit, type Syllabus } from "./views.ts";

/** The courses whose teacher is editing them. Their lessons then open in the editor too. */
export const beingEdited = new Set<string>();

/** Returns the ref of a pane's heading, which takes the focus if that went with the link to the pane. */
export function useArrival() {
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    if (document.activeElement === document.body) heading.current?.focus();
  }, []);
  return heading;
}

export function CoursePane({ syllabus }: { syllabus: Syllabus }) {
  const space = useSpace();
  const { isAdmin, isMe, nameOf } = space;
  const discard = useDeletion();
  const heading = useArrival();
  const { course, title, teacher } = syllabus.course;
  const teaches = manages(space, syllabus.course);
  const remove = async () => {
    const accepted = await discard({ noun: "course", element: course, consequence: "Its lessons and the learners' progress go with it." });
    if (accepted) location.hash = routeTo("learn");
  };
  return (
    <>
      <div class="pane-header learn-header">
        <BackToList />
        <h2 ref={heading} tabIndex={-1}>
          {title || "Untitled"}
        </h2>
        <span class="muted">{isMe(teacher) ? "You teach it" : `By ${nameOf(teacher)}`}</span>
        <CopyLink element={syllabus.course.course} />
        {(teaches || isAdmin) && <IconButton icon="trash" label="Delete course" onClick={() => void remove()} />}
      </div>
      {hasLostTeacher(space, syllabus.course) && (
        <p class="notice learn-notice" role="note">
          Its teacher is no longer in this space. {teaches ? "As an owner, you can grade its answers and change it." : space.hasSuccession && "The owners manage it now."}
        </p>
      )}
      {teaches ? <TeachersScreens syllabus={syllabus} /> : <Contents syllabus={syllabus} />}
    </>
  );
}

const screens = ["Lessons", "Learners", "Edit"] as const;

function TeachersScreens({ syllabus }: { syllabus: Syllabus }) {
  const id = hex(syllabus.course.course);
  const gradebook = useView("view_gradebook", { course: syllabus.course.course, limit });
  const [screen, setScreen] = useState<(typeof screens)[number]>(beingEdited.has(id) || syllabus.modules.length === 0 ? "Edit" : "Lessons");
  useEffect(() => {
    if (screen === "Edit") beingEdited.add(id);
    else beingEdited.delete(id);
  }, [screen]);
  return (
    <>
      <Switch label="Screens" choices={screens} chosen={screen} choose={setScreen} badges={{ Learners: gradebook?.pending.length }} />
      {screen === "Lessons" && <Contents syllabus={syllabus} />}
      {screen === "Learners" && gradebook && <Learners syllabus={syllabus} gradebook={gradebook} />}
      {screen === "Edit" && <CourseEditor syllabus={syllabus} />}
    </>
  );
}

function Contents({ syllabus }: { syllabus: Syllabus }) {
  const { canWrite, asReader } = useSpace();
  const { course, modules } = syllabus;
  const { percent, completed, required, average, complete } = course.standing;
  const left = lessonsOf(syllabus).filter(({ optional, studied }) => !optional && !studied);
  return (
    <div class="record-page">
      <div>
        {canWrite ? (
          <div class="record-figures">
            <Figure label="Your progress" value={`${percent}%`} note={`${completed} of ${count(required, "required lesson")}`} tone={complete ? "good" : "plain"} />
            <Figure label="Left to study" value={count(left.length, "lesson")} note={`${left.reduce((sum, { minutes }) => sum + minutes, 0)} min`} />
            {average !== null && <Figure label="Average score" value={String(average)} note="Of 100" />}
          </div>
        ) : (
          <p class="muted">{asReader} you can read the lessons, but your progress is not recorded.</p>
        )}
        <NextStep course={course} />
        {modules.map(({ module, title, lessons }) => (
          <Group key={hex(module)} title={title || "Untitled"}>
            {lessons.length === 0 && <p class="muted">No lessons yet.</p>}
            <ul class="rows">
              {lessons.map((lesson) => (
                <LessonRow key={hex(lesson.lesson)} lesson={lesson} />
              ))}
            </ul>
          </Group>
        ))}
        <Links element={course.course} links={course.links} hints={course.hints} suggests={false} />
      </div>
    </div>
  );
}

function LessonRow({ lesson }: { lesson: Lesson }) {
  const { state } = lesson;
  return (
    <li>
      <span class={`lesson-mark ${state}`}>{state === "complete" ? <Icon name="check" /> : state === "locked" && <Icon name="lock" />}</span>
      <div>
        <a href={routeTo("learn", lesson.lesson)}>{lesson.title || "Untitled"}</a>
        <p class="muted">{describeLesson(lesson)}</p>
      </div>
      <StateTag state={state} />
    </li>
  );
}
