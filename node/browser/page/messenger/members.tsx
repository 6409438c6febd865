import { useState } from "preact/hooks";
import { clip, hex } from "../bytes.ts";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { Avatar, IconButton, maxTitle, submitTo } from "../widgets.tsx";
import { roomKinds, type RoomView } from "./views.ts";

export function Members({ room }: { room: RoomView }) {
  const { canWrite, isMe, nameOf } = useSpace();
  const write = useWrite();
  const isCreator = canWrite && isMe(room.creator);
  const remove = (user: Uint8Array) => {
    const question = isMe(user) ? `Leave ${room.title}?` : `Remove ${nameOf(user)} from ${room.title}?`;
    if (confirm(question)) void write("remove the member", "remove_room_member", { room: room.room, user });
  };
  return (
    <div class="room-part">
      <p class="muted">{roomKinds[room.kind].about}</p>
      {(isCreator || (canWrite && room.member && room.kind !== "private")) && <AddMember room={room} />}
      <ul class="rows" aria-label="Room members">
        {room.members.map((user) => (
          <li key={hex(user)}>
            <Avatar user={user} />
            <div>
              <strong>{nameOf(user)}</strong> {hex(user) === hex(room.creator) && <span class="chip">creator</span>}
            </div>
            {isCreator && !isMe(user) && <IconButton icon="trash" label={`Remove ${nameOf(user)}`} onClick={() => remove(user)} />}
            {canWrite && !isCreator && isMe(user) && (
              <button type="button" onClick={() => remove(user)}>
                Leave the room
              </button>
            )}
          </li>
        ))}
      </ul>
      {isCreator && <Manage key={room.title} room={room} />}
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

function Manage({ room }: { room: RoomView }) {
  const write = useWrite();
  const [title, setTitle] = useState(room.title);
  const rename = () => write("rename the room", "rename_room", { room: room.room, title: clip(title.trim(), maxTitle) });
  const remove = async () => {
    if (!confirm(`Delete ${room.title} for everyone, with its calls and files?`)) return;
    if (await write("delete the room", "delete_room", { room: room.room })) location.hash = routeTo("messenger");
  };
  return (
    <>
      <form class="field" onSubmit={submitTo(rename)}>
        <label>
          Title of the room
          <input value={title} maxLength={maxTitle} onInput={(e) => setTitle(e.currentTarget.value)} />
        </label>
        <button disabled={title.trim() === "" || title.trim() === room.title}>Rename</button>
      </form>
      <p>
        <button type="button" class="error" onClick={() => void remove()}>
          Delete the room
        </button>
      </p>
    </>
  );
}
