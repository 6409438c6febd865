import { useState } from "preact/hooks";
import { AgentButton } from "../agents/run.tsx";
import { Calls, StartCall } from "../call/panel.tsx";
import { BackToList } from "../layout.tsx";
import { CopyLink } from "../spaces/links.tsx";
import { routeTo, useSpace, useView } from "../state.ts";
import { Empty } from "../widgets.tsx";
import { Conversation } from "./conversation.tsx";
import { Files } from "./files.tsx";
import { DeleteRoom, Members, useMayDelete } from "./members.tsx";
import { managerOf, maxListed, type Room, roomKinds } from "./views.ts";

const firstListed = 100;

export function RoomPane({ room }: { room: Room }) {
  const { nameOf } = useSpace();
  const manager = managerOf(room);
  const mayDelete = useMayDelete(room);
  const [part, setPart] = useState("Conversation");
  const [last, setLast] = useState(firstListed);
  const reply = useView("view_room", { room: room.room, last });
  const view = reply?.found ? reply : undefined;
  const open = (name: string) => {
    setPart(name);
    if (view && Math.max(view.files.length, view.members.length) >= last) setLast(maxListed);
  };
  const showEarlier = last < maxListed ? () => setLast(maxListed) : undefined;
  const parts = view && [{ name: "Conversation" }, { name: "Files", items: view.files.length }, { name: "Members", items: view.member_count }];
  return (
    <>
      <div class="pane-header room-header">
        <BackToList />
        <h2>{room.title || "Untitled"}</h2>
        <small class="chip" title={roomKinds[room.kind].about}>
          {roomKinds[room.kind].label}
        </small>
        {view?.member && view.channel && view.messages.length > 0 && <AgentButton label="Summarize" agent="triage" args={{ channel: view.channel }} />}
        <CopyLink element={room.room} />
        {view && <StartCall room={view} />}
      </div>
      {reply && !view && (
        <Empty icon="lock" title="Only members can read this room">
          {manager ? `Ask one of them to add you. ${nameOf(manager)} manages it.` : "Nobody is left to add you."}
          {mayDelete && <> <DeleteRoom room={room} /></>}
        </Empty>
      )}
      {view && (
        <>
          <Calls room={view} />
          <div class="room-parts" role="group" aria-label="Parts of the room">
            {parts?.map(({ name, items }) => (
              <button key={name} type="button" aria-pressed={part === name} onClick={() => open(name)}>
                {name} {items ? <span class="muted" aria-hidden="true">{items}</span> : null}
              </button>
            ))}
            {view.channel && <a href={routeTo("chat", view.channel)}>In Chat</a>}
          </div>
          {part === "Files" && <Files room={view} />}
          {part === "Members" && <Members room={view} />}
          {part === "Conversation" && view.channel && <Conversation room={view} channel={view.channel} last={last} showEarlier={showEarlier} />}
          {part === "Conversation" && !view.channel && (
            <Empty icon="chat" title="No conversation">
              This room's channel was deleted.
            </Empty>
          )}
        </>
      )}
    </>
  );
}
