// The page of a lesson.
import { useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { Links } from "../records/links.tsx";
import { Group, keepFocus, Switch } from "../records/parts.tsx";
import { CopyLink } from "../spaces/links.tsx";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { Assignments } from "./assignments.tsx";
import { beingEdited, useArrival } from "./course.tsx";
import { isSource } from "./excerpt.ts";
import { LessonEditor } from "./lesson-editor.tsx";
import { describeLesson, NextStep, StateTag } from "./progress.tsx";
import { manages } from "./teaching.ts";
import { LessonText } from "./text.tsx";
import { type Course, type Lesson, lessonsOf, type Syllabus } from "./views.ts";

const screens = ["Read", "Edit"] as const;

export function LessonPane({ syllabus, lesson, courses }: { syllabus: Syllabus; lesson: Lesson; courses: Course[] }) {
  const space = useSpace();
  const { canWrite } = space;
  const heading = useArrival();
  const { course, title } = syllabus.course;
  const teaches = manages(space, syllabus.course);
  const [screen, setScreen] = useState<(typeof screens)[number]>(beingEdited.has(hex(course)) ? "Edit" : "Read");
  const editing = teaches && screen === "Edit";
  const choose = (choice: typeof screen) => {
    if (choice === "Edit") beingEdited.add(hex(course));
    else beingEdited.delete(hex(course));
    setScreen(choice);
  };
  return (
    <>
      <div class="pane-header learn-header">
        <a class="icon-button back to-course" href={routeTo("learn", course)} aria-label={`Back to ${title}`} title={`Back to ${title}`}>
          <Icon name="left" />
        </a>
        <h2 ref={heading} tabIndex={-1}>
          {lesson.title || "Untitled"}
        </h2>
        <CopyLink element={lesson.lesson} />
        {canWrite && !editing && <StateTag state={lesson.state} />}
      </div>
      {teaches && <Switch label="Screens" choices={screens} chosen={screen} choose={choose} />}
      {editing ? <LessonEditor syllabus={syllabus} lesson={lesson} courses={courses} /> : <Reader syllabus={syllabus} lesson={lesson} />}
    </>
  );
}

function Reader({ syllabus, lesson }: { syllabus: Syllabus; lesson: Lesson }) {
  const { canWrite } = useSpace();
  const lessons = lessonsOf(syllabus);
  const at = lessons.indexOf(lesson);
  const module = syllabus.modules.find(({ lessons }) => lessons.includes(lesson));
  const neighbour = (label: string, other?: Lesson) => other && <a href={routeTo("learn", other.lesson)}>{`${label}: ${other.title}`}</a>;
  return (
    <div class="record-page">
      <div>
        <small class="muted lesson-place">{[module?.title, `lesson ${at + 1} of ${lessons.length}`, describeLesson(lesson)].filter(Boolean).join(" · ")}</small>
        {lesson.state === "locked" && canWrite && <Lock lesson={lesson} lessons={lessons} />}
        <LessonText syllabus={syllabus} lesson={lesson} />
        {lesson.assignments.length > 0 && <Assignments lesson={lesson} />}
        {canWrite && <Completion course={syllabus.course} lesson={lesson} />}
        <div class="lesson-neighbours">
          {neighbour("Previous", lessons[at - 1])}
          {neighbour("Next", lessons[at + 1])}
        </div>
        <Links element={lesson.lesson} links={lesson.links.filter((link) => !isSource(lesson, link))} hints={lesson.hints} />
      </div>
    </div>
  );
}

/** `lessons` are those of the course. A prerequisite in another course is listed whatever its state. */
function Lock({ lesson, lessons }: { lesson: Lesson; lessons: Lesson[] }) {
  const complete = new Set(lessons.filter(({ state }) => state === "complete").map(({ lesson }) => hex(lesson)));
  const missing = lesson.prerequisites.filter(({ lesson, suspended }) => !suspended && !complete.has(hex(lesson)));
  return (
    <p class="notice">
      To unlock this lesson, first complete:
      {missing.map(({ lesson, title }) => (
        <a key={hex(lesson)} href={routeTo("learn", lesson)}>
          {title || "Untitled"}
        </a>
      ))}
    </p>
  );
}

function Completion({ course, lesson }: { course: Course; lesson: Lesson }) {
  const write = useWrite();
  const complete = () => {
    keepFocus();
    void write("mark the lesson as studied", "complete_lesson", { lesson: lesson.lesson });
  };
  const canStudy = !lesson.studied && lesson.state !== "locked";
  return (
    <Group title="Your progress">
      {canStudy ? (
        <div class="record-actions">
          <button type="button" class="primary" onClick={complete}>
            Mark as studied
          </button>
          {course.standing.studied === 0 && <small class="muted">This enrols you: the teacher will see your progress.</small>}
        </div>
      ) : (
        <NextStep course={course} here={lesson.lesson} />
      )}
    </Group>
  );
}
