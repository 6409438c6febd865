// The parts of Messenger's views that the page reads. docs/lgos/apps/messenger.md has them in full.

import type { Hint } from "../views.ts";

export type RoomKind = "private" | "team" | "guild";

export interface Room {
  room: Uint8Array;
  title: string;
  kind: RoomKind;
  creator: Uint8Array;
  member: boolean;
  channel: Uint8Array | null;
  member_count: number;
  active_calls: number;
}

export interface RoomCall {
  call: Uint8Array;
  title: string;
  starter: Uint8Array;
  status: "ringing" | "active" | "ended";
  participants: { user: Uint8Array; stream: Uint8Array; device: string }[];
}

export interface RoomFile {
  file: Uint8Array;
  name: string;
  author: Uint8Array;
  size: number;
  holders: number;
}

export interface RoomView extends Room {
  found: true;
  members: Uint8Array[];
  messages: { message: Uint8Array }[];
  calls: RoomCall[];
  files: RoomFile[];
  hints: Hint[];
}

export interface Overview {
  rooms: Room[];
  devices: { device: Uint8Array; name: string }[];
  search: { phrase: string; ranking: string; hits: { message: Uint8Array; room: Uint8Array; author: Uint8Array; text: string }[] } | null;
}

declare module "../views.ts" {
  interface Views {
    view_rooms: Overview;
    view_room: { found: false } | RoomView;
  }
}

/** The most items of a list that the node shows. */
export const maxListed = 1000;

export const roomKinds: Record<RoomKind, { label: string; about: string }> = {
  private: { label: "Private", about: "Only its members see it in Messenger and can read it. Its creator adds them." },
  team: { label: "Team", about: "Everyone sees that it exists, and only its members can read it. Any of them adds others." },
  guild: { label: "Guild", about: "Everyone in this space can read it and join it." },
};
