import { hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { routeTo, useRoute, useSpace } from "../state.ts";
import { When } from "../times.tsx";
import { excerpt } from "./text.ts";
import { type ChannelView, type ChatMessage, type Thread, titleOfThread } from "./views.ts";

/** How many of its latest replies a thread shows in its channel. */
const previewed = 2;

/**
 * How many replies of each thread the user has seen. A channel's read mark covers its threads too, so this keeps a thread
 * marked as new until it is opened in this tab.
 */
const seen = new Map<string, number>();

export function noteSeen({ thread, count }: Thread): void {
  seen.set(hex(thread), count);
}

/** The user's own replies that `seen` includes. */
const ownReplies = new Set<string>();

/** Counts the user's own replies as seen. They may arrive after their thread was closed, or from another device. */
export function noteOwnReplies({ messages }: ChannelView, isMe: (user: Uint8Array) => boolean): void {
  for (const { message, thread, author } of messages) {
    if (!thread || !isMe(author) || ownReplies.has(hex(message))) continue;
    ownReplies.add(hex(message));
    const before = seen.get(hex(thread));
    if (before !== undefined) seen.set(hex(thread), before + 1);
  }
}

/** Returns how many replies were unread when the tab first listed the thread, or have come from others since. */
export function newReplies({ thread, count, unread }: Thread): number {
  const before = Math.min(seen.get(hex(thread)) ?? count - unread, count);
  seen.set(hex(thread), before);
  return count - before;
}

export const repliesOf = ({ count }: Thread): string => `${count.toLocaleString("en")} ${count === 1 ? "reply" : "replies"}`;

/** A link that opens a thread. `replies` are those that its channel has loaded, oldest first. */
export function ThreadRow({ channel, thread, replies }: { channel: Uint8Array; thread: Thread; replies: ChatMessage[] }) {
  const { nameOf, isMe } = useSpace();
  const [, , detail] = useRoute();
  if (detail === hex(thread.thread)) noteSeen(thread);
  const fresh = newReplies(thread);
  const mentioned = fresh > 0 && replies.filter(({ author }) => !isMe(author)).slice(-fresh).some(({ mentions }) => mentions.some(isMe));
  return (
    <a class={mentioned ? "thread-row mentioned" : "thread-row"} href={routeTo("chat", channel, thread.thread)}>
      <span class="thread-title">
        <Icon name="threads" />
        <strong class="label">{titleOfThread(thread)}</strong> <small>{repliesOf(thread)}</small>
        {fresh > 0 && <span class="badge"> {fresh} new</span>}
      </span>
      {replies.slice(-previewed).map((reply) => (
        <span key={hex(reply.message)} class="thread-reply">
          <span class="label">
            <strong>{nameOf(reply.author)}</strong> {excerpt(reply.text, 200)}
          </span>{" "}
          <When time={reply.time} />
        </span>
      ))}
    </a>
  );
}
