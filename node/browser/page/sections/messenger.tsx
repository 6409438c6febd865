import { hex } from "../bytes.ts";
import { Icon, type IconName } from "../icons.tsx";
import { Split } from "../layout.tsx";
import { Devices } from "../messenger/devices.tsx";
import { NewRoom } from "../messenger/new-room.tsx";
import { RoomPane } from "../messenger/room.tsx";
import { Search } from "../messenger/search.tsx";
import { maxListed } from "../messenger/views.ts";
import { useOpened } from "../opened.ts";
import { routeTo, useSpace, useView } from "../state.ts";
import { Badge, Empty } from "../widgets.tsx";
import "../messenger/messenger.css";

/** The pages beside the rooms, each with its place in the address. */
const tools: { name: string; label: string; icon: IconName }[] = [
  { name: "new", label: "New room", icon: "plus" },
  { name: "search", label: "Search", icon: "search" },
  { name: "devices", label: "Devices", icon: "settings" },
];

export function Messenger({ element }: { element: string }) {
  const { canWrite } = useSpace();
  const overview = useView("view_rooms", { limit: maxListed });
  const inbox = useView("view_inbox", { limit: maxListed });
  const rooms = overview?.rooms ?? [];
  const open = useOpened({ section: "messenger", element, items: rooms, idOf: ({ room }) => room, fallback: rooms.at(0) });

  const unread = new Map(inbox?.channels.map(({ channel, unread }) => [hex(channel), unread]));
  const links = rooms.map((r) => (
    <a key={hex(r.room)} href={routeTo("messenger", r.room)} class={r.member ? "" : "room-outside"} aria-current={r === open ? "page" : undefined}>
      <Icon name={r.kind === "guild" ? "members" : "lock"} />
      <span class="label">{r.title || "Untitled"}</span>
      {r.active_calls > 0 && <span class="chip room-calling">call</span>}
      {r.member && r.channel && <Badge unread={unread.get(hex(r.channel))} />}
    </a>
  ));
  const toolLinks = canWrite && (
    <div class="room-links">
      {tools.map(({ name, label, icon }) => (
        <a key={name} href={`${routeTo("messenger")}/${name}`} aria-label={label} title={label} aria-current={name === element ? "page" : undefined}>
          <Icon name={icon} />
          <span class="label">{label}</span>
        </a>
      ))}
    </div>
  );
  const pane = () => {
    if (open) return <RoomPane key={hex(open.room)} room={open} />;
    if (!overview) return null;
    if (element === "new" && canWrite) return <NewRoom hasPrivateTitles={overview.hidden_channels !== undefined} />;
    if (element === "search") return <Search overview={overview} />;
    if (element === "devices") return <Devices devices={overview.devices} />;
    return (
      <Empty icon="messenger" title={rooms.length > 0 ? "Choose a room" : "No rooms yet"}>
        {canWrite ? "Create a room to talk, call and share files with some of this space's members." : "Rooms appear here when a member creates them."}
      </Empty>
    );
  };
  return (
    <Split title="Messenger" list="Rooms" chosen={element !== ""} links={links} creator={toolLinks}>
      {pane()}
    </Split>
  );
}
