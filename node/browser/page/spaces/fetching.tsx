// What the page shows until a space that this browser had dropped, or has restored, is there again.
import { useState } from "preact/hooks";
import { askActivity } from "../../src/activity.ts";
import type { Client, Status } from "../../src/client.ts";
import { endFetching } from "../../src/fetching.ts";
import { readNotes } from "../../src/notes.ts";
import { progressOf } from "../incomplete.tsx";
import { usePolling } from "../polling.ts";
import { useLoaded } from "../read.ts";
import { Connection, OtherSpaces, Screen } from "../screens.tsx";
import { WayBack } from "./way-back.tsx";

const pollMs = 250;
const askMs = 5_000;

/** Returns whether the open space is being fetched, or nothing until that is known, and a function that ends the wait. */
export function useFetching({ account: { profile }, spaceID }: Client): [isFetching: boolean | undefined, end: () => void] {
  const notes = useLoaded(spaceID, async () => readNotes(profile, await profile.space(spaceID)));
  const [hasEnded, setEnded] = useState(false);
  const end = () => {
    setEnded(true);
    endFetching(profile, spaceID).catch(() => {}); // the next start then asks the server again
  };
  return [notes && notes.isFetching === true && !hasEnded, end];
}

/** Returns how many operations there are to fetch, or nothing if no server says so yet. */
async function countOperations({ account, spaceID }: Client, hasBeacon: boolean): Promise<number | undefined> {
  const stored = await account.profile.space(spaceID);
  const answer = stored && (await askActivity(account, [stored])).get(spaceID);
  if (answer?.counts) return answer.counts.operations;
  if (answer) return answer.loss ? undefined : 0; // the server does not admit the user, and another screen says why
  return hasBeacon ? ((await readNotes(account.profile, stored)).operations ?? 0) : undefined; // an older server has no count
}

interface Props {
  client: Client;
  status: Status;
  /** Whether there is something to show already. */
  hasRole: boolean;
  onEnd: () => void;
}

export function Fetching({ client, status, hasRole, onEnd }: Props) {
  const [total, setTotal] = useState<number>();
  const ask = async (signal: AbortSignal) => {
    const counted = await countOperations(client, status.beacon);
    if (!signal.aborted) setTotal(counted);
  };
  usePolling(askMs, () => (total === undefined ? ask : undefined), [total, status.beacon]);
  const [operations, setOperations] = useState(0);
  const poll = async (signal: AbortSignal) => {
    const now = Number((await client.read("view_storage")).operations);
    const isComplete = total !== undefined && now >= total;
    if (isComplete) await client.read("refresh_views").catch(() => {}); // subscriptions lag; an older node release lacks the request
    if (signal.aborted) return;
    if (isComplete) onEnd();
    else setOperations(now);
  };
  usePolling(pollMs, () => poll, [total]);
  return (
    <Screen title={`Fetching ${client.spaceName}`} busy>
      <p>
        {total ? `This browser has ${progressOf({ operations, behind: total - operations })}.` : "This browser has no complete copy of it."} The space
        appears by itself once the rest has come from its server.
      </p>
      <Connection status={status} />
      <WayBack client={client} />
      {hasRole && <button onClick={onEnd}>Show what has arrived</button>}
      <OtherSpaces client={client} />
    </Screen>
  );
}
