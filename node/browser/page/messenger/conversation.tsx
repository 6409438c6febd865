// A room's messages, shown as Chat shows them. Anyone can write into a guild's channel, so the room's view says which count.
import { useLayoutEffect, useRef } from "preact/hooks";
import { Hints } from "../agents/hints.tsx";
import { hex, operationOf } from "../bytes.ts";
import { Composer, deliveries } from "../chat/composer.tsx";
import { useMarkRead } from "../chat/history.ts";
import { MessageRow } from "../chat/message.tsx";
import { same } from "../read.ts";
import { useSpace, useView, useWrite } from "../state.ts";
import { Empty } from "../widgets.tsx";
import { roomKinds, type RoomView } from "./views.ts";

/** Within this many pixels of its end, the log follows new messages. */
const nearEnd = 40;

interface Props {
  room: RoomView;
  channel: Uint8Array;
  last: number;
  /** Absent if the node lists no more than `last`. */
  showEarlier?: () => void;
}

export function Conversation({ room, channel, last, showEarlier }: Props) {
  const { me, canWrite, asReader } = useSpace();
  const write = useWrite();
  const reply = useView("view_channel", { channel, last });
  const chat = reply?.found ? reply : undefined;
  const counted = new Set(room.messages.map(({ message }) => hex(message)));
  const messages = chat?.messages.filter(({ message }) => counted.has(hex(message))) ?? [];
  const states = deliveries.use();

  const log = useRef<HTMLDivElement>(null);
  const follows = useRef(true);
  useMarkRead(log, channel, undefined, canWrite && room.member && chat?.unread ? chat.messages.at(-1)?.message : undefined);
  useLayoutEffect(() => {
    if (follows.current) log.current?.scrollTo({ top: log.current.scrollHeight });
  });
  const onScroll = ({ currentTarget: box }: { currentTarget: HTMLElement }) => {
    follows.current = box.scrollHeight - box.clientHeight - box.scrollTop < nearEnd;
  };
  return (
    <div class="conversation">
      <div class="chat-column">
        <div class="chat-hints">
          <Hints hints={[...room.hints, ...(chat?.hints ?? [])]} />
        </div>
        <div class="messages" role="log" aria-label="Messages" tabIndex={0} ref={log} onScroll={onScroll}>
          {chat && room.messages.length === 0 && (
            <Empty icon={room.kind === "guild" ? "chat" : "lock"} title="No messages yet">
              {roomKinds[room.kind].about}
            </Empty>
          )}
          {chat && chat.count > chat.messages.length && showEarlier && <button onClick={showEarlier}>Show earlier messages</button>}
          {messages.map((message, i) => (
            <MessageRow
              key={hex(message.message)}
              message={message}
              continues={i > 0 && same(messages[i - 1].author, message.author)}
              target={false}
              threadFollows={false}
              state={states[operationOf(message.message)]}
            />
          ))}
        </div>
        {!canWrite && <p class="pane-footer">{asReader} you can read this room, but not write in it.</p>}
        {canWrite && room.member && <Composer channel={channel} placeholder={`Write to ${room.title}`} onSend={() => (follows.current = true)} />}
        {canWrite && room.barred && <p class="pane-footer">You were removed from this room. A member can add you again.</p>}
        {canWrite && !room.member && !room.barred && (
          <p class="pane-footer">
            <button class="primary" onClick={() => void write("join the room", "add_room_member", { room: room.room, user: me })}>
              Join the room
            </button>
          </p>
        )}
      </div>
    </div>
  );
}
