// The board of all courses, and making one from a document.
import { useState } from "preact/hooks";
import type { Fields } from "../../src/client.ts";
import { AgentButton } from "../agents/run.tsx";
import { hex } from "../bytes.ts";
import { BackToList } from "../layout.tsx";
import { options } from "../records/fields.tsx";
import { Group, Meter, Tag } from "../records/parts.tsx";
import { routeTo, useSpace, useView } from "../state.ts";
import type { DocumentCard } from "../views.ts";
import { count, Empty, maxTitle } from "../widgets.tsx";
import { describeStanding, NextStep } from "./progress.tsx";
import { type Course, limit } from "./views.ts";

export function Catalog({ courses }: { courses: Course[] }) {
  const { canWrite } = useSpace();
  return (
    <>
      <div class="pane-header">
        <BackToList />
        <h2>All courses</h2>
        <span class="muted">{count(courses.length, "course")}</span>
      </div>
      <div class="record-page">
        <div>
          {courses.length === 0 ? (
            <Empty icon="learn" title="No courses yet">
              {canWrite ? "Name a new course and add its lessons, or have one made from a document." : "Courses appear here when a member creates them."}
            </Empty>
          ) : (
            <ul class="course-cards" aria-label="All courses">
              {courses.toReversed().map((course) => (
                <CourseCard key={hex(course.course)} course={course} />
              ))}
            </ul>
          )}
          {canWrite && <FromDocument />}
          {canWrite && <FromTopic />}
        </div>
      </div>
    </>
  );
}

function CourseCard({ course }: { course: Course }) {
  const { isMe, nameOf } = useSpace();
  const { title, teacher, standing } = course;
  return (
    <li>
      <h3>
        <a href={routeTo("learn", course.course)}>{title || "Untitled"}</a> {standing.complete && <Tag tone="good">Complete</Tag>}
      </h3>
      <p class="muted">{`${isMe(teacher) ? "You teach it" : `By ${nameOf(teacher)}`} · ${describeStanding(standing)}`}</p>
      <Meter label={`Your progress in ${title}`} percent={standing.percent} />
      <NextStep course={course} />
    </li>
  );
}

/** Returns a field that chooses one of the space's documents, and the chosen one. */
export function useDocumentChoice() {
  const documents: DocumentCard[] = useView("view_documents", { limit })?.documents.toReversed() ?? [];
  const [choice, setChoice] = useState("");
  const field = (
    <select aria-label="Document" value={choice} onChange={(event) => setChoice(event.currentTarget.value)}>
      <option value="">{documents.length > 0 ? "Choose a document…" : "No documents yet"}</option>
      {options(documents.map(({ document, title }) => [hex(document), title]))}
    </select>
  );
  return { field, document: documents.find(({ document }) => hex(document) === choice)?.document };
}

function openCourse({ course }: Fields): void {
  if (course instanceof Uint8Array) location.hash = routeTo("learn", course);
}

function FromTopic() {
  const [topic, setTopic] = useState("");
  return (
    <Group title="Draft an outline">
      <p class="muted">A small language model names the lessons for a topic in English. You write their content.</p>
      <div class="record-adder">
        <input aria-label="Topic" placeholder="Topic" maxLength={maxTitle} value={topic} onInput={(event) => setTopic(event.currentTarget.value)} />
        {topic.trim() && <AgentButton label="Draft the outline" agent="course" args={{ topic: topic.trim() }} done={openCourse} />}
      </div>
    </Group>
  );
}

function FromDocument() {
  const { field, document } = useDocumentChoice();
  return (
    <Group title="Make a course from a document">
      <p class="muted">An agent turns the document's headings into modules and lessons. You become the teacher, and can change them all.</p>
      <div class="record-adder">
        {field}
        {document && <AgentButton label="Make the course" agent="course" args={{ document }} done={openCourse} />}
      </div>
    </Group>
  );
}
