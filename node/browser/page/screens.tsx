// What the page shows in place of the space.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import type { Account } from "../src/account.ts";
import type { Client, Status } from "../src/client.ts";
import type { Waiting } from "../src/join.ts";
import { forgetLink } from "../src/link.ts";
import { reportsStall } from "../src/servers.ts";
import { hex } from "./bytes.ts";
import { Icon } from "./icons.tsx";
import { usePolling } from "./polling.ts";
import { Restore } from "./settings/recovery.tsx";
import { Recordings } from "./settings/recordings.tsx";
import { Spaces } from "./settings/spaces.tsx";
import { WayBack } from "./spaces/way-back.tsx";
import { explain } from "./state.ts";
import { Undone } from "./undone.tsx";
import { count } from "./widgets.tsx";

export function Screen({ title, busy, children }: { title: string; busy?: boolean; children?: ComponentChildren }) {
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

const noWebRTC =
  "The server answers, but this browser gets no WebRTC connection to it. A firewall may block UDP, and Firefox needs a network even for a server on this computer. The server's operator can start it with --relay.";

/** How long the first connection may take before the page says that there is none. */
const connectingMs = 10_000;

function useOverdue(connecting: boolean): boolean {
  const [overdue, setOverdue] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setOverdue(connecting), connecting ? connectingMs : 0);
    return () => clearTimeout(timer);
  }, [connecting]);
  return overdue;
}

function describeConnection({ quorum, beacon, peers, signaling, ending }: Status, overdue: boolean): [tone: string, word: string, about: string] {
  if (ending === "deleted") return ["bad", "Deleted", "The founder has deleted this space, so no server stores it."];
  if (quorum) return ["good", "Connected", "The server saves what you write."];
  if (beacon) return ["warn", "Too few servers", "Others get what you write, but it is not safely stored until most servers are in reach."];
  if (peers > 0) return ["warn", "Devices only", "Others get what you write, but no server is in reach."];
  if (signaling && overdue) return ["bad", "No server in reach", noWebRTC];
  if (signaling) return ["warn", "Connecting", "What you write stays in this browser until it reaches the server or another device."];
  return ["bad", "Offline", "What you write stays in this browser, and is sent when the connection returns."];
}

/** `canWork` says that the space is on the screen. */
export function Connection({ status, canWork = false }: { status: Status; canWork?: boolean }) {
  const [tone, word, about] = describeConnection(status, useOverdue(status.signaling && status.peers === 0));
  const details = [
    !status.beacon && status.peers > 0 && `${count(status.peers, "device")} in reach`,
    status.pending > 0 && `${count(status.pending, "change")} to sync`,
    status.recording && "recording",
  ];
  const usual = status.quorum ? "to the server" : canWork && "You can keep working";
  const detail = status.ending === "deleted" ? "by its founder" : details.filter(Boolean).join(" · ") || usual;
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
      <strong aria-live="polite">{word}</strong> <span>{detail}</span>
    </div>
  );
}

export const Starting = () => <Screen title="Opening your space" busy />;

const stallPollMs = 5_000;

export function AwaitingAdmission({ waiting }: { waiting: Waiting }) {
  const [stalled, setStalled] = useState(false);
  const poll = async () => setStalled(await reportsStall(waiting.space, waiting.servers));
  usePolling(stallPollMs, () => (waiting.on === "admin" ? poll : undefined), [waiting]); // a device's link needs no checkpoint
  const cancel = () => {
    forgetLink();
    location.reload();
  };
  if (stalled) {
    return (
      <Screen title="Waiting for the server" busy>
        <p role="alert">The server is not confirming changes, so nobody can join. That happens after it was restored from a backup, or while other servers are down.</p>
        <p>Tell whoever invited you: the top of their page says how to fix it. Keep this page open, or open the link again later.</p>
        <button onClick={cancel}>Cancel</button>
      </Screen>
    );
  }
  return (
    <Screen title={waiting.on === "admin" ? "Waiting for an admin" : "Waiting for your other device"} busy>
      <p>
        {waiting.on === "admin"
          ? "You are let in as soon as an admin has the space open. Keep this page open, or open the link again later."
          : "The tab in which you made this link lets this device in. It must be open and connected."}
      </p>
      <button onClick={cancel}>Cancel</button>
    </Screen>
  );
}

/** `account` is missing if the profile could not be opened. */
export function StartFailure({ error, account }: { error: unknown; account?: Account }) {
  if (error instanceof Error && error.name === "NoInvitation" && account) {
    return (
      <Screen title="You need an invitation">
        <p>This browser has not joined a space yet. Open the invitation link that you were given.</p>
        <p>
          If you run the server, <code>lgos-sim live</code> printed a link when it started.
        </p>
        <section class="panel">
          <h2>Have you been here before?</h2>
          <Restore account={account} />
        </section>
      </Screen>
    );
  }
  const refused = error instanceof Error && error.name === "InvalidInvitation";
  return (
    <Screen title={refused ? "This invitation does not work" : "The space could not be opened"}>
      <p role="alert">{explain(error)}</p>
      <Reload />
    </Screen>
  );
}

/** For a user who cannot get to Settings. */
export function OtherSpaces({ client }: { client: Client }) {
  return (
    <details>
      <summary>Your spaces</summary>
      <Spaces client={client} />
    </details>
  );
}

export function Outdated({ client, status }: { client: Client; status: Status }) {
  const ready = Boolean(status.release?.next);
  return (
    <Screen title={ready ? "An update is ready" : "Looking for an update"} busy={!ready}>
      <p role="alert">No release in this browser may run. What you have saved stays here.</p>
      <Reload />
      <OtherSpaces client={client} />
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
      <OtherSpaces client={client} />
    </Screen>
  );
}

export function Failed({ client, why }: { client: Client; why: string }) {
  return (
    <Screen title="This tab has stopped">
      <p role="alert">{why}</p>
      <p>What was saved is still in this browser.</p>
      <Reload />
      <details>
        <summary>Record this failure</summary>
        <Recordings client={client} />
      </details>
      <OtherSpaces client={client} />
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

/** A node that has no role and reaches no beacon may simply not know of its role. */
export function Unreachable({ client, status }: { client: Client; status: Status }) {
  return (
    <Screen title={`No server of ${client.spaceName} is in reach`} busy>
      <p role="alert">{status.signaling ? noWebRTC : "None of the space's servers answers. Check your connection, or ask whoever runs them."}</p>
      <p>This tab keeps trying.</p>
      <WayBack client={client} />
      <Connection status={status} />
      <OtherSpaces client={client} />
    </Screen>
  );
}

export function NoRole({ client, status }: { client: Client; status: Status }) {
  return (
    <Screen title="You have no role in this space">
      <p>If you have just joined, the space opens as soon as the server has sent your role. If you have left or were removed, an admin can add you again by this key:</p>
      <code class="key">{hex(client.identity)}</code>
      <WayBack client={client} />
      <Undone client={client} nameOf={(user) => `User ${hex(user.subarray(0, 3))}`} />
      <Connection status={status} />
      <OtherSpaces client={client} />
    </Screen>
  );
}
