import type { Field, LinkedText, Run, Step } from "./api.ts";
import { type Child, count, el, fragment } from "./dom.js";

/** Returns the address of a step or, without a key, of its host at its time. */
export function stepAddress(step: Pick<Step, "host" | "at" | "key">): string {
  return fragment({ at: step.at, host: step.host, event: step.key });
}

export function stepLink(step: Step, ...text: Child[]): HTMLAnchorElement {
  return el("a", { href: stepAddress(step) }, text);
}

/** Links to an operation. The moment stays as it is. */
export function operationLink(id: string): HTMLAnchorElement {
  return el("a", { href: `#tab=operation&op=${id}`, class: "mono operation", title: "Follow this operation" }, id.slice(0, 12));
}

export function linked(text: LinkedText): Child[] {
  return text.map((part) => (part.op ? operationLink(part.op) : part.text));
}

export function hostName(run: Run, host: number): string {
  if (host === 0) return "the run";
  const isByzantine = run.groups[run.hosts[host - 1].group].liar !== "";
  return isByzantine ? `Byzantine host ${host}` : `host ${host}`;
}

/** Renders the fields of a packet or an operation. */
export function fieldList(fields: Field[]): HTMLElement {
  const entries = fields.map(({ name, values, more }) => [
    el("dt", {}, name),
    el("dd", {}, values.length === 0 && "none", values.map((value) => el("div", {}, linked(value))), more !== undefined && `and ${count(more)} more`),
  ]);
  return el("dl", { class: "fields" }, entries);
}

/** Replaces the content of a box. If the focus was in it, the box keeps it, so that the keyboard does not start again at the top. */
export function replaceContent(box: HTMLElement, ...children: Child[]): void {
  const hadFocus = box.contains(document.activeElement);
  box.replaceChildren(...el("div", {}, children).childNodes);
  if (hadFocus) box.focus({ preventScroll: true });
}
