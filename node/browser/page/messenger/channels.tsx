// Chat's channels as rooms change them. A private room's channel has a neutral name, since a channel's name is never private.
import { useMemo } from "preact/hooks";
import type { Client } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { readView, useStable } from "../read.ts";
import { useReply, useView } from "../state.ts";
import type { Channel } from "../views.ts";
import { maxListed, type Overview, type Room } from "./views.ts";

export const privateChannelName = "Private room";

export interface ListedChannel extends Channel {
  /** The room whose conversation it is. */
  room?: Room;
}

/** Leaves out the channels of rooms that are closed to the user or deleted, and names the others after their rooms. */
function withRooms(channels: Channel[], { rooms, hidden_channels: hidden = [] }: Overview): ListedChannel[] {
  const isHidden = new Set(hidden.map((channel) => hex(channel)));
  const roomOf = new Map(rooms.flatMap((room) => (room.channel ? [[hex(room.channel), room] as const] : [])));
  return channels
    .filter(({ channel }) => !isHidden.has(hex(channel)))
    .map((channel) => {
      const room = roomOf.get(hex(channel.channel));
      return room ? { ...channel, name: room.title || channel.name, room } : channel;
    });
}

/** Returns the user's channels, that with the latest message first. */
export function useChannels(): ListedChannel[] | undefined {
  const inbox = useView("view_inbox", { limit: maxListed });
  const overview = useView("view_rooms", { limit: maxListed });
  return inbox && overview && withRooms(inbox.channels, overview);
}

/** Is useChannels for one moment. */
export async function readChannels(client: Client): Promise<ListedChannel[]> {
  const fields = { limit: maxListed };
  const [inbox, overview] = await Promise.all([readView(client, "view_inbox", fields), readView(client, "view_rooms", fields)]);
  return inbox && overview ? withRooms(inbox.channels, overview) : [];
}

/** Returns the titles of the rooms that the user sees, by the ids of the rooms and of their channels. */
export function useRoomTitles(client: Client): ReadonlyMap<string, string> {
  const rooms = useReply(client, "view_rooms", { limit: maxListed })?.rooms ?? [];
  const titles = useStable(rooms.flatMap(({ room, channel, title }) => [room, channel ?? room].map((id) => [hex(id), title] as const)));
  return useMemo(() => new Map(titles), [titles]);
}

/** Returns what a sentence calls a channel. */
export const channelLabel = ({ name, room }: ListedChannel): string => (room ? name : `#${name}`);

/** What stands before a channel's name: a lock if only its room's members can read it. */
export function ChannelMark({ channel: { room } }: { channel: ListedChannel }) {
  if (!room || room.kind === "guild") return <span class="hash" aria-hidden="true">#</span>;
  return (
    <span class="hash lock" role="img" aria-label="Members only">
      <Icon name="lock" />
    </span>
  );
}

/** Counts the unread messages of the user's rooms for Messenger, and all others for Chat. */
export function unreadBySection(channels: ListedChannel[] = []): { chat: number; messenger: number } {
  const counts = { chat: 0, messenger: 0 };
  for (const { room, unread } of channels) counts[room?.member ? "messenger" : "chat"] += unread;
  return counts;
}
