import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import type { Fields } from "../../../src/client.ts";
import { Hints } from "../../agents/hints.tsx";
import { AgentButton, useAgent } from "../../agents/run.tsx";
import { isTypingElsewhere } from "../../focus.ts";
import { Icon } from "../../icons.tsx";
import { Links } from "../../records/links.tsx";
import { report, routeTo, useSpace } from "../../state.ts";
import type { Hint } from "../../views.ts";
import { anchorAt, find, positionOf, textOf } from "../anchors.ts";
import { leavesOf } from "../track.ts";
import { usePart, useWorkspace } from "../workspace.ts";
import { focusPanel } from "./parts.tsx";

/** Returns the hints about the document. A completion is only offered to the user who asked for it. */
export function useHints(): Hint[] {
  const hints = usePart("hints");
  return useMemo(() => hints.filter(({ kind }) => kind !== "completion"), [hints]);
}

export function Assistant() {
  const { canWrite } = useSpace();
  const { document, line } = useWorkspace();
  const hints = useHints();
  const links = usePart("links");
  const openCourse = ({ course }: Fields) => {
    if (course instanceof Uint8Array) location.hash = routeTo("learn", course);
  };
  return (
    <>
      {canWrite && (
        <div class="actions">
          {!line && <Continuation />}
          <AgentButton label="Outline the document" agent="writer" args={{ document }} />
          <AgentButton label="Make a course" agent="course" args={{ document }} done={openCourse} />
        </div>
      )}
      {hints.length === 0 && <p class="muted">Agents' hints about this document appear here.</p>}
      <Hints hints={hints.filter(({ kind }) => kind !== "links")} />
      <Links element={document} links={links} hints={hints.filter(({ kind }) => kind === "links")} />
    </>
  );
}

/** A text that the agent would append to a block, and the end of that block's text. */
interface Offer {
  block: string;
  before: string;
  text: string;
}

/** The characters of the block that an offer shows. */
const context = 60;

function Continuation() {
  const { document, session } = useWorkspace();
  const { editor, sync } = session;
  const { running, run } = useAgent("writer");
  const [offer, setOffer] = useState<Offer>();
  const card = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (!isTypingElsewhere()) card.current?.querySelector("button")?.focus();
  }, [offer]);

  const ask = async () => {
    setOffer(undefined);
    await sync.idle();
    const block = anchorAt(editor.state, editor.state.selection.$head)?.block;
    const chars = leavesOf(editor.state).find(({ key }) => key === block)?.chars ?? [];
    if (block === undefined || chars.length === 0) return report("continue writing", "put the caret into a paragraph that you have begun");
    const output = await run("continue writing", { document, block: sync.fieldsAbout(block).block });
    if (!output) return;
    const { text } = (output.completion ?? {}) as { text?: unknown };
    const words = typeof text === "string" ? text.trimEnd() : "";
    const before = `${chars.length > context ? "…" : ""}${textOf(chars.slice(-context))}`;
    const needsSpace = /\S$/.test(before) && /^[^\s.,;:!?)]/.test(words);
    setOffer({ block, before, text: needsSpace ? ` ${words}` : words });
  };
  const insert = ({ block, text }: Offer) => {
    const end = find(leavesOf(editor.state), { block });
    setOffer(undefined);
    if (!end) return report("insert the text", "its paragraph was deleted");
    editor.chain().focus(positionOf(editor.state, end)).command(({ tr }) => Boolean(tr.insertText(text))).run();
  };
  const dismiss = () => {
    focusPanel();
    setOffer(undefined);
  };
  return (
    <>
      <button type="button" class="agent-button" aria-busy={running} onClick={() => running || void ask()}>
        <Icon name="agent" />
        Continue writing
      </button>
      {offer && (
        <div class="entry active offer" role="group" aria-label="Offered text" ref={card}>
          <p class="difference" role="status">
            {offer.text === "" ? "The agent has nothing to add to this paragraph." : [offer.before, <ins key="added">{offer.text}</ins>]}
          </p>
          <div class="actions">
            {offer.text !== "" && (
              <button class="primary" onClick={() => insert(offer)}>
                Insert
              </button>
            )}
            <button onClick={dismiss}>Dismiss</button>
          </div>
        </div>
      )}
    </>
  );
}
