// The parts of Messenger's views that the page reads. node/internal/apps/messenger/doc.go has them in full.

import type { Hint } from "../views.ts";

export type RoomKind = "private" | "team" | "guild";

export interface Room {
  room: Uint8Array;
  title: string;
  kind: RoomKind;
  creator: Uint8Array;
  /** Its longest-serving member who may write, if there is one. It is absent before charter version 3, where the creator manages it. */
  manager?: Uint8Array | null;
  /** Whether the manager has removed the user, who then cannot join unaided. */
  barred?: boolean;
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
  /** Absent before charter version 3, where no title is private. */
  hidden_channels?: Uint8Array[];
  devices: { device: Uint8Array; name: string }[];
  search: { phrase: string; ranking: string; hits: { message: Uint8Array; room: Uint8Array; author: Uint8Array; text: string }[] } | null;
}

declare module "../views.ts" {
  interface Views {
    view_rooms: Overview;
    view_room: { found: false } | RoomView;
  }
}

export const managerOf = (room: Room): Uint8Array | null => (room.manager === undefined ? room.creator : room.manager);

/** The most items of a list that the node shows. */
export const maxListed = 1000;

export const roomKinds: Record<RoomKind, { label: string; about: string }> = {
  private: { label: "Private", about: "Only its members see it and can read it. Its manager adds them." },
  team: { label: "Team", about: "Everyone sees that it exists, and only its members can read it. Any of them adds others." },
  guild: { label: "Open", about: "Everyone in this space can read it and join it." },
};
