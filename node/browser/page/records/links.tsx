// An element's links to those of any application, and the agents' hints about it.
import { useRef, useState } from "preact/hooks";
import type { Client, Fields } from "../../src/client.ts";
import { Hints } from "../agents/hints.tsx";
import { AgentButton } from "../agents/run.tsx";
import { hex } from "../bytes.ts";
import { ElementLink, nounOf } from "../elements.tsx";
import { isTypingElsewhere } from "../focus.ts";
import { readChannels } from "../messenger/channels.tsx";
import { fieldsOf, foreignTarget, TargetLink, targetOf } from "../spaces/links.tsx";
import { report, useSpace, useWrite } from "../state.ts";
import type { Hint, Summary } from "../views.ts";
import { IconButton, submitTo } from "../widgets.tsx";
import { options } from "./fields.tsx";
import { Group, keepFocus } from "./parts.tsx";
import { readView, useLoaded } from "../read.ts";

/** A link, as a summary of its other end. */
export interface Link extends Summary {
  reference: Uint8Array;
  direction: "in" | "out";
  label: string;
  /** Only if the other end lies in another space. */
  space?: Uint8Array;
}

function OtherEnd({ link }: { link: Link }) {
  const target = foreignTarget(link);
  if (target) return <span><TargetLink target={target} /></span>;
  if (link.state !== "live") return <span class="muted">{link.state === "deleted" ? "Something that was deleted" : "Something that has not arrived yet"}</span>;
  return (
    <span>
      <ElementLink to={link} /> <small class="muted">{nounOf(link.type)}</small>
    </span>
  );
}

interface Target {
  kind: string;
  element: Uint8Array;
  title: string;
}

async function readTargets(client: Client): Promise<Target[]> {
  const fields = { limit: 1000 };
  const [documents, channels, goals, board, courses] = await Promise.all([
    readView(client, "view_documents", fields),
    readChannels(client),
    readView(client, "view_goals", fields),
    readView(client, "view_kanban", fields),
    readView(client, "view_courses", fields),
  ]);
  return [
    documents?.documents.map(({ document, title }) => ({ kind: "Documents", element: document, title })),
    channels.map(({ channel, name }) => ({ kind: "Channels", element: channel, title: name })),
    goals?.goals.map(({ goal, title }) => ({ kind: "Goals", element: goal, title })),
    courses?.courses.map(({ course, title }) => ({ kind: "Courses", element: course, title })),
    board?.columns.flatMap(({ cards }) => cards).map(({ task, title }) => ({ kind: "Tasks", element: task, title })),
  ].flatMap((targets) => targets ?? []);
}

function LinkAdder({ from, links, done }: { from: Uint8Array; links: Link[]; done: () => void }) {
  const { client } = useSpace();
  const write = useWrite();
  const [choice, setChoice] = useState("");
  const [pasted, setPasted] = useState("");
  const form = useRef<HTMLFormElement>(null);
  const taken = new Set([from, ...links.map((link) => link.element)].map((element) => hex(element)));
  const targets = useLoaded("targets", () => readTargets(client))?.filter(({ element }) => !taken.has(hex(element))) ?? [];
  const chosen = targets.find(({ element }) => hex(element) === choice);
  const readPasted = (): Fields | undefined => {
    const target = targetOf(pasted.trim());
    if (!target) report("add the link", "that is not the address of an element. Press “Copy link” on one, in any of your spaces, and paste all of it");
    return target && fieldsOf(target, client.spaceID);
  };
  const submit = async () => {
    const to = pasted.trim() ? readPasted() : chosen && { to: chosen.element };
    const accepted = to && (await write("add the link", "add_link", { from, ...to }));
    if (!accepted) return;
    if (!isTypingElsewhere(form.current)) keepFocus();
    done();
  };
  return (
    <form ref={form} class="record-adder" onSubmit={submitTo(submit)}>
      <select aria-label="Link to" disabled={pasted.trim() !== ""} value={choice} onChange={(event) => setChoice(event.currentTarget.value)}>
        <option value="">Link to…</option>
        {[...new Set(targets.map(({ kind }) => kind))].map((kind) => (
          <optgroup key={kind} label={kind}>
            {options(targets.filter((target) => target.kind === kind).map(({ element, title }) => [hex(element), title]))}
          </optgroup>
        ))}
      </select>
      <input aria-label="Or paste a copied link" placeholder="Or paste a copied link" autocomplete="off" value={pasted} onInput={(e) => setPasted(e.currentTarget.value)} />
      <button aria-label="Add the link" aria-disabled={!chosen && pasted.trim() === ""}>
        Add
      </button>
    </form>
  );
}

/** With `suggests`, it offers the agent that suggests links. */
export function Links({ element, links, hints, suggests = true }: { element: Uint8Array; links: Link[]; hints?: Hint[]; suggests?: boolean }) {
  const { canWrite } = useSpace();
  const write = useWrite();
  const [adding, setAdding] = useState(false);
  const remove = ({ reference }: Link) => {
    keepFocus();
    void write("remove the link", "remove_link", { reference });
  };
  const tools = canWrite && (
    <>
      {suggests && <AgentButton label="Suggest links" agent="linker" args={{ element }} />}
      <button type="button" aria-expanded={adding} onClick={() => setAdding(!adding)}>
        Add a link
      </button>
    </>
  );
  return (
    <Group title="Links" tools={tools}>
      {adding && canWrite && <LinkAdder from={element} links={links} done={() => setAdding(false)} />}
      {links.length === 0 && <p class="muted">Nothing is linked yet.</p>}
      <ul class="record-list">
        {links.map((link) => (
          <li key={`${link.direction} ${hex(link.reference)}`}>
            <OtherEnd link={link} />
            {canWrite && <IconButton icon="close" label={`Remove the link to ${link.title || "this"}`} onClick={() => remove(link)} />}
          </li>
        ))}
      </ul>
      <Hints hints={hints} />
    </Group>
  );
}
