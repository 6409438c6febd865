// What the parts of an open document share, and how they follow its view without costing each keystroke.
import { createContext } from "preact";
import { useContext, useEffect, useLayoutEffect, useState } from "preact/hooks";
import { type Accepted, type Client, Denial, type Fields } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { keepDraft } from "../drafts.ts";
import { report, Shared, useSpace } from "../state.ts";
import { findPassage, type Passage, selectedPassage } from "./anchors.ts";
import type { Line } from "./lines.ts";
import type { Session } from "./sessions.ts";
import { viewFields } from "./stored.ts";
import type { EditorClient } from "./sync.ts";
import { leavesOf } from "./track.ts";
import type { Parts } from "./views.ts";

export type PanelName = "Outline" | "Comments" | "Suggestions" | "Branches" | "Versions" | "Assistant" | "Export";

/** It stays open from one document to the next. */
export const openPanel = new Shared<PanelName | undefined>(undefined);

/** A comment or a suggestion that the user is writing, and the text that it is about. */
export interface Draft {
  panel: "Comments" | "Suggestions";
  passage: Passage;
  text: string;
}

/** Two lines. One that is absent is the main line. */
export interface Compared {
  from?: Uint8Array;
  to?: Uint8Array;
}

export interface Workspace {
  tab: Client;
  document: Uint8Array;
  session: Session;
  /** The session's line, unless that is the main one. */
  line?: Line;
  draft: Shared<Draft | undefined>;
  /** The thread of comments that the user has chosen. */
  activeThread: Shared<string | undefined>;
  open: (line?: Line) => void;
  /** Shows a comparison in place of the text, or with none the text again. */
  compare: (lines?: Compared) => void;
  /** Scrolls to a passage, and puts the caret at its start. */
  reveal: (passage: Passage) => void;
}

export const WorkspaceContext = createContext<Workspace | undefined>(undefined);

export function useWorkspace(): Workspace {
  const workspace = useContext(WorkspaceContext);
  if (!workspace) throw new Error("useWorkspace needs a WorkspaceContext");
  return workspace;
}

const none: never[] = [];

/** Returns one list of a document's view. Patches keep the lists that they leave alone, so only a change of this one renders. */
export function usePartOf<K extends keyof Parts>(client: EditorClient, document: Uint8Array, name: K): Parts[K] {
  const [part, setPart] = useState<unknown>(none);
  useLayoutEffect(() => client.subscribe("view_document", viewFields(document), (view) => setPart(view[name] ?? none)), [client]);
  return part as Parts[K];
}

/** Returns a list of the main line's view. */
export const usePart = <K extends keyof Parts>(name: K): Parts[K] => usePartOf(useSpace().client, useWorkspace().document, name);

/** The pause in the changes of a document after which a view is read again, and the longest wait for such a pause. */
const quietMs = 700;
const maxWaitMs = 5000;

/**
 * Returns what `read` resolves to, now and after each burst of changes of the document. A subscription to such a view would
 * cost every keystroke. The action completes "Could not".
 */
export function useFollowing<T>(action: string, read: () => Promise<T>, inputs: unknown[]): T | undefined {
  const { client } = useSpace();
  const { document } = useWorkspace();
  const [result, setResult] = useState<T>();
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let ended = false;
    let dueBy = 0;
    const load = () => {
      dueBy = Infinity;
      read().then((value) => ended || setResult(value), (error) => report(action, error));
    };
    const unsubscribe = client.subscribe("view_document", viewFields(document), () => {
      dueBy = Math.min(dueBy, performance.now() + maxWaitMs);
      clearTimeout(timer);
      timer = setTimeout(load, Math.min(quietMs, dueBy - performance.now()));
    });
    return () => {
      ended = true;
      clearTimeout(timer);
      unsubscribe();
    };
  }, inputs);
  return result;
}

const selectionOf = (document: Uint8Array) => `selection ${hex(document)}`;

/** Returns the draft that a document had when the user left it. */
export function storedDraft(tab: Client, document: Uint8Array): Draft | undefined {
  const stored = tab.drafts.text(selectionOf(document));
  return stored === undefined ? undefined : (JSON.parse(stored) as Draft);
}

export function setDraft({ tab, document, draft }: Workspace, value: Draft | undefined): void {
  keepDraft(tab, selectionOf(document), value && JSON.stringify(value));
  draft.update(() => value);
}

/** Opens the form for a comment or a suggestion about the selection. */
export async function beginDraft(workspace: Workspace, panel: Draft["panel"]): Promise<void> {
  const { session, compare } = workspace;
  await session.sync.idle(); // then the characters have the node's keys
  if (session.editor.isDestroyed) return;
  const selected = selectedPassage(session.editor.state);
  if (panel === "Comments" && !selected?.text) return report("add a comment", "select the text that it is about first");
  if (!selected) return report("suggest a change", "select the text to replace first, or put the caret where you would add some");
  setDraft(workspace, { panel, ...selected });
  openPanel.update(() => panel);
  compare();
}

/** How often a request is made again because another user has just changed its block. */
const maxAttempts = 3;

/** Makes a write about the part of a passage that is in its first block. It resolves to nothing after telling the user why not. */
export async function writeAbout({ session, document }: Workspace, passage: Passage, action: string, request: string, fields: Fields): Promise<Accepted | undefined> {
  const { client, editor, sync } = session;
  for (let attempt = 1; ; attempt++) {
    try {
      await client.read("view_document", viewFields(document));
      if ((await sync.idle()) !== undefined) throw new Error("your latest changes are not saved");
      const leaves = leavesOf(editor.state);
      const found = findPassage(leaves, passage);
      if (!found) throw new Error("its text has changed; select it again");
      const { from, to } = found;
      const end = to.index === from.index ? to.at : leaves[from.index].chars.length;
      return await client.write(request, { ...sync.fieldsAbout(leaves[from.index].key), at: from.at, length: end - from.at, ...fields });
    } catch (error) {
      if (error instanceof Denial && error.code === "not-found" && attempt < maxAttempts) continue;
      report(action, error);
      return undefined;
    }
  }
}
