// Says when a server has lost the open space, or has no room for it.
import { useRef, useState } from "preact/hooks";
import type { Client, Status } from "../src/client.ts";
import type { Loss } from "../src/loss.ts";
import type { Trouble } from "../src/servers.ts";
import { usePolling } from "./polling.ts";
import { OtherSpaces, Screen } from "./screens.tsx";
import "./styles/banner.css";

const pollMs = 4_000;

/** A space that is gone comes back only if the operator acts, so the servers are asked in only one of so many rounds. */
const roundsWhileGone = 8;

/** Asks the servers only while something is amiss: a founded space is out of reach, or writes have waited for a whole round. */
export function useTrouble(client: Client, status: Status): Trouble | undefined {
  const [trouble, setTrouble] = useState<Trouble>();
  const latest = useRef(status);
  latest.current = status;
  const begin = () => {
    let found: Trouble | undefined;
    let wasWaiting = false;
    let round = 0;
    return async (signal: AbortSignal) => {
      const { pending, quorum } = latest.current;
      const isFirst = round++ === 0;
      const hasWaited = wasWaiting && pending > 0;
      wasWaiting = pending > 0;
      const mayBeLost = client.servers.isFounded && (isFirst || !quorum);
      if (!found && !hasWaited && !mayBeLost) return;
      if (found === "gone" && round % roundsWhileGone !== 0) return;
      found = await client.servers.findTrouble();
      if (!signal.aborted) setTrouble(found);
    };
  };
  usePolling(pollMs, begin, [client]);
  return trouble;
}

const words = {
  lost: {
    what: "The server has lost this space.",
    next: "It gets it back from the members' browsers as they open the space. Keep this page open, and do not remove the space from this browser.",
  },
  gone: {
    what: "The server no longer has this space.",
    next: "This browser keeps what it has of it, but others may not get your changes. Ask whoever runs the server.",
  },
  full: {
    what: "The server has no room for this space.",
    next: "New changes stay in the members' browsers until whoever runs the server makes room.",
  },
};

export function TroubleBanner({ trouble }: { trouble: Trouble }) {
  return (
    <aside class="banner" aria-label="Server problem">
      <p role="alert">
        <strong>{words[trouble].what}</strong> {words[trouble].next}
      </p>
    </aside>
  );
}

/** For a browser that has no copy with the user's role. */
export function LostSpace({ client, loss }: { client: Client; loss: Loss }) {
  const isLost = loss === "lost";
  return (
    <Screen title={`The server ${isLost ? "has lost" : "no longer has"} ${client.spaceName}`} busy={isLost}>
      <p>{isLost ? "The space appears here by itself once a member who has a copy opens it." : "Ask whoever runs the server."}</p>
      <OtherSpaces client={client} />
    </Screen>
  );
}
