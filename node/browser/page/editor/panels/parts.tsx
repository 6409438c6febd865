// What several panels are made of.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
import { utf8Length } from "../../bytes.ts";
import { useDraft } from "../../drafts.ts";
import { isTypingElsewhere } from "../../focus.ts";
import { submits } from "../../keyboard.ts";
import { MentionField } from "../../mentions/field.tsx";
import { report, useSpace } from "../../state.ts";
import { beginDraft, type Draft, setDraft, useWorkspace } from "../workspace.ts";

/** The node's limit for comments and reviews, in bytes. */
export const maxRemark = 2000;

/** Keeps the focus in the panel when the control that has it is about to go. It takes it from no text field but `closing`. */
export function focusPanel(closing?: Element | null): void {
  if (!isTypingElsewhere(closing)) document.getElementById("document-panel")?.focus({ preventScroll: true });
}

interface TextFormProps {
  /** Names its draft, which lasts until it is sent or cancelled. */
  name: string;
  /** Whether it offers the names of members. */
  mentions?: boolean;
  label: string;
  /** The word on its button. */
  action: string;
  initial?: string;
  /** In bytes. */
  most?: number;
  /** By default, any text but a blank one may be sent. */
  accepts?: (text: string) => boolean;
  /** Resolves to whether the form is done. */
  send: (text: string) => Promise<boolean>;
  close: () => void;
}

/** A field that takes the focus. It is sent like a message, and Escape closes it. */
export function TextForm(props: TextFormProps) {
  const { name, mentions, label, action, initial = "", most = maxRemark, accepts = (text) => text.trim() !== "", send, close } = props;
  const [text, setText] = useDraft(name, initial);
  const [sending, setSending] = useState(false);
  const field = useRef<HTMLTextAreaElement>(null);
  useEffect(() => {
    field.current?.focus();
    field.current?.setSelectionRange(text === initial ? 0 : text.length, text.length);
  }, []);
  const finish = () => {
    setText();
    focusPanel(field.current);
    close();
  };
  const submit = async () => {
    if (sending || !accepts(text)) return;
    if (utf8Length(text) > most) return report("send this", `it has more than ${most.toLocaleString("en")} bytes`);
    setSending(true);
    const done = await send(text);
    setSending(false);
    if (done) finish();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const closes = event.key === "Escape" && !event.isComposing;
    if (!closes && !submits(event)) return;
    event.preventDefault();
    event.stopPropagation();
    if (closes) finish();
    else void submit();
  };
  return (
    <div class="text-form">
      <MentionField below plain={!mentions} field={field} rows={2} aria-label={label} placeholder={label} value={text} setText={setText} onKeyDown={onKeyDown} />
      <div class="actions">
        <button class="primary" disabled={!accepts(text)} onClick={() => void submit()}>
          {action}
        </button>
        <button onClick={finish}>Cancel</button>
      </div>
    </div>
  );
}

/** The button that begins a panel's draft, or the form for that. */
export function Drafting({ panel, label, form }: { panel: Draft["panel"]; label: string; form: (draft: Draft, close: () => void) => ComponentChildren }) {
  const workspace = useWorkspace();
  const draft = workspace.draft.use();
  if (!useSpace().canWrite) return null;
  if (workspace.line) return <p class="muted">{panel} belong to the main text. Go back to it to add one.</p>;
  if (draft?.panel !== panel) return <button onClick={() => void beginDraft(workspace, panel)}>{label}</button>;
  return (
    <div class="entry active" key={JSON.stringify(draft.passage)}>
      {draft.text && <q>{draft.text}</q>}
      {form(draft, () => setDraft(workspace, undefined))}
    </div>
  );
}

/** The entries that need nothing more, folded away. */
export function Closed({ label, children }: { label: string; children: ComponentChildren[] }) {
  if (children.length === 0) return null;
  return (
    <details>
      <summary>{`${label} (${children.length})`}</summary>
      {children}
    </details>
  );
}
