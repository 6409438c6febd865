// Shares the user's caret, and draws those of others. They lie over the text, whose elements stay as the editor made them.
import type { Editor } from "@tiptap/core";
import type { Transaction } from "@tiptap/pm/state";
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { useSpace, useView } from "../state.ts";
import { Avatar, px } from "../widgets.tsx";
import { type Anchor, anchorAt, find, positionOf } from "./anchors.ts";
import { leavesOf } from "./track.ts";
import type { SharedCaret } from "./views.ts";
import { useWorkspace } from "./workspace.ts";

/** The `caret` of `share_caret`, in JSON. A user who only reads has no ends. */
interface Caret {
  /** The session's key. */
  line: string;
  /** The selection's anchor and head. */
  ends: Anchor[];
}

/** The node shows a caret for 30 s. */
const renewalMs = 10_000;

/** The least time between two looks at the user's selection. */
const paceMs = 200;

/** The style sheet has this many highlights for selections. */
const hues = 8;

const isAnchor = (x: Partial<Anchor> | null) => typeof x?.block === "string" && (x.char === undefined || typeof x.char === "number");

/** Returns the ends of another user's caret in a line. The text may be anything. */
function endsIn(line: string, text: string): Anchor[] {
  try {
    const caret = JSON.parse(text) as Caret;
    return caret.line === line && caret.ends.length === 2 && caret.ends.every(isAnchor) ? caret.ends : [];
  } catch {
    return [];
  }
}

/** Returns the carets in the open document. */
function useCarets(): SharedCaret[] {
  const id = hex(useWorkspace().document);
  const all = useView("view_carets")?.carets;
  return useMemo(() => all?.filter((caret) => hex(caret.document) === id) ?? [], [all]);
}

/** Typing changes no anchor, so it sends nothing. */
function useSharing(): void {
  const { client } = useSpace();
  const { document, session } = useWorkspace();
  useEffect(() => {
    const { editor } = session;
    const send = (caret: string) => void client.read("share_caret", { document, caret }).catch(() => {}); // the next renewal tries again
    let caret = JSON.stringify({ line: session.key, ends: [] } satisfies Caret);
    let timer: ReturnType<typeof setTimeout> | undefined;
    let entered = false; // until then the selection is none of the user's
    const look = () => {
      timer = undefined;
      if (editor.isDestroyed || !entered) return;
      const { state } = editor;
      const ends = [state.selection.$anchor, state.selection.$head].flatMap(($pos) => anchorAt(state, $pos) ?? []);
      const now = JSON.stringify({ line: session.key, ends } satisfies Caret);
      const isUnsent = ({ block, char = 0 }: Anchor) => block.startsWith("local") || char < 0;
      if (now === caret || ends.some(isUnsent)) return;
      caret = now;
      send(caret);
    };
    const schedule = () => {
      entered ||= editor.isFocused;
      timer ??= setTimeout(look, paceMs);
    };
    const renewal = setInterval(() => send(caret), renewalMs);
    send(caret);
    schedule();
    editor.on("transaction", schedule);
    return () => {
      editor.off("transaction", schedule);
      clearTimeout(timer);
      clearInterval(renewal);
      send("");
    };
  }, [session]);
}

/** Another user's caret in this line. */
interface Remote {
  user: Uint8Array;
  ends: Anchor[];
  /** Where the ends were last found. They stand in while a character is deleted, or has yet to arrive. */
  positions: (number | undefined)[];
}

interface Drawn {
  user: Uint8Array;
  style: { left: string; top: string; height: string };
  /** Whether the name must extend to the left. */
  flipped: boolean;
}

/** The room for a name, in pixels. */
const labelWidth = 140;

const hueOf = (user: Uint8Array) => Math.floor((user[0] * hues) / 256);

/** Finds the carets on the screen, and highlights the selections. */
function draw({ state, view }: Editor, remotes: Remote[], layer: HTMLElement): Drawn[] {
  const origin = layer.getBoundingClientRect();
  const selections = Array.from({ length: hues }, (): Range[] => []);
  const drawn = remotes.flatMap((remote) => {
    remote.positions = remote.ends.map((end, i) => {
      const place = find(leavesOf(state), end, 1);
      return place ? positionOf(state, place) : remote.positions[i];
    });
    const [anchor, head] = remote.positions;
    if (anchor === undefined || head === undefined) return [];
    if (anchor !== head) {
      const [from, to] = [Math.min(anchor, head), Math.max(anchor, head)].map((pos) => view.domAtPos(pos));
      const range = new Range();
      range.setStart(from.node, from.offset);
      range.setEnd(to.node, to.offset);
      selections[hueOf(remote.user)].push(range);
    }
    const { left, top, bottom } = view.coordsAtPos(head);
    const style = { left: px(left - origin.left), top: px(top - origin.top), height: px(bottom - top) };
    return { user: remote.user, style, flipped: left + labelWidth > origin.right };
  });
  if ("highlights" in CSS) selections.forEach((ranges, hue) => CSS.highlights.set(`selection-${hue}`, new Highlight(...ranges)));
  return drawn;
}

/** It must be in the positioned element that scrolls the text. */
export function Carets() {
  const { nameOf } = useSpace();
  const { session } = useWorkspace();
  const carets = useCarets();
  const layer = useRef<HTMLSpanElement>(null);
  const known = useRef<Remote[]>([]);
  const [drawn, setDrawn] = useState<Drawn[]>([]);
  useSharing();
  useEffect(() => {
    const { editor } = session;
    const positionsOf = (user: Uint8Array) => known.current.find((remote) => hex(remote.user) === hex(user))?.positions ?? [];
    const all = carets.map(({ user, caret }) => ({ user, ends: endsIn(session.key, caret), positions: positionsOf(user) }));
    const remotes = all.filter(({ ends }) => ends.length > 0);
    known.current = remotes;
    let frame = 0;
    const redraw = () => {
      frame ||= requestAnimationFrame(() => {
        frame = 0;
        if (layer.current && !editor.isDestroyed) setDrawn(draw(editor, remotes, layer.current));
      });
    };
    const follow = ({ transaction, appendedTransactions }: { transaction: Transaction; appendedTransactions: Transaction[] }) => {
      for (const { mapping } of [transaction, ...appendedTransactions]) {
        for (const remote of remotes) remote.positions = remote.positions.map((pos) => pos && mapping.map(pos));
      }
      redraw();
    };
    const resizes = new ResizeObserver(redraw);
    redraw();
    if (remotes.length > 0) {
      editor.on("transaction", follow);
      resizes.observe(editor.view.dom);
    }
    return () => {
      editor.off("transaction", follow);
      resizes.disconnect();
      cancelAnimationFrame(frame);
    };
  }, [session, carets]);
  return (
    <span class="carets" ref={layer} aria-hidden="true">
      {drawn.map(({ user, style, flipped }) => (
        <span key={hex(user)} class={flipped ? "caret flipped" : "caret"} style={{ ...style, "--hue": ((hueOf(user) + 0.5) * 360) / hues }}>
          <span>{nameOf(user)}</span>
        </span>
      ))}
    </span>
  );
}

const maxAvatars = 3;

/** The others who have the document open. */
export function Present() {
  const { nameOf } = useSpace();
  const users = useCarets().map(({ user }) => user);
  if (users.length === 0) return null;
  const label = `Also here: ${users.map(nameOf).join(", ")}`;
  return (
    <div class="present" role="img" aria-label={label} title={label}>
      {users.slice(0, maxAvatars).map((user) => (
        <Avatar key={hex(user)} user={user} />
      ))}
      {users.length > maxAvatars && <small>+{users.length - maxAvatars}</small>}
    </div>
  );
}
