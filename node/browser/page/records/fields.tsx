// Fields that each show one value of an element, and save it alone. So two users can edit different ones at once.
import type { ComponentChildren, JSX } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import { clip } from "../bytes.ts";
import { report } from "../state.ts";
import { maxTitle } from "../widgets.tsx";
import "./records.css";

interface FieldProps<T> {
  label: string;
  value: T;
  /** Resolves to something falsy if the node has denied the write. */
  save: (value: T) => Promise<unknown>;
  readOnly?: boolean;
  wide?: boolean;
}

function Labelled({ id, label, wide, children }: { id: string; label: string; wide?: boolean; children: ComponentChildren }) {
  return (
    <div class={wide ? "record-field wide" : "record-field"}>
      <label for={id}>{label}</label>
      {children}
    </div>
  );
}

/** Saves on Enter, on leaving, and when a date is picked. `rule` completes "it must be". */
export function InputField(props: FieldProps<string> & { rule: string; input: JSX.IntrinsicElements["input"] }) {
  const { label, value, save, readOnly, wide, rule, input } = props;
  const id = useId();
  const [typed, setTyped] = useState<string>();
  const unsaved = useRef(false);
  const keyIsDown = useRef(false);
  useEffect(() => {
    if (!unsaved.current) setTyped(undefined);
  }, [value]);

  const commit = async (field: HTMLInputElement) => {
    if (!unsaved.current) return;
    unsaved.current = false;
    if (!field.validity.valid) report(`change “${label}”`, `it must be ${rule}`);
    const saved = field.validity.valid && field.value !== value && (await save(field.value));
    if (!saved && !unsaved.current) setTyped(undefined);
  };
  return (
    <Labelled id={id} label={label} wide={wide}>
      <input
        {...input}
        id={id}
        value={typed ?? value}
        readOnly={readOnly}
        onInput={({ currentTarget: field }) => {
          unsaved.current = true;
          setTyped(field.value);
          if (field.type === "date" && !keyIsDown.current) void commit(field);
        }}
        onKeyDown={(event) => {
          keyIsDown.current = true;
          if (event.key === "Enter" && !event.isComposing) void commit(event.currentTarget);
        }}
        onKeyUp={() => (keyIsDown.current = false)}
        onBlur={(event) => {
          keyIsDown.current = false;
          void commit(event.currentTarget);
        }}
      />
    </Labelled>
  );
}

export function TitleField(props: FieldProps<string>) {
  const save = (text: string) => props.save(clip(text.trim(), maxTitle));
  return <InputField wide {...props} save={save} rule="some text" input={{ required: true, pattern: ".*\\S.*", maxLength: maxTitle }} />;
}

/** If the least number is 0, an empty field stands for that. */
export function NumberField(props: FieldProps<number> & { min?: number; max: number }) {
  const { value, min = 0, max } = props;
  return (
    <InputField
      {...props}
      value={value === 0 ? "" : String(value)}
      save={(text) => props.save(Number(text))}
      rule={`a whole number from ${min} to ${max.toLocaleString("en")}`}
      input={{ type: "number", min, max, required: min > 0, placeholder: min === 0 ? "0" : undefined }}
    />
  );
}

/** `shown` is what the user has picked, until the view has that or the node denies it. */
function useChoice<T>({ value, save }: FieldProps<T>) {
  const [picked, setPicked] = useState<T>();
  const unsaved = useRef<T | undefined>(undefined);
  useEffect(() => setPicked(unsaved.current), [value]);
  const pick = (choice: T) => {
    unsaved.current = choice;
    setPicked(choice);
  };
  const commit = async () => {
    const choice = unsaved.current;
    if (choice === undefined) return;
    unsaved.current = undefined;
    const saved = choice !== value && (await save(choice));
    if (!saved) setPicked(unsaved.current);
  };
  return { shown: picked ?? value, pick, commit: () => void commit() };
}

export type Option = [value: string, text: string];

export const options = (list: Option[]) =>
  list.map(([value, text]) => (
    <option key={value} value={value}>
      {text || "Untitled"}
    </option>
  ));

/** The options that a user's keys pass in the closed list are not saved; the last is, on Enter or on leaving. */
export function SelectField(props: FieldProps<string> & { children: ComponentChildren }) {
  const id = useId();
  const { shown, pick, commit } = useChoice(props);
  const passing = useRef(false);
  return (
    <Labelled id={id} label={props.label} wide={props.wide}>
      <select
        id={id}
        value={shown}
        disabled={props.readOnly}
        onChange={(event) => {
          pick(event.currentTarget.value);
          if (!passing.current) commit();
        }}
        onKeyDown={({ key, altKey }) => {
          passing.current = !altKey && !["Enter", " ", "Tab", "Escape"].includes(key);
          if (key === "Enter") commit();
        }}
        onKeyUp={() => (passing.current = false)}
        onPointerDown={() => (passing.current = false)}
        onBlur={commit}
      >
        {props.children}
      </select>
    </Labelled>
  );
}

export function CheckField(props: FieldProps<boolean>) {
  const { shown, pick, commit } = useChoice(props);
  const choose = (checked: boolean) => {
    pick(checked);
    commit();
  };
  return (
    <label class="check record-check">
      <input type="checkbox" checked={shown} disabled={props.readOnly} onChange={(event) => choose(event.currentTarget.checked)} />
      {props.label}
    </label>
  );
}
