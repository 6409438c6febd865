import { useRef, useState } from "preact/hooks";
import { clip, firstElement } from "../bytes.ts";
import { routeTo, useWrite } from "../state.ts";
import { maxTitle, Sheet, submitTo } from "../widgets.tsx";
import { privateChannelName } from "./channels.tsx";
import { type RoomKind, roomKinds } from "./views.ts";

export function NewRoom({ hasPrivateTitles }: { hasPrivateTitles: boolean }) {
  const write = useWrite();
  const [title, setTitle] = useState("");
  const [kind, setKind] = useState<RoomKind>("private");
  const busy = useRef(false);
  const create = async () => {
    const name = clip(title.trim(), maxTitle);
    // A closed room's channel outlives it unseen, so a copy of the title could not be erased.
    const channelName = hasPrivateTitles ? { private: privateChannelName, team: "Team room", guild: name }[kind] : name;
    const channel = await write("create the room", "create_channel", { name: channelName });
    const room = channel && (await write("create the room", "create_room", { title: name, kind, channel: firstElement(channel.body.op as Uint8Array) }));
    if (room) location.hash = routeTo("messenger", firstElement(room.body.op as Uint8Array));
  };
  const createOnce = async () => {
    if (busy.current || title.trim() === "") return;
    busy.current = true;
    await create();
    busy.current = false;
  };
  const secrecy = hasPrivateTitles
    ? "Only a private room hides its title. Who is in a room is never secret from this space."
    : "Its title and its members are not secret from this space.";
  return (
    <Sheet title="New room" about={`A room has a conversation, calls and files. ${secrecy}`}>
      <form class="stack" onSubmit={submitTo(createOnce)}>
        <div class="field">
          <label>
            Title
            <input value={title} maxLength={maxTitle} onInput={(e) => setTitle(e.currentTarget.value)} />
          </label>
        </div>
        <fieldset class="room-kinds">
          <legend>Kind</legend>
          {Object.entries(roomKinds).map(([value, { label, about }]) => (
            <label key={value}>
              <input type="radio" name="kind" aria-label={label} aria-description={about} checked={kind === value} onChange={() => setKind(value as RoomKind)} />
              <span>
                <strong>{label}</strong>
                <span class="muted">{about}</span>
              </span>
            </label>
          ))}
        </fieldset>
        <p>
          <button class="primary" disabled={title.trim() === ""}>
            Create the room
          </button>
        </p>
      </form>
    </Sheet>
  );
}
