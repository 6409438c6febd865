import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { firstElement, hex } from "../../bytes.ts";
import { Linked } from "../../linked.tsx";
import { mentionsIn } from "../../mentions/names.ts";
import { report, useSpace, useWrite } from "../../state.ts";
import { useDeletion } from "../../trash/deletion.tsx";
import { IconButton } from "../../widgets.tsx";
import type { Passage } from "../anchors.ts";
import { type Highlight, setHighlights } from "../highlights.ts";
import { characterKeys } from "../stored.ts";
import type { Comment } from "../views.ts";
import { openPanel, usePart, useWorkspace, writeAbout } from "../workspace.ts";
import { Closed, Drafting, focusPanel, TextForm } from "./parts.tsx";

/** The node has no replies, so a thread is the comments on the same text. */
interface Thread {
  id: string;
  /** Absent once the text is gone. */
  passage?: Passage;
  comments: Comment[];
}

function threadsOf(comments: Comment[]): Thread[] {
  const threads = new Map<string, Thread>();
  for (const comment of comments) {
    const id = hex(comment.comment);
    const [char, last] = comment.ends ? characterKeys(comment.ends) : [];
    const passage = comment.block && comment.ends ? { block: hex(comment.block), char, last } : undefined;
    // A reply covers only the first block of a text that has been split.
    const key = passage ? `${comment.resolved} ${char} ${comment.quote.split("\n")[0]}` : id;
    const thread = threads.get(key) ?? { id, passage, comments: [] };
    thread.comments.push(comment);
    threads.set(key, thread);
  }
  return [...threads.values()];
}

const isOpen = ({ comments }: Thread) => !comments[0].resolved;

function useThreads(): Thread[] {
  const comments = usePart("comments");
  return useMemo(() => threadsOf(comments), [comments]);
}

/** Highlights the text of the open threads and of the draft. A click on it opens its thread. */
export function CommentHighlights() {
  const { session, draft, activeThread } = useWorkspace();
  const active = activeThread.use();
  const drafted = draft.use()?.passage;
  const highlights: Highlight[] = useThreads().filter(isOpen).flatMap(({ id, passage }) => (passage ? { id, passage, active: id === active } : []));
  if (drafted) highlights.push({ id: "", passage: drafted, active: true });
  useEffect(() => {
    if (!session.editor.isDestroyed) setHighlights(session.editor, highlights);
  }, [session, JSON.stringify(highlights)]);
  useEffect(() => {
    const choose = (event: MouseEvent) => {
      const id = (event.target as Element).closest<HTMLElement>("[data-highlight]")?.dataset.highlight;
      if (!getSelection()?.isCollapsed) return;
      activeThread.update(() => id);
      if (id) openPanel.update(() => "Comments");
    };
    session.element.addEventListener("click", choose);
    return () => session.element.removeEventListener("click", choose);
  }, [session]);
  return null;
}

/** Returns the `send` of a form for a comment. A link from the comment to a member's profile tells that member of a mention. */
function useComment(action: string): (passage: Passage) => (text: string) => Promise<boolean> {
  const space = useSpace();
  const workspace = useWorkspace();
  return (passage) => async (text) => {
    const accepted = await writeAbout(workspace, passage, action, "add_comment", { text: text.trim() });
    if (!accepted) return false;
    const from = firstElement(accepted.body.op as Uint8Array);
    for (const { user, profile } of mentionsIn(text, space)) {
      if (profile) space.client.write("add_link", { from, to: profile, label: "mentions" }).catch((error) => report(`notify ${space.nameOf(user)}`, error));
    }
    return true;
  };
}

export function Comments() {
  const workspace = useWorkspace();
  const threads = useThreads();
  const card = (thread: Thread) => <ThreadCard key={thread.id} thread={thread} />;
  const send = useComment("add the comment");
  const name = `comment ${hex(workspace.document)}`;
  return (
    <>
      <Drafting
        panel="Comments"
        label="Comment on the selection"
        form={({ passage }, close) => <TextForm name={name} mentions label="Your comment" action="Add comment" send={send(passage)} close={close} />}
      />
      {!threads.some(isOpen) && <p class="muted">No open comments.</p>}
      {threads.filter(isOpen).map(card)}
      <Closed label="Resolved">{threads.filter((thread) => !isOpen(thread)).map(card)}</Closed>
    </>
  );
}

function ThreadCard({ thread }: { thread: Thread }) {
  const { id, passage, comments } = thread;
  const { canWrite, isAdmin, isMe, nameOf } = useSpace();
  const workspace = useWorkspace();
  const write = useWrite();
  const discard = useDeletion();
  const name = `reply ${id}`;
  const [replying, setReplying] = useState(() => workspace.tab.drafts.text(name) !== undefined);
  const active = workspace.activeThread.use() === id;
  const element = useRef<HTMLElement>(null);
  useEffect(() => {
    if (active) element.current?.scrollIntoView({ block: "nearest" });
  }, [active]);

  const show = (passage: Passage) => {
    workspace.activeThread.update(() => id);
    workspace.reveal(passage);
  };
  const resolve = (resolved: boolean) => {
    focusPanel();
    for (const { comment } of comments) void write(resolved ? "resolve the comment" : "reopen the comment", "resolve_comment", { comment, resolved });
  };
  const remove = ({ comment }: Comment) => {
    focusPanel();
    void discard({ noun: "comment", element: comment });
  };
  const reply = useComment("reply");
  const canReply = passage && isOpen(thread) && !workspace.line;
  return (
    <article class={active ? "entry active" : "entry"} ref={element}>
      {passage ? (
        <button class="quiet" title="Show in the text" onClick={() => show(passage)}>
          <q>{comments[0].quote}</q>
        </button>
      ) : (
        <small class="muted">Its text was deleted.</small>
      )}
      {comments.map((comment) => (
        <div key={hex(comment.comment)} class="remark">
          <header>
            <strong class="label">{nameOf(comment.author)}</strong>
            {canWrite && (isAdmin || isMe(comment.author)) && <IconButton icon="trash" label="Delete comment" onClick={() => remove(comment)} />}
          </header>
          <p>
            <Linked text={comment.text} />
          </p>
        </div>
      ))}
      {canWrite && replying && canReply && (
        <TextForm name={name} mentions label="Your reply" action="Send reply" send={reply(passage)} close={() => setReplying(false)} />
      )}
      {canWrite && !(replying && canReply) && (
        <div class="actions">
          {canReply && <button onClick={() => setReplying(true)}>Reply</button>}
          <button onClick={() => resolve(isOpen(thread))}>{isOpen(thread) ? "Resolve" : "Reopen"}</button>
        </div>
      )}
    </article>
  );
}
