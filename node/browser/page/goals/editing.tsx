// What the forms of all kinds of element share.
import type { Fields } from "../../src/client.ts";
import { InputField, options, SelectField } from "../records/fields.tsx";
import { useSpace, useWrite } from "../state.ts";
import { fromISO, maxDay, toISO } from "./days.ts";
import { priorities } from "./plan.ts";
import type { Created } from "./views.ts";

export type Kind = "task" | "goal" | "milestone" | "event" | "resource";

export type Update = (registers: Fields) => Promise<unknown>;

/** Reports whether the user may delete an element and, unless it is a task, change it. Any writer may change a task. */
export function useManageable(element: Created | undefined): boolean {
  const { canWrite, isAdmin, isMe } = useSpace();
  return canWrite && (isAdmin || element?.creator === undefined || isMe(element.creator));
}

export function useUpdate(kind: Kind, element: Uint8Array): Update {
  const write = useWrite();
  return (registers) => write(`change the ${kind}`, `update_${kind}`, { [kind]: element, ...registers });
}

/** A day of 0 is none. The field shows the day before an `exclusive` one. */
export function DayField(props: { label: string; day: number; exclusive?: boolean; readOnly: boolean; save: (day: number) => Promise<unknown> }) {
  const shift = props.exclusive ? 1 : 0;
  return (
    <InputField
      label={props.label}
      value={props.day === 0 ? "" : toISO(props.day - shift)}
      save={(text) => props.save(text === "" ? 0 : fromISO(text) + shift)}
      readOnly={props.readOnly}
      rule="a whole date in the years 1970 to 4707"
      input={{ type: "date", min: toISO(1 - shift), max: toISO(maxDay - shift) }}
    />
  );
}

export function DeadlineField({ deadline, readOnly, update }: { deadline: number; readOnly: boolean; update: Update }) {
  return <DayField label="Deadline" exclusive day={deadline} readOnly={readOnly} save={(day) => update({ deadline: day })} />;
}

export function PriorityField({ priority, readOnly, update }: { priority: number; readOnly: boolean; update: Update }) {
  return (
    <SelectField label="Priority" value={String(priority)} readOnly={readOnly} save={(level) => update({ priority: Number(level) })}>
      {options(priorities.map((word, level) => [String(level), word]))}
    </SelectField>
  );
}
