// A room's calls: those that can be joined, and the one that this tab is in.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { obtainModels } from "../agents/models.tsx";
import { clip, firstElement, hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { useDeviceRequest } from "../messenger/devices.tsx";
import type { RoomCall, RoomView } from "../messenger/views.ts";
import { report, useSpace, useWrite } from "../state.ts";
import { Avatar, maxTitle, submitTo } from "../widgets.tsx";
import { activeCall, Call, type CallState, type Figures, whyNoCalls } from "./call.ts";
import { CallButtons, showCallBar } from "./controls.tsx";

const maxCaptionBytes = 2000;

const translators = [
  { job: "speech.translate", label: "Fast (Whisper tiny)" },
  { job: "speech.translate.base", label: "Better (Whisper base)" },
  { job: "speech.translate.small", label: "Best, slow (Whisper small)" },
];

/** Returns a function that joins a call, or starts one if it is given none. */
export function useJoin(room: RoomView) {
  const { client } = useSpace();
  const write = useWrite();
  const onDevice = useDeviceRequest();
  const [busy, setBusy] = useState(false);
  const enter = async (existing?: RoomCall) => {
    const obstacle = await whyNoCalls();
    if (obstacle !== undefined) return report(existing ? "join the call" : "start a call", obstacle);
    const title = existing?.title ?? clip(`Call in ${room.title}`, maxTitle);
    const started = existing ? undefined : await write("start a call", "start_call", { room: room.room, title });
    const call = started ? firstElement(started.body.op as Uint8Array) : existing?.call;
    if (!call || !(await onDevice("join the call", () => client.write("join_call", { call })))) return;
    Call.start(client, room.room, call, title);
    showCallBar();
  };
  return (existing?: RoomCall) => {
    if (busy) return;
    setBusy(true);
    void enter(existing).finally(() => setBusy(false));
  };
}

/** The newest call that nobody has joined yet is on offer too; older ones were abandoned. */
const openCalls = ({ calls }: RoomView) => calls.filter((call, i) => call.status === "active" || (call.status === "ringing" && i === calls.length - 1));

export function StartCall({ room }: { room: RoomView }) {
  const join = useJoin(room);
  if (!useSpace().canWrite || !room.member || openCalls(room).length > 0) return null;
  return (
    <button type="button" class="call-button" onClick={() => join()}>
      <Icon name="messenger" />
      Call
    </button>
  );
}

export function Calls({ room }: { room: RoomView }) {
  const state = activeCall.use();
  const { isMe } = useSpace();
  const own = state && hex(state.call.room) === hex(room.room) ? state.call : undefined;
  // Calls that were started at once are one, under the id of either.
  const isOwn = (call: RoomCall) => own !== undefined && (hex(own.id) === hex(call.call) || call.participants.some(({ user }) => isMe(user)));
  return (
    <>
      {state && own && <OwnCall state={state} call={room.calls.find(isOwn)} />}
      {openCalls(room).map((call) => !isOwn(call) && <OtherCall key={hex(call.call)} room={room} call={call} />)}
    </>
  );
}

function OtherCall({ room, call }: { room: RoomView; call: RoomCall }) {
  const { canWrite, nameOf } = useSpace();
  const join = useJoin(room);
  const names = call.participants.map(({ user }) => nameOf(user)).join(", ");
  return (
    <section class="call" aria-label="Call">
      <div class="call-row">
        <p class="call-title">
          <strong>{call.title}</strong> <span class="muted">{names ? `with ${names}` : `${nameOf(call.starter)} is calling`}</span>
        </p>
        {canWrite && room.member && (
          <button type="button" class="primary" onClick={() => join(call)}>
            Join
          </button>
        )}
      </div>
    </section>
  );
}

function quality({ played, late, skipped, lost }: Figures): string {
  const percent = (frames: number) => `${((100 * frames) / (played + late + skipped + lost)).toFixed(1)} %`;
  return `${percent(lost)} lost · ${percent(late)} late`;
}

function OwnCall({ state, call }: { state: CallState; call?: RoomCall }) {
  const { isMe, nameOf } = useSpace();
  const panel = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (document.activeElement === document.body) panel.current?.focus(); // the button that joined is gone
  }, []);
  const own = { opening: "opening the microphone…", on: "you", muted: "you, muted", unavailable: "you, listening only" }[state.microphone];
  return (
    <section class="call" aria-label="Call" tabIndex={-1} ref={panel}>
      <div class="call-row">
        <ul class="participants" aria-label="Participants">
          {call?.participants.map(({ user, stream, device }) => {
            const figures = state.figures.get(hex(stream));
            return (
              <li key={hex(stream)} class={state.speaking.includes(hex(stream)) ? "speaking" : ""} title={`On ${device}`}>
                <Avatar user={user} />
                <span>
                  <strong>{nameOf(user)}</strong>
                  <small class="muted">{isMe(user) ? own : figures ? quality(figures) : "no sound"}</small>
                </span>
              </li>
            );
          })}
        </ul>
        <CallButtons state={state} />
      </div>
      {state.microphoneProblem !== undefined && (
        <p class="notice">
          <span role="alert">{state.microphoneProblem}</span>
          <button type="button" onClick={() => void state.call.openMicrophone()}>
            Try again
          </button>
        </p>
      )}
      <Captions state={state} />
      <Translation state={state} />
    </section>
  );
}

function Captions({ state: { call, captions } }: { state: CallState }) {
  const { nameOf } = useSpace();
  const [text, setText] = useState("");
  const log = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => log.current?.scrollTo(0, log.current.scrollHeight), [captions]);
  const send = async () => {
    if (text.trim() === "") return;
    setText("");
    if (!(await call.sendCaption(clip(text.trim(), maxCaptionBytes)))) setText((typed) => typed || text);
  };
  return (
    <>
      <div class="captions" role="log" aria-label="Captions" tabIndex={captions.length > 0 ? 0 : undefined} ref={log}>
        {captions.map(({ key, user, text, translated }) => (
          <p key={key}>
            <strong>{nameOf(user)}</strong> <span class="caption-text">{text}</span> {translated && <span class="chip">translated</span>}
          </p>
        ))}
      </div>
      <form onSubmit={submitTo(send)}>
        <input aria-label="Caption" placeholder="Type a caption; it is not stored" value={text} maxLength={500} onInput={(e) => setText(e.currentTarget.value)} />
      </form>
    </>
  );
}

function Translation({ state }: { state: CallState }) {
  const { call, job, translating, translationProblem, readAloud, hasVoice } = state;
  const { isMe } = useSpace();
  const [asking, setAsking] = useState<string>();
  const choose = async (chosen: string) => {
    call.setTranslation(undefined);
    if (chosen === "") return;
    setAsking(chosen);
    try {
      if (await obtainModels([chosen], "translate your speech on this device")) call.setTranslation(chosen);
    } finally {
      setAsking(undefined);
    }
  };
  return (
    <>
      <div class="call-row translation">
        <label>
          Translate my speech into English
          <select value={asking ?? job ?? ""} onChange={(e) => void choose(e.currentTarget.value)}>
            <option value="">Off</option>
            {translators.map(({ job, label }) => (
              <option key={job} value={job}>
                {label}
              </option>
            ))}
          </select>
        </label>
        {hasVoice && (
          <label>
            <input type="checkbox" checked={readAloud} onChange={(e) => call.setReadAloud(e.currentTarget.checked)} />
            Read translations aloud
          </label>
        )}
        {job !== undefined && <span class="muted">{translating > 0 ? "Translating on this device…" : "Runs on this device, and can be wrong."}</span>}
      </div>
      {!hasVoice && state.captions.some(({ translated, user }) => translated && !isMe(user)) && (
        <p class="muted translation">This browser has no English voice that runs on this device, so translations are not read aloud.</p>
      )}
      {translationProblem !== undefined && (
        <p class="notice" role="status">
          {translationProblem}
        </p>
      )}
    </>
  );
}
