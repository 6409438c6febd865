// The teacher's editor of a lesson: its text, prerequisites and assignments.
import { useState } from "preact/hooks";
import type { Fields } from "../../src/client.ts";
import { firstElement, hex } from "../bytes.ts";
import { useFollowed, useLoaded } from "../read.ts";
import { CheckField, NumberField, type Option, options, TitleField } from "../records/fields.tsx";
import { NeedAdder, type Needs } from "../records/needs.tsx";
import { Group, keepFocus, Tag } from "../records/parts.tsx";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { IconButton, submitTo } from "../widgets.tsx";
import { useDocumentChoice } from "./catalog.tsx";
import { type Source, sourceLabel, sourcesOf } from "./excerpt.ts";
import { PartCreator, PartTools } from "./order.tsx";
import { type Assignment, type Course, type Lesson, lessonsOf, type Syllabus } from "./views.ts";

const defaultPassMark = 60;

export function LessonEditor({ syllabus, lesson, courses }: { syllabus: Syllabus; lesson: Lesson; courses: Course[] }) {
  const write = useWrite();
  const update = (registers: Fields) => write("change the lesson", "update_lesson", { lesson: lesson.lesson, ...registers });
  const assignments = lesson.assignments.map(({ assignment }) => assignment);
  return (
    <div class="record-page">
      <div>
        <div class="record-fields">
          <TitleField label="Lesson title" value={lesson.title} save={(title) => update({ title })} />
          <NumberField label="Minutes" max={10_000} value={lesson.minutes} save={(minutes) => update({ minutes })} />
          <CheckField label="Optional" value={lesson.optional} save={(optional) => update({ optional })} />
        </div>
        <Sources lesson={lesson} />
        <Prerequisites syllabus={syllabus} lesson={lesson} courses={courses} />
        <Group title="Assignments">
          <p class="muted">A learner answers each in writing, and you give a score from 0 to 100.</p>
          {lesson.assignments.map((assignment) => (
            <AssignmentEditor key={hex(assignment.assignment)} assignment={assignment} siblings={assignments} />
          ))}
          <PartCreator kind="assignment" siblings={assignments} fields={{ lesson: lesson.lesson, pass_mark: defaultPassMark }} />
        </Group>
      </div>
    </div>
  );
}

function Sources({ lesson }: { lesson: Lesson }) {
  const { client } = useSpace();
  const write = useWrite();
  const { field, document } = useDocumentChoice();
  const [choice, setChoice] = useState("");
  const readHeadings = async () => document && ((await client.read("view_document", { document })) as unknown as Source).sections;
  const headings = useLoaded(document ? hex(document) : "", readHeadings) ?? [];
  const heading = headings.find(({ section }) => hex(section) === choice)?.section;
  const sources = sourcesOf(lesson);

  const link = (to: Uint8Array) => write("add the text", "add_link", { from: lesson.lesson, to, label: sourceLabel });
  const add = async () => {
    const target = heading ?? document;
    if (target && !sources.some(({ element }) => hex(element) === hex(target))) await link(target);
  };
  const writeNew = async () => {
    const created = await write("create the document", "create_document", { title: lesson.title });
    const document = created && firstElement(created.body.op as Uint8Array);
    const linked = document && (await link(document));
    if (linked) location.hash = routeTo("documents", document);
  };
  const remove = (reference: Uint8Array) => {
    keepFocus();
    void write("remove the text", "remove_link", { reference });
  };
  const tools = (
    <button type="button" onClick={() => void writeNew()}>
      Write it in a new document
    </button>
  );
  return (
    <Group title="Text" tools={tools}>
      <p class="muted">The lesson shows documents or sections of them, and follows their edits.</p>
      <ul class="record-list">
        {sources.map(({ reference, title, type, state }) => (
          <li key={hex(reference)}>
            <span>
              {state === "live" ? title || "A section" : "A text that is gone"} <small class="muted">{type === "Document" && "whole document"}</small>
            </span>
            <IconButton icon="close" label={`Remove the text ${title}`} onClick={() => remove(reference)} />
          </li>
        ))}
      </ul>
      <form class="record-adder" onSubmit={submitTo(add)}>
        {field}
        <select aria-label="Section" value={heading ? choice : ""} onChange={(event) => setChoice(event.currentTarget.value)}>
          {options([["", "The whole document"], ...headings.map(({ section, title }): Option => [hex(section), title])])}
        </select>
        <button aria-label="Add the text" aria-disabled={!document}>
          Add
        </button>
      </form>
    </Group>
  );
}

function Prerequisites({ syllabus, lesson, courses }: { syllabus: Syllabus; lesson: Lesson; courses: Course[] }) {
  const { client } = useSpace();
  const write = useWrite();
  const own = hex(syllabus.course.course);
  const [choice, setChoice] = useState(own);
  const other = courses.find(({ course }) => hex(course) === choice && choice !== own);
  const otherView = useFollowed("view_course", other && { course: other.course });
  const offered = lessonsOf(other ? (otherView ?? { modules: [] }) : syllabus);
  const known = new Map([...lessonsOf(syllabus), ...offered].map((known) => [hex(known.lesson), known]));
  const titles = new Map([...known.values()].flatMap((known) => [known, ...known.prerequisites]).map(({ lesson, title }) => [hex(lesson), title]));
  const needs: Needs = {
    titleOf: (id) => titles.get(id) || "Untitled",
    needsOf: (id) => known.get(id)?.prerequisites.map(({ lesson }) => hex(lesson)) ?? [],
  };
  const add = (needed: string) => client.write("add_prerequisite", { lesson: lesson.lesson, requires: known.get(needed)?.lesson });
  const remove = (requires: Uint8Array) => {
    keepFocus();
    void write("remove the prerequisite", "remove_prerequisite", { lesson: lesson.lesson, requires });
  };
  return (
    <Group title="Prerequisites">
      <p class="muted">The lesson is locked until a learner has completed these.</p>
      <ul class="record-list">
        {lesson.prerequisites.map(({ lesson, title, suspended }) => (
          <li key={hex(lesson)}>
            <span>{title}</span>
            {suspended && <Tag tone="warn">No effect: it closes a circle</Tag>}
            <IconButton icon="close" label={`Remove the prerequisite ${title}`} onClick={() => remove(lesson)} />
          </li>
        ))}
      </ul>
      <NeedAdder noun="prerequisite" element={hex(lesson.lesson)} needs={needs} candidates={offered.map(({ lesson, title }) => [hex(lesson), title])} add={add}>
        {courses.length > 1 && (
          <select aria-label="From the course" value={other ? choice : own} onChange={(event) => setChoice(event.currentTarget.value)}>
            {options(courses.map(({ course, title }) => [hex(course), title]))}
          </select>
        )}
      </NeedAdder>
    </Group>
  );
}

function AssignmentEditor({ assignment: { assignment, title, pass_mark }, siblings }: { assignment: Assignment; siblings: Uint8Array[] }) {
  const write = useWrite();
  const update = (registers: Fields) => write("change the assignment", "update_assignment", { assignment, ...registers });
  return (
    <section class="panel" aria-label={title}>
      <TitleField label="Question or task" value={title} save={(title) => update({ title })} />
      <div class="part-header">
        <NumberField label="Pass mark" max={100} value={pass_mark} save={(pass_mark) => update({ pass_mark })} />
        <PartTools kind="assignment" part={assignment} title={title} siblings={siblings} />
      </div>
    </section>
  );
}
