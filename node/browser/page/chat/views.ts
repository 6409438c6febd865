// The parts of Chat's views that its screens read, beyond those in ../views.ts.
import type { Time } from "../times.tsx";
import type { Channel, Hint, Message, Summary } from "../views.ts";
import { excerpt } from "./text.ts";

export interface Reaction {
  emoji: string;
  count: number;
  mine: boolean;
}

export interface Attachment {
  attachment: Uint8Array;
  name: string;
  media_type: string;
  size: number | bigint;
  hash: Uint8Array;
}

export interface Link extends Summary {
  reference: Uint8Array;
  direction: "in" | "out";
  label: string;
  /** Only if the other end lies in another space. */
  space?: Uint8Array;
}

export interface ChatMessage extends Message {
  channel: Uint8Array;
  thread: Uint8Array | null;
  /** Absent if the tab has gone back to node release 4. */
  time?: Time;
  unread: boolean;
  reactions: Reaction[];
  attachments: Attachment[];
  links: Link[];
  hints: Hint[];
}

export interface Thread {
  thread: Uint8Array;
  title: string;
  count: number;
  unread: number;
  links: Link[];
  hints: Hint[];
}

/** The counts are those of the whole channel, also if the messages are those of a thread. */
export interface ChannelView extends Channel {
  found: true;
  participant_count: number;
  threads: Thread[];
  messages: ChatMessage[];
  hints: Hint[];
}

/** Consecutive messages, and how many more there are on either side. */
export interface Page {
  messages: ChatMessage[];
  earlier: number;
  later: number;
}

export type MessageView = { message: Uint8Array } & ({ found: false } | (Page & { found: true }));

/** The label of the link from a thread to the message that it answers. */
export const startedFrom = "started from";

/** The stored title of a thread that goes by the message that it answers. A copy of that would outlast the message's erasure. */
export const unnamedThread = "Replies";

export const rootOf = ({ links }: Pick<Thread, "links">): Link | undefined => links.find(({ direction, label }) => direction === "out" && label === startedFrom);

export function titleOfThread(thread: Pick<Thread, "title" | "links">): string {
  const root = thread.title === unnamedThread ? rootOf(thread) : undefined;
  if (root?.state === "deleted") return "Replies to a deleted message";
  return root?.title ? excerpt(root.title, 60) : thread.title || "Untitled";
}

declare module "../views.ts" {
  interface Views {
    view_channel: { found: false } | ChannelView;
  }
}
