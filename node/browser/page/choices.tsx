// A field that chooses one of the space's channels, documents, goals and courses.
import { fromHex } from "../src/bytes.ts";
import { hex } from "./bytes.ts";
import { channelLabel, useChannels } from "./messenger/channels.tsx";
import { useRead } from "./read.ts";

const fields = { limit: 1000 };

interface Props {
  label: string;
  /** What the empty choice says. */
  none: string;
  value: Uint8Array | undefined;
  choose: (element: Uint8Array | undefined) => void;
}

export function ProjectChoice({ label, none, value, choose }: Props) {
  const channels = useChannels();
  const documents = useRead<{ documents: { document: Uint8Array; title: string }[] }>("view_documents", fields);
  const goals = useRead<{ goals: { goal: Uint8Array; title: string }[] }>("view_goals", fields);
  const courses = useRead<{ courses: { course: Uint8Array; title: string }[] }>("view_courses", fields);
  const groups = Object.entries({
    Channels: channels?.map((card) => ({ id: hex(card.channel), title: channelLabel(card) })),
    Documents: documents?.documents.map(({ document, title }) => ({ id: hex(document), title })),
    Goals: goals?.goals.map(({ goal, title }) => ({ id: hex(goal), title })),
    Courses: courses?.courses.map(({ course, title }) => ({ id: hex(course), title })),
  });
  return (
    <label class="wide">
      {label}
      <select value={value ? hex(value) : ""} onChange={({ currentTarget: { value } }) => choose(value ? fromHex(value) : undefined)}>
        <option value="">{none}</option>
        {groups.map(([name, all = []]) => all.length > 0 && (
          <optgroup key={name} label={name}>
            {all.toSorted((a, b) => a.title.localeCompare(b.title)).map(({ id, title }) => (
              <option key={id} value={id}>
                {title || "Untitled"}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </label>
  );
}

interface CheckProps<T> {
  legend: string;
  options: { value: T; label: string }[];
  chosen: T[];
  choose: (chosen: T[]) => void;
}

/** Checkboxes for some of a list's values. */
export function Checks<T extends string>({ legend, options, chosen, choose }: CheckProps<T>) {
  return (
    <fieldset class="checks">
      <legend>{legend}</legend>
      {options.map(({ value, label }) => (
        <label key={value} class="check">
          <input
            type="checkbox"
            checked={chosen.includes(value)}
            onChange={(event) => choose(event.currentTarget.checked ? [...chosen, value] : chosen.filter((other) => other !== value))}
          />
          {label}
        </label>
      ))}
    </fieldset>
  );
}
