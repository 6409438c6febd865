// The question before a space is dropped with its drafts. It shows them, since what one was meant for may be gone.
import { useEffect, useRef } from "preact/hooks";
import type { StoredDraft } from "../../src/drafts.ts";
import { fieldsDraft, type Typed } from "../drafts.ts";
import type { Draft as Selection } from "../editor/workspace.ts";

/** By the first word of a draft's name. */
const kinds: Record<string, string | undefined> = {
  message: "Message",
  edit: "Edit of a message",
  comment: "Comment",
  reply: "Reply to a comment",
  suggestion: "Suggestion",
  review: "Review of a branch",
  answer: "Answer to an assignment",
  feedback: "Feedback on an answer",
};

interface Row {
  label: string;
  text: string;
}

function rowsOf({ name, text, isFile }: StoredDraft): Row[] {
  const [kind] = name.split(" ");
  if (isFile) return [{ label: "File", text }];
  if (kind === fieldsDraft) return (JSON.parse(text) as Typed[]).map(({ label, value }) => ({ label, text: value }));
  if (kind === "selection") return [{ label: "Passage selected for a remark", text: (JSON.parse(text) as Selection).text }];
  return [{ label: kinds[kind] ?? "Text", text }];
}

interface DiscardingProps {
  spaceName: string;
  drafts: StoredDraft[];
  onDiscard: () => void;
  onClose: () => void;
}

export function DiscardingDialog({ spaceName, drafts, onDiscard, onClose }: DiscardingProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} class="question-dialog" aria-labelledby="discarding-question" onClose={onClose}>
      <h2 id="discarding-question">Discard your drafts in {spaceName}?</h2>
      <p>Only this browser has them. To keep a text, copy it from here, or open the space and send it.</p>
      <ul class="rows drafts" aria-label="Drafts" tabIndex={0}>
        {drafts.flatMap(rowsOf).map(({ label, text }, i) => (
          <li key={i}>
            <div>
              <small class="muted">{label}</small>
              <p>{text}</p>
            </div>
          </li>
        ))}
      </ul>
      <div class="actions">
        <button autofocus onClick={() => dialog.current?.close()}>
          Keep the copy
        </button>
        <button class="error" onClick={onDiscard}>
          Discard them and drop it
        </button>
      </div>
    </dialog>
  );
}
