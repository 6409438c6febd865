// The messages of a channel or a thread, with the field for a new one.
import type { ComponentChildren } from "preact";
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { hex, operationOf } from "../bytes.ts";
import { same } from "../read.ts";
import { useSpace } from "../state.ts";
import { dayName } from "../times.tsx";
import { useStandings } from "./channel-settings.tsx";
import { Composer, deliveries } from "./composer.tsx";
import { useHistory, useMarkRead } from "./history.ts";
import { isAnswer, MessageRow } from "./message.tsx";
import { type Row, rowsOf } from "./rows.ts";
import { ThreadRow } from "./thread-row.tsx";
import type { ChatMessage, Page, Thread } from "./views.ts";

/** Within this many pixels of its end, a log follows new messages. */
const nearEnd = 40;

interface Props {
  channel: Uint8Array;
  thread?: Uint8Array;
  latest: Page;
  unread: number;
  /** The threads whose replies are folded into one row each. */
  threads: Thread[];
  /** The message to point out, in hexadecimal. */
  target?: string;
  placeholder: string;
  startThread?: (from: ChatMessage) => void;
  /** Shown while there are no messages. */
  children: ComponentChildren;
}

export function Log({ channel, thread, latest, unread, threads, target, placeholder, startThread, children }: Props) {
  const { canWrite, asReader } = useSpace();
  const { archived } = useStandings()(channel);
  const { page, showEarlier, showLater, showLatest } = useHistory(latest, thread, target);
  const { box, onScroll, keepPlace, followEnd } = useScrolling(page, target);
  useMarkRead(box, channel, thread, canWrite && unread > 0 ? page.messages.at(-1)?.message : undefined);
  const [firstUnread] = useState(() => latest.messages.find((message) => message.unread)?.message);
  const states = deliveries.use();
  const rows = rowsOf(page.messages, threads, firstUnread && hex(firstUnread));
  const toLatest = () => {
    followEnd();
    showLatest();
  };

  const render = (row: Row, i: number) => {
    if (row.kind === "day") return <h3 key={row.key} class="log-line">{dayName(row.date)}</h3>;
    if (row.kind === "unread") return <p key={row.key} class="log-line accent">New</p>;
    if (row.kind === "thread") return <ThreadRow key={row.key} channel={channel} thread={row.thread} replies={row.replies} />;
    const next = rows.at(i + 1);
    const threadFollows = next?.kind === "thread" && same(row.message.links.find(isAnswer)?.element, next.thread.thread);
    const state = states[operationOf(row.message.message)];
    const shown = { message: row.message, continues: row.continues, target: row.key === target, threadFollows, state, startThread };
    return <MessageRow key={row.key} {...shown} />;
  };
  return (
    <>
      <div
        class="messages"
        role="log"
        aria-label={thread ? "Replies" : "Messages"}
        aria-description="The arrow keys choose a message, and Tab then reaches its actions"
        tabIndex={0}
        ref={box}
        onScroll={onScroll}
        onKeyDown={moveFocus}
      >
        {rows.length === 0 && children}
        {page.earlier > 0 && <button key="earlier" onClick={() => keepPlace("first", showEarlier)}>Show earlier messages</button>}
        {rows.map(render)}
        {page.later > 0 && <button key="later" onClick={() => keepPlace("last", showLater)}>Show later messages</button>}
      </div>
      {page.later > 0 && (
        <p class="log-behind">
          You are reading earlier messages.
          <button
            onClick={() => {
              box.current?.focus();
              toLatest();
            }}
          >
            Go to the latest
          </button>
        </p>
      )}
      {!canWrite && <p class="pane-footer">{asReader} you can read this {thread ? "thread" : "channel"}, but not write in it.</p>}
      {canWrite && archived && <p class="pane-footer">This channel is archived. Its creator and admins can reopen it.</p>}
      {canWrite && !archived && <Composer channel={channel} thread={thread} placeholder={placeholder} onSend={toLatest} />}
    </>
  );
}

const stopsOf = (log: Element) => [...log.querySelectorAll<HTMLElement>(":scope > :is(article, a)")];

/** The arrow keys move the focus from row to row, beginning at the last that is in view. */
function moveFocus(event: KeyboardEvent) {
  const log = event.currentTarget as HTMLElement;
  const from = event.target as HTMLElement;
  const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (!step || from instanceof HTMLTextAreaElement) return;
  const stops = stopsOf(log);
  const at = stops.findIndex((stop) => stop.contains(from));
  const bottom = log.getBoundingClientRect().bottom;
  const next = at < 0 ? stops.findLast((stop) => stop.getBoundingClientRect().top < bottom) : stops[at + step];
  if (!next) return;
  event.preventDefault();
  next.focus();
}

/** A log follows new messages while it is at its end, keeps its place when others are added, and goes to a target once. */
function useScrolling(page: Page, target: string | undefined) {
  const box = useRef<HTMLDivElement>(null);
  const follows = useRef(true);
  const kept = useRef<{ row: HTMLElement; top: number; page: Page } | undefined>(undefined);
  const reached = useRef<string | undefined>(undefined);
  const scrollToEnd = () => follows.current && box.current?.scrollTo({ top: box.current.scrollHeight });

  useLayoutEffect(() => {
    const log = box.current;
    const row = target === reached.current ? null : log?.querySelector<HTMLElement>(".message.target");
    if (!target) reached.current = undefined;
    if (log && row) {
      reached.current = target;
      row.scrollIntoView({ block: "center" });
      row.focus({ preventScroll: true });
      follows.current = page.later === 0 && isAtEnd(log);
    } else if (log && kept.current && kept.current.page !== page) {
      const { row, top } = kept.current;
      kept.current = undefined;
      if (row.isConnected) log.scrollTop += row.getBoundingClientRect().top - top;
    } else {
      scrollToEnd();
    }
  }, [page, target]);
  useEffect(() => {
    const observer = new ResizeObserver(scrollToEnd);
    if (box.current) observer.observe(box.current);
    return () => observer.disconnect();
  }, []);

  return {
    box,
    onScroll: ({ currentTarget: log }: { currentTarget: HTMLElement }) => (follows.current = page.later === 0 && isAtEnd(log)),
    followEnd: () => (follows.current = true),
    keepPlace: (end: "first" | "last", change: () => void) => {
      const row = box.current && stopsOf(box.current).at(end === "first" ? 0 : -1);
      follows.current = false;
      if (row) kept.current = { row, top: row.getBoundingClientRect().top, page };
      row?.focus({ preventScroll: true }); // the button may go away
      change();
    },
  };
}

const isAtEnd = (log: HTMLElement) => log.scrollHeight - log.clientHeight - log.scrollTop < nearEnd;
