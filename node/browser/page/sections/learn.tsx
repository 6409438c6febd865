import { useMemo } from "preact/hooks";
import { firstElement, hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { Split } from "../layout.tsx";
import { Catalog } from "../learn/catalog.tsx";
import { CoursePane } from "../learn/course.tsx";
import "../learn/learn.css";
import { LessonPane } from "../learn/lesson.tsx";
import { type Course, lessonsOf, limit } from "../learn/views.ts";
import { isElementID, reach, useLoaded } from "../read.ts";
import { routeTo, useSpace, useView, useWrite } from "../state.ts";
import { Creator, Empty } from "../widgets.tsx";

/** The element is "all", a course, or any part of one. */
export function Learn({ element }: { element: string }) {
  const write = useWrite();
  const courses = useView("view_courses", { limit })?.courses;
  const home = useCourseOf(element, courses);
  const showsAll = element === "" || element === "all";
  const create = async (title: string) => {
    const accepted = await write("create the course", "create_course", { title });
    if (accepted) location.hash = routeTo("learn", firstElement(accepted.body.op as Uint8Array));
    return accepted !== undefined;
  };
  const links = [
    <a key="all" href={routeTo("learn", "all")} aria-current={showsAll ? "page" : undefined}>
      <Icon name="learn" />
      <span class="label">All courses</span>
    </a>,
    ...(courses ?? []).map(({ course, title, standing }) => (
      <a key={hex(course)} class="goal" href={routeTo("learn", course)} aria-current={home && hex(home) === hex(course) ? "page" : undefined}>
        <span class="label">{title}</span>
        <small aria-hidden="true">{`${standing.completed}/${standing.required}`}</small>
        <progress aria-hidden="true" max={100} value={standing.percent} />
      </a>
    )),
  ];
  return (
    <Split title="Learn" list="Courses" chosen={element !== ""} links={links} creator={<Creator label="New course" create={create} />}>
      {courses && showsAll && <Catalog courses={courses} />}
      {courses && home && <OpenCourse key={hex(home)} id={home} element={element} courses={courses} />}
      {!showsAll && home === null && <Gone />}
    </Split>
  );
}

/** Returns the course that an element is or belongs to, null if there is none, and nothing until that is known. */
function useCourseOf(element: string, courses: Course[] | undefined): Uint8Array | null | undefined {
  const { client } = useSpace();
  const listed = courses?.find(({ course }) => hex(course) === element)?.course;
  const find = async () => (listed || !isElementID(element) ? null : ((await reach(client, element, "->part_of:3 Course")) ?? null));
  const found = useLoaded(element, find, [courses]);
  return listed ?? (courses && found);
}

function OpenCourse({ id, element, courses }: { id: Uint8Array; element: string; courses: Course[] }) {
  const view = useView("view_course", { course: id });
  const syllabus = useMemo(() => view?.course && { course: view.course, modules: view.modules }, [view]);
  if (!view) return null;
  if (!syllabus) return <Gone />;
  const is = (part: Uint8Array) => hex(part) === element;
  const lesson = lessonsOf(syllabus).find(({ lesson, assignments }) => is(lesson) || assignments.some(({ assignment }) => is(assignment)));
  if (lesson) return <LessonPane key={hex(lesson.lesson)} syllabus={syllabus} lesson={lesson} courses={courses} />;
  return <CoursePane syllabus={syllabus} />;
}

function Gone() {
  return (
    <Empty icon="learn" title="Choose a course">
      That course or lesson was deleted, or has not arrived yet.
    </Empty>
  );
}
