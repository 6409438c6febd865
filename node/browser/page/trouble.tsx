// Says when a server has lost the open space or has no room for it, or its founder has deleted it.
import { useRef, useState } from "preact/hooks";
import type { Client, Status } from "../src/client.ts";
import type { Loss } from "../src/loss.ts";
import type { Trouble } from "../src/servers.ts";
import { usePolling } from "./polling.ts";
import { OtherSpaces, Screen } from "./screens.tsx";
import { WayBack } from "./spaces/way-back.tsx";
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
      const { pending, quorum, ending } = latest.current;
      if (ending === "deleted") return;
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
  return status.ending === "deleted" ? "deleted" : trouble;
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
  deleted: {
    what: "The founder has deleted this space.",
    next: "You can still read this browser's copy. Under Settings you can export it, and remove it.",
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

const withoutCopy: Record<Loss, [title: string, next: string]> = {
  lost: ["The server has lost", "The space appears here by itself once a member who has a copy opens it."],
  gone: ["The server no longer has", "Ask whoever runs the server."],
  deleted: ["The founder has deleted", "This browser has no copy that it can show. You can remove the space under “Your spaces”."],
};

/** For a browser that has no copy with the user's role. */
export function LostSpace({ client, loss }: { client: Client; loss: Loss }) {
  const [title, next] = withoutCopy[loss];
  return (
    <Screen title={`${title} ${client.spaceName}`} busy={loss === "lost"}>
      <p>{next}</p>
      <WayBack client={client} />
      <OtherSpaces client={client} />
    </Screen>
  );
}
