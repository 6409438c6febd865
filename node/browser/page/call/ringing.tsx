// Rings in every section for the calls in the user's rooms, and ends the user's own call if nobody answers.
import { useEffect, useRef } from "preact/hooks";
import { hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { maxListed, type Room, type RoomCall, type RoomView } from "../messenger/views.ts";
import { useFollowed } from "../read.ts";
import { routeTo, Shared, tell, useRoute, useSpace, useView } from "../state.ts";
import { activeCall, type Call } from "./call.ts";
import { useJoin } from "./panel.tsx";
import { ring } from "./ringtone.ts";

/** How long a caller waits. */
const unansweredMs = 60_000;

/** How many of a room's newest calls are looked at. */
const last = 5;

/** The calls that the user has declined or been in, in hexadecimal. */
const settled = new Shared<string[]>([]);

const settle = ({ call }: RoomCall) => settled.update((all) => (all.includes(hex(call)) ? all : [...all, hex(call)]));

export function Ringing() {
  const { canWrite } = useSpace();
  const rooms = useView("view_rooms", { limit: maxListed })?.rooms ?? [];
  const calling = rooms.filter(({ member, active_calls }) => canWrite && member && active_calls > 0);
  return <div class="ringing">{calling.map((room) => <RoomCalls key={hex(room.room)} room={room} />)}</div>;
}

function RoomCalls({ room }: { room: Room }) {
  const { isMe } = useSpace();
  const view = useFollowed("view_room", { room: room.room, last });
  const own = activeCall.use()?.call;
  const known = settled.use();
  const call = view?.found ? view.calls.findLast(({ participants }) => participants.length > 0) : undefined;
  const isHere = own !== undefined && hex(own.room) === hex(room.room);
  const takesPart = call !== undefined && (isHere || call.participants.some(({ user }) => isMe(user)));
  useEffect(() => {
    if (takesPart) settle(call);
  }, [takesPart, call]);
  if (!view?.found || !call) return null;
  if (isHere) return <Unanswered key={hex(own.id)} own={own} call={call} />;
  return takesPart || known.includes(hex(call.call)) ? null : <Incoming key={hex(call.call)} room={view} call={call} silent={own !== undefined} />;
}

function Incoming({ room, call, silent }: { room: RoomView; call: RoomCall; silent: boolean }) {
  const { nameOf } = useSpace();
  const join = useJoin(room);
  const [section, element] = useRoute();
  useEffect(() => (silent ? undefined : ring()), [silent]);
  const answer = () => {
    location.hash = routeTo("messenger", room.room);
    join(call);
  };
  const isInView = section === "messenger" && element === hex(room.room); // the room has its own button to join
  return (
    <aside class="incoming-call" aria-label="Incoming call">
      <Icon name="messenger" />
      <span role="alert">
        <strong>{nameOf(call.participants[0].user)}</strong> is calling in {room.title}
      </span>
      {!isInView && <button class="primary" onClick={answer}>Answer</button>}
      <button onClick={() => settle(call)}>Decline</button>
    </aside>
  );
}

function Unanswered({ own, call }: { own: Call; call: RoomCall }) {
  const { isMe } = useSpace();
  const answered = useRef(!isMe(call.starter));
  answered.current ||= call.participants.some(({ user }) => !isMe(user));
  useEffect(() => {
    const timer = setTimeout(() => {
      if (answered.current) return;
      own.leave();
      tell("Nobody answered your call.");
    }, unansweredMs);
    return () => clearTimeout(timer);
  }, []);
  return null;
}
