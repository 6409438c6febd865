// Lays messages out as the rows of a log.
import { hex } from "../bytes.ts";
import { dateOf, isSameDay } from "../times.tsx";
import type { ChatMessage, Thread } from "./views.ts";

/** Messages of one author that are at most this far apart share a heading. */
const continuationMs = 5 * 60_000;

export type Row = { key: string } & (
  | { kind: "day"; date: Date }
  | { kind: "unread" }
  | { kind: "message"; message: ChatMessage; continues: boolean }
  | { kind: "thread"; thread: Thread; replies: ChatMessage[] }
);

/**
 * The replies in each of `threads` become one row, at the place of the latest. `firstUnread` is the message, in hexadecimal,
 * before which a line says so.
 */
export function rowsOf(messages: ChatMessage[], threads: Thread[], firstUnread: string | undefined): Row[] {
  const folded = new Map(threads.map((thread) => [hex(thread.thread), { thread, replies: [] as ChatMessage[] }]));
  const folds = messages.map((message) => (message.thread ? folded.get(hex(message.thread)) : undefined));
  messages.forEach((message, i) => folds[i]?.replies.push(message));

  const rows: Row[] = [];
  let day: Date | undefined;
  let unreadBegins = false;
  messages.forEach((message, i) => {
    const key = hex(message.message);
    const fold = folds[i];
    unreadBegins ||= key === firstUnread;
    if (fold && fold.replies.at(-1) !== message) return;
    const date = dateOf(message.time);
    if (date && !(day && isSameDay(day, date))) {
      rows.push({ key: `day ${key}`, kind: "day", date });
      day = date;
    }
    if (unreadBegins) rows.push({ key: "unread", kind: "unread" });
    unreadBegins = false;
    if (fold) rows.push({ key: hex(fold.thread.thread), kind: "thread", ...fold });
    else rows.push({ key, kind: "message", message, continues: goesOn(rows.at(-1), message) });
  });
  return rows;
}

function goesOn(before: Row | undefined, message: ChatMessage): boolean {
  if (before?.kind !== "message" || hex(before.message.author) !== hex(message.author)) return false;
  return Math.abs(Number(message.time ?? 0) - Number(before.message.time ?? 0)) <= continuationMs;
}
