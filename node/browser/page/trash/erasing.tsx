// "Erase now", with the question that says what goes and what stays.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { Denial } from "../../src/client.ts";
import { explain, useSpace } from "../state.ts";
import "../styles/trash.css";
import { isShared, neverErased, oldTextStays, type Terms } from "./terms.ts";

interface Props {
  element: Uint8Array;
  noun: string;
  terms: Terms;
  /** Tells this button from others on the screen. */
  title?: string;
  /** Whether the element is a document that stays, of which only the deleted text goes. */
  stays?: boolean;
  /** Resolves once the node has all of the user's deletions. */
  saved?: () => Promise<unknown>;
  /** Is called when the node has accepted the request. `erased` resolves once the servers have confirmed it. */
  onAccepted: (erased: Promise<void>) => void;
}

export function EraseButton(props: Props) {
  const [asks, setAsks] = useState(false);
  return (
    <>
      <button type="button" class="danger" aria-label={props.title && `Erase now: ${props.title}`} onClick={() => setAsks(true)}>
        Erase now
      </button>
      {asks && <Question {...props} onClose={() => setAsks(false)} />}
    </>
  );
}

function whatStays({ noun, terms: { retention, isUpgraded }, stays }: Props): string[] {
  const all: string[] = [];
  if (stays) {
    all.push("Text that was typed or pasted in one go, while any of it is still shown. To be sure, first delete its whole paragraph.");
    all.push(`What saved versions, suggestions and branches hold, and for ${retention} the deleted text of others.`);
  } else if (isShared(noun)) {
    const condition = noun === "room" ? " from when they are next online" : "";
    all.push(`What others wrote in it, for ${retention}${condition}. Restoring the ${noun} brings that back.`);
  }
  if (noun === "room") all.push("If it is a guild, its name and all its messages: those are an open channel of Chat.");
  if (noun === "document") all.push(neverErased.addresses);
  if (isUpgraded) all.push(oldTextStays);
  return [...all, neverErased.copies, neverErased.traces];
}

function whyNot(error: unknown, stays?: boolean): string {
  const code = error instanceof Denial ? error.code : undefined;
  if (code === "unsupported") return "this has text of yours from before the space's upgrade. What you wrote since goes when its time in the trash is over";
  if (code !== "no-change") return explain(error);
  return stays ? "none of your deleted text can go yet, or it has gone already" : "none of your text is left in it";
}

function Question(props: Props & { onClose: () => void }) {
  const { element, noun, stays, saved, onAccepted, onClose } = props;
  const { client } = useSpace();
  const dialog = useRef<HTMLDialogElement>(null);
  const [busy, setBusy] = useState(false);
  const [failure, setFailure] = useState<string>();
  useLayoutEffect(() => dialog.current?.showModal(), []);
  const erase = async () => {
    setBusy(true);
    try {
      await saved?.();
      const accepted = await client.write("erase_text", { element, final: true });
      dialog.current?.close();
      onAccepted(accepted.final ?? accepted.durable);
    } catch (error) {
      setFailure(whyNot(error, stays));
      setBusy(false);
    }
  };
  return (
    <dialog ref={dialog} class="question-dialog" aria-labelledby="erasure-question" onClose={onClose}>
      <h2 id="erasure-question">{stays ? "Erase your deleted text in this document?" : `Erase what you wrote in this ${noun}?`}</h2>
      <p>The servers drop it now, and each member's device when it next connects. This cannot be undone.</p>
      <strong id="erasure-limits">What stays</strong>
      <ul aria-labelledby="erasure-limits">
        {whatStays(props).map((line) => (
          <li key={line}>{line}</li>
        ))}
      </ul>
      {failure && <p class="error" role="alert">Nothing was erased: {failure}.</p>}
      <div class="actions">
        <button type="button" onClick={() => dialog.current?.close()}>
          Cancel
        </button>
        <button type="button" class="danger" disabled={busy} onClick={() => void erase()}>
          Erase
        </button>
      </div>
    </dialog>
  );
}
