// Says when the page shows less than the whole space.
import { useState } from "preact/hooks";
import type { Client } from "../src/client.ts";
import { usePolling } from "./polling.ts";
import { Screen } from "./screens.tsx";
import { useSpace } from "./state.ts";
import "./styles/banner.css";

const pollMs = 2_000;

/** A member is often a few operations behind for a moment, which is not worth a banner. */
const noticeableBacklog = 50;

/** How many operations the node has, and how many more a neighbour has. */
export interface Backlog {
  operations: number;
  behind: number;
}

export async function readBacklog(client: Client): Promise<Backlog | undefined> {
  const { operations, behind } = await client.read("view_storage");
  return behind ? { operations: Number(operations), behind: Number(behind) } : undefined;
}

export const progressOf = ({ operations, behind }: Backlog) => `${operations.toLocaleString("en")} of ${(operations + behind).toLocaleString("en")} changes`;

/** A newcomer's role comes after all that was written before the invitation. */
export function CatchingUp({ client, backlog }: { client: Client; backlog: Backlog }) {
  return (
    <Screen title={`Catching up with ${client.spaceName}`} busy>
      <p>This browser has {progressOf(backlog)}. Keep this page open: the space appears by itself.</p>
    </Screen>
  );
}

/** `partial` says that the views come from an excerpt. */
export function IncompleteBanner({ partial }: { partial: boolean }) {
  const { client } = useSpace();
  const [backlog, setBacklog] = useState<Backlog>();
  const poll = async (signal: AbortSignal) => {
    const now = await readBacklog(client);
    if (!signal.aborted) setBacklog(now && now.behind >= noticeableBacklog ? now : undefined);
  };
  usePolling(pollMs, () => poll, [client]);
  if (!partial && !backlog) return null;
  return (
    <aside class="banner" aria-label="Incomplete space">
      {backlog ? (
        <p>
          <strong role="status">Catching up.</strong> This browser has {progressOf(backlog)}, so some of the others' work is still missing.
        </p>
      ) : (
        <p role="status">
          <strong>You see only a part of this space.</strong> This browser could not keep all of it. Your own work is here, and the rest returns when
          you are connected.
        </p>
      )}
    </aside>
  );
}
