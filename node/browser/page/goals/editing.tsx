// What the forms of all kinds of element share.
import type { Fields } from "../../src/client.ts";
import { InputField, options, SelectField } from "../records/fields.tsx";
import { useSpace, useWrite } from "../state.ts";
import { fromISO, maxDay, toISO } from "./days.ts";
import { priorities } from "./plan.ts";

export type Kind = "task" | "goal" | "milestone" | "event" | "resource";

export type Update = (registers: Fields) => Promise<unknown>;

export function useUpdate(kind: Kind, element: Uint8Array): Update {
  const write = useWrite();
  return (registers) => write(`change the ${kind}`, `update_${kind}`, { [kind]: element, ...registers });
}

/** A day of 0 is none. The field shows the day before an `exclusive` one. */
export function DayField(props: { label: string; day: number; exclusive?: boolean; save: (day: number) => Promise<unknown> }) {
  const { canWrite } = useSpace();
  const shift = props.exclusive ? 1 : 0;
  return (
    <InputField
      label={props.label}
      value={props.day === 0 ? "" : toISO(props.day - shift)}
      save={(text) => props.save(text === "" ? 0 : fromISO(text) + shift)}
      readOnly={!canWrite}
      rule="a whole date in the years 1970 to 4707"
      input={{ type: "date", min: toISO(1 - shift), max: toISO(maxDay - shift) }}
    />
  );
}

export function DeadlineField({ deadline, update }: { deadline: number; update: Update }) {
  return <DayField label="Deadline" exclusive day={deadline} save={(day) => update({ deadline: day })} />;
}

export function PriorityField({ priority, update }: { priority: number; update: Update }) {
  const { canWrite } = useSpace();
  return (
    <SelectField label="Priority" value={String(priority)} readOnly={!canWrite} save={(level) => update({ priority: Number(level) })}>
      {options(priorities.map((word, level) => [String(level), word]))}
    </SelectField>
  );
}
