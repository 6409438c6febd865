import { useEffect, useState } from "preact/hooks";
import { clip, hex } from "../../bytes.ts";
import { report, useSpace, useWrite } from "../../state.ts";
import { maxTitle } from "../../widgets.tsx";
import { Difference, readChanges } from "../comparison.tsx";
import type { Change, Suggestion } from "../views.ts";
import { type Draft, usePart, useWorkspace, writeAbout } from "../workspace.ts";
import { Closed, Drafting, focusPanel, TextForm } from "./parts.tsx";

/** The node's limit for one request, in bytes. */
const maxSuggested = 16 << 10;

/** The characters that a card shows on each side of a change. */
const context = 40;

/** It does not quote the old text, which could then not be erased. */
function titleOf(before: string, after: string): string {
  const quoted = (text: string) => `“${clip(text, 80)}${clip(text, 80) === text ? "" : "…"}”`;
  if (before === "") return `Add ${quoted(after)}`;
  return after === "" ? "Delete a passage" : `Replace a passage with ${quoted(after)}`;
}

export function Suggestions() {
  const workspace = useWorkspace();
  const { nameOf } = useSpace();
  const suggestions = usePart("suggestions");
  const open = suggestions.filter(({ status }) => status === "open");
  const form = ({ passage, text: before }: Draft, close: () => void) => {
    const send = async (text: string) => {
      const fields = { op: "type", text, title: clip(titleOf(before, text), maxTitle) };
      return (await writeAbout(workspace, passage, "suggest this", "suggest_block_op", fields)) !== undefined;
    };
    const name = `suggestion ${JSON.stringify(passage)}`;
    const label = before === "" ? "Text to add at the caret" : "New text, or none to delete it";
    return <TextForm name={name} label={label} action="Suggest" initial={before} most={maxSuggested} accepts={(text) => text !== before} send={send} close={close} />;
  };
  return (
    <>
      <Drafting panel="Suggestions" label="Suggest a change to the selection" form={form} />
      {open.length === 0 && <p class="muted">No open suggestions. A suggestion changes the text only once somebody accepts it.</p>}
      {open.map((suggestion) => (
        <OpenSuggestion key={hex(suggestion.suggestion)} suggestion={suggestion} />
      ))}
      <Closed label="Decided">
        {suggestions.filter(({ status }) => status !== "open").toReversed().map(({ suggestion, title, author, status }) => (
          <article key={hex(suggestion)} class="entry">
            <header>
              <strong class="label">{nameOf(author)}</strong>
              <span class="chip">{status}</span>
            </header>
            <p>{title}</p>
          </article>
        ))}
      </Closed>
    </>
  );
}

function OpenSuggestion({ suggestion: { suggestion, title, author } }: { suggestion: Suggestion }) {
  const { client, canWrite, nameOf } = useSpace();
  const { document, reveal } = useWorkspace();
  const write = useWrite();
  const [changes, setChanges] = useState<Change[]>();
  // Once is enough: if the text around it changes, the node no longer lets anybody accept it.
  useEffect(() => void readChanges(client, document, { to: suggestion }).then(setChanges, (error) => report("show a suggestion", error)), []);
  const decide = async (verb: "accept" | "reject") => {
    if (await write(`${verb} the suggestion`, `${verb}_suggestion`, { suggestion })) focusPanel();
  };
  return (
    <article class="entry">
      <header>
        <strong class="label">{nameOf(author)}</strong>
      </header>
      <small class="muted">{title}</small>
      {changes?.length === 0 && <p class="muted">It no longer changes anything.</p>}
      {changes?.map((change) => (
        <button key={hex(change.block)} class="quiet" title="Show in the text" onClick={() => reveal({ block: hex(change.block) })}>
          {(change.change === "formatted" || change.change === "moved") && <span class="chip">{change.change}</span>}
          <Difference change={change} context={context} />
        </button>
      ))}
      {canWrite && (
        <div class="actions">
          <button class="primary" disabled={!changes} onClick={() => void decide("accept")}>
            Accept
          </button>
          <button onClick={() => void decide("reject")}>Reject</button>
        </div>
      )}
    </article>
  );
}
