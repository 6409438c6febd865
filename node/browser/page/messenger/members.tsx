import { useState } from "preact/hooks";
import { clip, hex } from "../bytes.ts";
import { useDeparture } from "../departure.ts";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import { Avatar, IconButton, maxTitle, submitTo } from "../widgets.tsx";
import { managerOf, type Room, roomKinds, type RoomView } from "./views.ts";

function useIsManager(room: Room): boolean {
  const { canWrite, isMe } = useSpace();
  const manager = managerOf(room);
  return canWrite && manager !== null && isMe(manager);
}

/** A room's manager deletes it, or an admin once it has none. */
export function useMayDelete(room: Room): boolean {
  const { role } = useSpace();
  return useIsManager(room) || (managerOf(room) === null && (role === "admin" || role === "owner"));
}

export function Members({ room }: { room: RoomView }) {
  const { canWrite, isMe, nameOf } = useSpace();
  const write = useWrite();
  const [depart, isLeaving] = useDeparture();
  const manager = managerOf(room);
  const isManager = useIsManager(room);
  const mayDelete = useMayDelete(room);
  const mayLeave = canWrite && !(isManager && room.manager === undefined);
  const questionOfLeaving = () => {
    if (room.member_count === 1 && room.kind !== "guild") return `Leave ${room.title}? You are its last member, so nobody can add you again.`;
    return isManager ? `Leave ${room.title}? Its longest-serving member will manage it.` : `Leave ${room.title}?`;
  };
  const remove = async (user: Uint8Array) => {
    if (confirm(`Remove ${nameOf(user)} from ${room.title}?`)) await write("remove the member", "remove_room_member", { room: room.room, user });
  };
  const leave = async (user: Uint8Array) => {
    if (!confirm(questionOfLeaving())) return;
    const hasLeft = await depart("leave the room", "remove_room_member", { room: room.room, user });
    if (hasLeft && room.kind === "private") location.hash = routeTo("messenger");
  };
  return (
    <div class="room-part">
      <p class="muted">{roomKinds[room.kind].about}</p>
      {(isManager || (canWrite && room.member && room.kind !== "private")) && <AddMember room={room} />}
      <ul class="rows" aria-label="Room members">
        {room.members.map((user) => (
          <li key={hex(user)}>
            <Avatar user={user} />
            <div>
              <strong>{nameOf(user)}</strong> {manager && hex(user) === hex(manager) && <span class="chip">manager</span>}
            </div>
            {isManager && !isMe(user) && <IconButton icon="trash" label={`Remove ${nameOf(user)}`} onClick={() => void remove(user)} />}
            {mayLeave && isMe(user) && (
              <button type="button" disabled={isLeaving} onClick={() => void leave(user)}>
                {isLeaving ? "Leaving…" : "Leave the room"}
              </button>
            )}
          </li>
        ))}
      </ul>
      {isManager && <Rename key={room.title} room={room} />}
      {mayDelete && (
        <p>
          <DeleteRoom room={room} />
        </p>
      )}
    </div>
  );
}

function AddMember({ room }: { room: RoomView }) {
  const { members, nameOf, sealed } = useSpace();
  const write = useWrite();
  const [chosen, setChosen] = useState("");
  const inside = new Set(room.members.map((user) => hex(user)));
  const isServer = (role: string, name: string) => role === "owner" && !sealed && name === "";
  const outside = members.filter(({ user, role, name }) => role !== "none" && !inside.has(hex(user)) && !isServer(role, name));
  const user = outside.find(({ user }) => hex(user) === chosen)?.user;
  return (
    <form class="field" onSubmit={submitTo(async () => user && write("add the member", "add_room_member", { room: room.room, user }))}>
      <label>
        New member
        <select value={user ? chosen : ""} onChange={(e) => setChosen(e.currentTarget.value)}>
          <option value="">{outside.length > 0 ? "Choose someone" : "Everyone is in this room"}</option>
          {outside.map(({ user }) => (
            <option key={hex(user)} value={hex(user)}>
              {nameOf(user)}
            </option>
          ))}
        </select>
      </label>
      <button disabled={!user}>Add</button>
    </form>
  );
}

function Rename({ room }: { room: Room }) {
  const write = useWrite();
  const [title, setTitle] = useState(room.title);
  const rename = () => write("rename the room", "rename_room", { room: room.room, title: clip(title.trim(), maxTitle) });
  return (
    <form class="field" onSubmit={submitTo(rename)}>
      <label>
        Title of the room
        <input value={title} maxLength={maxTitle} onInput={(e) => setTitle(e.currentTarget.value)} />
      </label>
      <button disabled={title.trim() === "" || title.trim() === room.title}>Rename</button>
    </form>
  );
}

export function DeleteRoom({ room }: { room: Room }) {
  const discard = useDeletion();
  const { hasSuccession, isAdmin, isMe } = useSpace();
  const remove = async () => {
    const takesMessages = hasSuccession && room.kind !== "guild";
    const consequence = takesMessages ? "Its messages, calls and files go with it." : "Its calls and files go with it, but its name and messages stay in Chat.";
    const question = isAdmin || isMe(room.creator) ? undefined : `Delete ${room.title} for everyone? Only its creator and admins can restore it.`;
    if (await discard({ noun: "room", element: room.room, consequence, question })) location.hash = routeTo("messenger");
  };
  return (
    <button type="button" class="error" onClick={() => void remove()}>
      Delete the room
    </button>
  );
}
