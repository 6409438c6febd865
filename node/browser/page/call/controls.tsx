import { render } from "preact";
import { hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { routeTo, useRoute } from "../state.ts";
import { activeCall, type CallState } from "./call.ts";
import "./call.css";

export function CallButtons({ state: { call, microphone } }: { state: CallState }) {
  const muted = microphone === "muted";
  return (
    <div class="call-buttons">
      {(microphone === "on" || muted) && (
        <button type="button" class={muted ? "call-button muted-microphone" : "call-button"} onClick={() => call.setMuted(!muted)}>
          <Icon name="microphone" />
          {muted ? "Unmute" : "Mute"}
        </button>
      )}
      <button type="button" class="call-button leave" onClick={() => call.leave()}>
        Leave
      </button>
    </div>
  );
}

/** Shows that the microphone is open wherever the call's own panel is not in view. */
function CallBar() {
  const state = activeCall.use();
  const [section, element] = useRoute();
  if (!state || (section === "messenger" && element === hex(state.call.room))) return null;
  return (
    <aside class="call-bar" aria-label="Your call">
      <a href={routeTo("messenger", state.call.room)}>{state.call.title}</a>
      <CallButtons state={state} />
    </aside>
  );
}

let root: HTMLElement | undefined;

/** The bar has a root of its own, so that it stays whatever screen the page shows. */
export function showCallBar(): void {
  root ??= document.body.appendChild(document.createElement("div"));
  render(<CallBar />, root);
}
