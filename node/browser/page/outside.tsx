// What a browser shows and does while it has no role in its space.
import { useState } from "preact/hooks";
import type { Client, Status } from "../src/client.ts";
import { setOffload } from "./agents/offload.ts";
import { hex } from "./bytes.ts";
import { type Backlog, CatchingUp, readBacklog } from "./incomplete.tsx";
import { usePolling } from "./polling.ts";
import { Connection, Joining, NoRole, OtherSpaces, Screen, Starting, Unreachable } from "./screens.tsx";
import { WayBack } from "./spaces/way-back.tsx";
import { explain } from "./state.ts";
import { Undone } from "./undone.tsx";

/** A field of view_finality. */
interface Removal {
  reason: "left" | "removed" | "unlinked";
  final: boolean;
}

const pollMs = 2_000;
const readmissionPollMs = 5_000;

/** The key in sessionStorage of the name of a space whose copy this tab has deleted. */
const deletedKey = "lgos-deleted-copy";

/**
 * The node proves that the removal is for good, so no server can cause a deletion alone. But the node may be behind: a device that
 * was linked again meets its old removal in the history. The servers know that.
 */
async function isCertainlyUnlinked({ servers }: Client, removal?: Removal): Promise<boolean> {
  return removal?.reason === "unlinked" && removal.final && (await servers.refuseMember());
}

async function deleteCopy(client: Client): Promise<void> {
  setOffload(client, false);
  sessionStorage.setItem(deletedKey, client.spaceName); // first, since the deletion loads the page again
  try {
    await client.account.forget(client.spaceID);
  } catch (error) {
    sessionStorage.removeItem(deletedKey);
    throw error;
  }
}

/** While the node knows of a role that the servers deny, either may be behind: an admin can have added the user again. */
export function useReadmission(client: Client, { ending }: Status, hasRole: boolean): void {
  const disagree = hasRole && ending === "removed";
  const poll = async () => void (await client.servers.refreshAll());
  usePolling(readmissionPollMs, () => (disagree ? poll : undefined), [disagree]);
}

/** `ended`: the servers have said so, and the node does not know why yet. */
const titles = { left: "You have left", removed: "You were removed from", unlinked: "This device was removed from", ended: "You are no longer in" };

export function Outside({ client, status, joining }: { client: Client; status: Status; joining: boolean }) {
  const [view, setView] = useState<{ removal?: Removal }>();
  const [backlog, setBacklog] = useState<Backlog>();
  const [failure, setFailure] = useState<string>();
  const poll = async (signal: AbortSignal) => {
    const now: { removal?: Removal } = await client.read("view_finality").catch(() => ({})); // an older node lacks the view
    setBacklog(await readBacklog(client).catch(() => undefined));
    setView(now);
    const isCertain = await isCertainlyUnlinked(client, now.removal);
    if (isCertain && !signal.aborted) await deleteCopy(client).catch((error) => setFailure(explain(error)));
  };
  usePolling(pollMs, () => poll, [client]);
  if (!view) return <Starting />;
  if (!view.removal && status.ending !== "removed") {
    if (backlog) return <CatchingUp client={client} backlog={backlog} />;
    const Waiting = joining ? Joining : status.beacon ? NoRole : Unreachable;
    return <Waiting client={client} status={status} />;
  }
  const { reason, final } = view.removal ?? ({ reason: "ended", final: false } as const);
  return (
    <Screen title={`${titles[reason]} ${client.spaceName}`}>
      {reason === "unlinked" ? (
        <p>It deletes its copy of the space as soon as the server has confirmed that.</p>
      ) : (
        <>
          <p>This browser keeps its copy until you remove it under “Your spaces”. To come back, ask for a new invitation.</p>
          <details>
            <summary>Your key, by which an admin can add you again</summary>
            <code class="key">{hex(client.identity)}</code>
          </details>
        </>
      )}
      {reason === "left" && !final && <p>The server has not confirmed that you left. Keep this page open until it has.</p>}
      {failure && <p role="alert">Could not delete the copy: {failure}</p>}
      <WayBack client={client} />
      <Undone client={client} nameOf={(user) => `User ${hex(user.subarray(0, 3))}`} />
      <Connection status={status} />
      <OtherSpaces client={client} />
    </Screen>
  );
}

/** Returns, once, the name of the space whose copy this tab deleted before it was loaded again. */
export function takeDeletedCopy(): string | null {
  const name = sessionStorage.getItem(deletedKey);
  sessionStorage.removeItem(deletedKey);
  return name;
}

export function CopyDeleted({ name }: { name: string }) {
  return (
    <Screen title={`This device was removed from ${name}`}>
      <p>It has deleted its copy of the space. To use it there again, link it from your other device.</p>
      <button class="primary" onClick={() => location.reload()}>
        Continue
      </button>
    </Screen>
  );
}
