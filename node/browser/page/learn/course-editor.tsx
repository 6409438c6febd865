// The teacher's editor of a course and its modules.
import { useState } from "preact/hooks";
import type { Fields } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { readNumber, useLoaded } from "../read.ts";
import { NumberField, TitleField } from "../records/fields.tsx";
import { Group } from "../records/parts.tsx";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { PartCreator, PartTools } from "./order.tsx";
import { describeLesson } from "./progress.tsx";
import type { Module, Syllabus } from "./views.ts";

export function CourseEditor({ syllabus }: { syllabus: Syllabus }) {
  const { client } = useSpace();
  const write = useWrite();
  const { course, title } = syllabus.course;
  const modules = syllabus.modules.map(({ module }) => module);
  const update = (registers: Fields) => write("change the course", "update_course", { course, ...registers });
  // No view has this number, so it is read again after each write of it.
  const [written, setWritten] = useState(0);
  const required = useLoaded("required", () => readNumber(client, course, "required"), [syllabus, written]);
  const require = (required: number) => update({ required }).finally(() => setWritten((n) => n + 1));
  return (
    <div class="record-page">
      <div>
        <div class="record-fields">
          <TitleField label="Course title" value={title} save={(title) => update({ title })} />
          <NumberField wide label="Share of the required lessons that completes it, %" min={1} max={100} value={required || 100} save={require} />
        </div>
        <Group title="Modules">
          <p class="muted">{modules.length === 0 ? "Add a module, and then its lessons." : "Open a lesson to give it a text, prerequisites and assignments."}</p>
          {syllabus.modules.map((module) => (
            <ModuleEditor key={hex(module.module)} module={module} siblings={modules} />
          ))}
          <PartCreator kind="module" siblings={modules} fields={{ course }} />
        </Group>
      </div>
    </div>
  );
}

function ModuleEditor({ module: { module, title, lessons }, siblings }: { module: Module; siblings: Uint8Array[] }) {
  const write = useWrite();
  const ids = lessons.map(({ lesson }) => lesson);
  return (
    <section class="panel" aria-label={title}>
      <div class="part-header">
        <TitleField label="Module title" value={title} save={(title) => write("rename the module", "update_module", { module, title })} />
        <PartTools kind="module" part={module} title={title} siblings={siblings} />
      </div>
      <ul class="rows part-rows">
        {lessons.map((lesson) => (
          <li key={hex(lesson.lesson)}>
            <div>
              <a href={routeTo("learn", lesson.lesson)}>{lesson.title || "Untitled"}</a>
              <p class="muted">{[describeLesson(lesson), ...lesson.prerequisites.map(({ title }) => `after ${title}`)].filter(Boolean).join(" · ")}</p>
            </div>
            <PartTools kind="lesson" part={lesson.lesson} title={lesson.title} siblings={ids} />
          </li>
        ))}
      </ul>
      <PartCreator kind="lesson" siblings={ids} fields={{ module }} />
    </section>
  );
}
