// Keeps what the user is typing across a reload.
import { useMemo, useReducer } from "preact/hooks";
import { parseAddress } from "../src/address.ts";
import type { Client } from "../src/client.ts";
import { useSpace } from "./state.ts";

const leavingLoses = new Set<unknown>();
const warn = (event: Event) => event.preventDefault();

/** Has the browser ask before it leaves the page, for as long as some cause holds. */
export function warnOfLeaving(cause: unknown, holds: boolean): void {
  if (holds) leavingLoses.add(cause);
  else leavingLoses.delete(cause);
  if (leavingLoses.size > 0) addEventListener("beforeunload", warn);
  else removeEventListener("beforeunload", warn);
}

export const wouldLeavingLose = (): boolean => leavingLoses.size > 0;

/** For a user who has chosen to leave anyway. */
export function dropWarnings(): void {
  for (const cause of leavingLoses) warnOfLeaving(cause, false);
}

/** Without a text, it deletes the draft. */
export function keepDraft({ drafts }: Client, name: string, text: string | undefined): void {
  warnOfLeaving(`draft ${name}`, !drafts.setText(name, text));
}

/**
 * Is useState for a text that outlasts its form and a reload, until it is set to nothing or to `initial`. Its field needs the
 * attribute `data-draft`.
 */
export function useDraft(name: string, initial = ""): [text: string, setText: (text?: string) => void] {
  const { client } = useSpace();
  const [, render] = useReducer<number, void>((n) => n + 1, 0);
  const draft = useMemo(() => ({ text: client.drafts.text(name) ?? initial }), [client, name]);
  const setText = (text = initial) => {
    draft.text = text;
    keepDraft(client, name, text === initial ? undefined : text);
    render();
  };
  return [draft.text, setText];
}

type Field = HTMLInputElement | HTMLTextAreaElement;

/** A field that the user was changing when the page was left. `from` is its value before that. */
export interface Typed {
  route: string;
  label: string;
  index: number;
  from: string;
  value: string;
}

const fieldSelector = ":is(textarea, input:not([type]), input[type=text], input[type=number]):read-write:not([data-draft], [autocomplete=off])";

const labelOf = (field: Field) => field.getAttribute("aria-label") ?? field.labels?.[0]?.textContent ?? "";

const fieldsLabelled = (label: string) => [...document.querySelectorAll<Field>(fieldSelector)].filter((field) => labelOf(field) === label);

/** An earlier release stored addresses without their space. */
const isShown = (address: string) => parseAddress(address).route === parseAddress(location.hash).route;

export const fieldsDraft = "fields";

/**
 * Restores every other field after a reload, once it appears on the same screen with the value that it had before. So a text
 * returns neither after it was saved, nor into the form of something else.
 */
export function keepFields(client: Client): void {
  const changed = new Map<Field, string>();
  let waiting = JSON.parse(client.drafts.text(fieldsDraft) ?? "[]") as Typed[];

  const store = () => {
    const typed = [...changed].flatMap(([field, from]): Typed[] => {
      if (!field.isConnected) changed.delete(field);
      if (!field.isConnected || field.value === from || field.value === "") return [];
      const label = labelOf(field);
      return [{ route: location.hash, label, index: fieldsLabelled(label).indexOf(field), from, value: field.value }];
    });
    keepDraft(client, fieldsDraft, typed.length > 0 ? JSON.stringify(typed) : undefined);
  };
  const restore = ({ route, label, index, from, value }: Typed) => {
    const field = isShown(route) ? fieldsLabelled(label).at(index) : undefined;
    if (field?.value !== from) return false;
    changed.set(field, from);
    field.focus(); // some fields save when they lose it
    field.value = value;
    field.dispatchEvent(new Event("input", { bubbles: true }));
    return true;
  };
  const observer = new MutationObserver(() => {
    waiting = waiting.filter((typed) => isShown(typed.route) && !restore(typed));
    if (waiting.length > 0) return;
    observer.disconnect();
    store(); // a text that found no field would count as a draft, which keeps the space from being dropped
  });
  if (waiting.length > 0) observer.observe(document.body, { childList: true, subtree: true });

  addEventListener("beforeinput", ({ target }) => {
    if (target instanceof Element && target.matches(fieldSelector) && !changed.has(target as Field)) changed.set(target as Field, (target as Field).value);
  });
  addEventListener("input", ({ target }) => changed.has(target as Field) && store());
  // A form may have been sent or closed since. After the space has left this browser, nothing may be stored again.
  // At pagehide the node has stopped, and the forms are gone.
  addEventListener("beforeunload", () => {
    if (changed.size > 0 && client.drafts.text(fieldsDraft) !== undefined) store();
  });
}
