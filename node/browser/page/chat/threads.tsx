// The panels that list a channel's threads, start one and show one.
import { useEffect, useMemo, useRef, useState } from "preact/hooks";
import { Hints } from "../agents/hints.tsx";
import { AgentButton } from "../agents/run.tsx";
import { clip, firstElement, hex } from "../bytes.ts";
import { same, useRead } from "../read.ts";
import { CopyLink } from "../spaces/links.tsx";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { When } from "../times.tsx";
import { useDeletion } from "../trash/deletion.tsx";
import { Empty, IconButton, maxTitle, submitTo } from "../widgets.tsx";
import { latestShown } from "./history.ts";
import { Log } from "./log.tsx";
import { Panel } from "./panel.tsx";
import { excerpt } from "./text.ts";
import { noteSeen, ThreadRow } from "./thread-row.tsx";
import { type ChannelView, type ChatMessage, type MessageView, rootOf, startedFrom, type Thread, titleOfThread, unnamedThread } from "./views.ts";

/** The node lists this many of a channel's threads. */
const maxThreads = 100;

export function ThreadList({ view, close, start }: { view: ChannelView; close: () => void; start: () => void }) {
  const { canWrite } = useSpace();
  const repliesIn = ({ thread }: Thread) => view.messages.filter((message) => same(message.thread, thread));
  return (
    <Panel label="Threads" title="Threads" close={close} actions={canWrite && <button onClick={start}>New thread</button>}>
      <div class="chat-panel-body">
        {view.threads.length === 0 && (
          <Empty icon="threads" title="No threads yet">
            A thread keeps one topic together, under a title.
          </Empty>
        )}
        {view.threads.toReversed().map((thread) => (
          <ThreadRow key={hex(thread.thread)} channel={view.channel} thread={thread} replies={repliesIn(thread).slice(-1)} />
        ))}
        {view.threads.length >= maxThreads && <p class="muted">These are the newest {maxThreads}. A search finds the replies in older ones.</p>}
      </div>
    </Panel>
  );
}

function Quoted({ message }: { message: ChatMessage }) {
  const { nameOf } = useSpace();
  return (
    <a class="chat-quote" href={routeTo("chat", message.channel, message.message)} title="Go to the message">
      <span>
        <strong>{nameOf(message.author)}</strong> <When time={message.time} />
      </span>{" "}
      {excerpt(message.text, 160)}
    </a>
  );
}

/** `from` is the message that the thread answers. */
export function NewThread({ channel, from, close }: { channel: Uint8Array; from?: ChatMessage; close: () => void }) {
  const { client } = useSpace();
  const write = useWrite();
  const [title, setTitle] = useState("");
  const [busy, setBusy] = useState(false);
  const start = async () => {
    setBusy(true);
    const accepted = await write("start the thread", "create_thread", { channel, title: clip(title.trim(), maxTitle) || unnamedThread });
    if (!accepted) return setBusy(false);
    const thread = firstElement(accepted.body.op as Uint8Array);
    // The thread is of use without the link, which a policy may forbid.
    if (from) await client.write("add_link", { from: thread, to: from.message, label: startedFrom }).catch(() => {});
    location.hash = routeTo("chat", channel, thread);
  };
  return (
    <Panel label="New thread" title="New thread" close={close}>
      <form class="chat-panel-body" onSubmit={submitTo(start)}>
        {from && <Quoted message={from} />}
        <div class="field">
          <label>
            Title of the thread
            <input value={title} maxLength={maxTitle} placeholder={from && "Optional"} onInput={(e) => setTitle(e.currentTarget.value)} />
          </label>
        </div>
        <p>
          <button class="primary" disabled={busy || (!from && title.trim() === "")}>
            Start the thread
          </button>
        </p>
      </form>
    </Panel>
  );
}

function ThreadSettings({ thread, title, onRenamed, onDeleted }: { thread: Uint8Array; title: string; onRenamed: () => void; onDeleted: () => void }) {
  const write = useWrite();
  const discard = useDeletion();
  const [typed, setTyped] = useState(title);
  const wanted = clip(typed.trim(), maxTitle);
  const rename = async () => {
    if (await write("rename the thread", "graph_set", { element: thread, prop: "title", value: wanted })) onRenamed();
  };
  const remove = async () => {
    if (await discard({ noun: "thread", element: thread, request: ["graph_delete", "element"], consequence: "Its replies stay in the channel." })) onDeleted();
  };
  return (
    <div class="thread-settings">
      <form class="field" onSubmit={submitTo(rename)}>
        <label>
          Title of the thread
          <input value={typed} maxLength={maxTitle} onInput={(e) => setTyped(e.currentTarget.value)} />
        </label>
        <button disabled={wanted === "" || wanted === title}>Rename</button>
      </form>
      <small class="muted">Whoever started the thread and admins can change it. Earlier titles are erased only with the thread.</small>
      <p>
        <button class="error" onClick={() => void remove()}>
          Delete the thread
        </button>
      </p>
    </div>
  );
}

interface ThreadProps {
  view: ChannelView;
  thread: Uint8Array;
  /** The reply to point out, in hexadecimal. */
  target?: string;
  close: () => void;
}

export function OpenThread({ view, thread, target, close }: ThreadProps) {
  const { canWrite } = useSpace();
  const [managing, setManaging] = useState(false);
  const { channel } = view;
  const listed = view.threads.find((other) => same(other.thread, thread));
  // A thread that is older than those listed has no card.
  const summary = useRead<Pick<Thread, "title" | "links" | "hints">>("view_links", listed ? undefined : { element: thread });
  const card = listed ?? summary;
  const reply = useRead<ChannelView | { found: false }>("view_channel", { channel, thread, last: latestShown });
  const rootID = card && rootOf(card)?.element;
  const root = useRead<MessageView>("view_message", rootID && { message: rootID });
  const messages = reply?.found ? reply.messages : undefined;
  const count = listed?.count ?? (messages?.length === latestShown ? Infinity : 0);
  const latest = useMemo(() => messages && { messages, earlier: messages.length < latestShown ? 0 : count - latestShown, later: 0 }, [messages, count]);
  if (listed) noteSeen(listed);

  const body = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const untouched = document.activeElement === body.current?.parentElement;
    if (untouched && !target) body.current?.querySelector("textarea")?.focus();
  }, [latest === undefined]);
  const summarize = messages && messages.length > 0 && <AgentButton label="Summarize" agent="triage" args={{ channel, thread }} />;
  const actions = (
    <>
      {summarize}
      {messages && <CopyLink element={thread} />}
      {canWrite && messages && <IconButton icon="edit" label="Rename or delete the thread" onClick={() => setManaging(!managing)} />}
    </>
  );
  return (
    <Panel label="Thread" title={card ? titleOfThread(card) : ""} close={close} actions={actions}>
      <div class="chat-column" ref={body}>
        {managing && card && <ThreadSettings thread={thread} title={card.title} onRenamed={() => setManaging(false)} onDeleted={close} />}
        <div class="chat-hints">
          {root?.found && <Quoted message={root.messages[0]} />}
          <Hints hints={card?.hints} />
        </div>
        {latest && (
          <Log
            channel={channel}
            thread={thread}
            latest={latest}
            unread={listed?.unread ?? latest.messages.filter((message) => message.unread).length}
            threads={[]}
            target={target}
            placeholder="Reply in the thread"
          >
            <Empty icon="threads" title="No replies yet">
              Everyone who can read the channel can read this thread.
            </Empty>
          </Log>
        )}
        {reply?.found === false && (
          <Empty icon="threads" title="Not found">
            This thread was deleted.
          </Empty>
        )}
      </div>
    </Panel>
  );
}
