// What the page shows in place of the space.
import type { ComponentChildren } from "preact";
import type { Client, Status } from "../src/client.ts";
import { hex } from "./bytes.ts";
import { Icon } from "./icons.tsx";
import { Recordings } from "./sections/settings.tsx";
import { explain } from "./state.ts";
import { Undone } from "./undone.tsx";
import { count } from "./widgets.tsx";

function Screen({ title, busy, children }: { title: string; busy?: boolean; children?: ComponentChildren }) {
  return (
    <main class="screen">
      {busy ? <div class="spinner" /> : <Icon name="logo" />}
      <h1>{title}</h1>
      {children}
    </main>
  );
}

const Reload = () => (
  <button class="primary" onClick={() => location.reload()}>
    Reload
  </button>
);

export function Connection({ status }: { status: Status }) {
  const [tone, word, about] = status.beacon
    ? ["good", "Connected", "A beacon keeps what you write."]
    : status.peers > 0
      ? ["warn", "Peers only", "Others get what you write, but no beacon is in reach."]
      : status.signaling
        ? ["warn", "Connecting", "What you write stays in this browser until a peer is found."]
        : ["bad", "Offline", "What you write stays in this browser, and is sent when the connection returns."];
  const details = [
    status.peers > 0 && count(status.peers, "peer"),
    status.pending > 0 && `${count(status.pending, "change")} to sync`,
    status.recording && "recording",
  ];
  return (
    <div
      class={`connection ${tone}`}
      role="status"
      aria-label="Connection"
      aria-live="off"
      title={about}
      data-beacon={String(status.beacon)}
      data-peers={status.peers}
      data-pending={status.pending}
    >
      <strong aria-live="polite">{word}</strong> <span>{details.filter(Boolean).join(" · ") || "You can keep working"}</span>
    </div>
  );
}

export const Starting = () => <Screen title="Starting your node" busy />;

export function StartFailure({ error }: { error: unknown }) {
  if (error instanceof Error && error.name === "NoInvitation") {
    return (
      <Screen title="You need an invitation">
        <p>This browser has not joined a space yet. Open the invitation link that you were given.</p>
        <p>
          If you run the server, <code>lgos-sim live</code> printed the link when it started.
        </p>
      </Screen>
    );
  }
  const refused = error instanceof Error && error.name === "InvalidInvitation";
  return (
    <Screen title={refused ? "This invitation does not work" : "The node could not start"}>
      <p role="alert">{explain(error)}</p>
      <Reload />
    </Screen>
  );
}

export function Elsewhere({ client }: { client: Client }) {
  return (
    <Screen title="Open in another tab">
      <p>Only one tab at a time can use this browser's copy of the space. The other tab stops if you continue here.</p>
      <button class="primary" onClick={() => client.takeOver()}>
        Use it here
      </button>
    </Screen>
  );
}

export function Failed({ client, why }: { client: Client; why: string }) {
  return (
    <Screen title="The node has stopped">
      <p role="alert">{why}</p>
      <p>What was saved is still in this browser.</p>
      <Reload />
      <details>
        <summary>Record this failure</summary>
        <Recordings client={client} />
      </details>
    </Screen>
  );
}

export function Joining({ client, status }: { client: Client; status: Status }) {
  return (
    <Screen title={`Joining ${client.spaceName}`} busy>
      <p>Your role arrives with the space's history.</p>
      <Connection status={status} />
    </Screen>
  );
}

export function NoRole({ client, status }: { client: Client; status: Status }) {
  return (
    <Screen title="You have no role in this space">
      <p>If you have just joined, the space opens as soon as a beacon has sent your role. If you were removed, an admin can add you again by this key:</p>
      <code class="key">{hex(client.identity)}</code>
      <Undone client={client} nameOf={(user) => `User ${hex(user.subarray(0, 3))}`} />
      <Connection status={status} />
    </Screen>
  );
}
