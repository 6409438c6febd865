// Says when checkpoints have stopped and what resumes them. To the user, the server "confirms" changes.
import { useEffect, useState } from "preact/hooks";
import { fromBase64 } from "../src/bytes.ts";
import type { Status } from "../src/client.ts";
import { reportsStall } from "../src/servers.ts";
import { usePolling } from "./polling.ts";
import { report, useSpace, useWrite } from "./state.ts";
import "./styles/banner.css";
import { IconButton } from "./widgets.tsx";

const pollMs = 3_000;

/** The rounds in a row that must find a stall. What has waited for a server looks stalled until that has caught up. */
const roundsOfStall = 5;

const words = {
  stalled: "The server is not confirming changes.",
  conflict: "The servers have confirmed two different histories.",
};

const warning =
  "Do this only if the server was restored or has lost its data (with several servers: most of them), and after everyone has opened the space. " +
  "Changes whose confirmation has not reached this browser can be undone again. Resume confirming?";

/** Finds a stall whoever's work waits. Without a server in reach it finds none, since the connection state says why. */
function useStall({ beacon, quorum, signaling }: Status): keyof typeof words | undefined {
  const { client } = useSpace();
  const [stall, setStall] = useState<keyof typeof words>();
  const begin = () => {
    let rounds = 0;
    let serverIsStalled = true; // a restored one knows it before any work waits, and a restoration ends the connection
    const isConnected = beacon && signaling;
    return async (signal: AbortSignal) => {
      const { checkpoints, stalled, conflict } = await client.read("view_finality");
      serverIsStalled &&= isConnected && checkpoints === true && (await reportsStall(fromBase64(client.spaceID), client.servers.all.map(({ url }) => url)));
      if (signal.aborted) return;
      rounds = isConnected && (stalled || serverIsStalled) ? rounds + 1 : 0;
      if (conflict) setStall("conflict");
      else setStall(rounds >= roundsOfStall ? "stalled" : undefined);
    };
  };
  usePolling(pollMs, begin, [client, beacon, quorum, signaling]);
  return stall;
}

function Cure({ quorum, isConflict }: { quorum: boolean; isConflict: boolean }) {
  const { role, sealed } = useSpace();
  const when = isConflict ? "To go on" : "If it was restored from a backup";
  if (!quorum) return <>Too few servers are in reach: ask whoever runs them to start the others.</>;
  if (role === "owner") return <>{when}, have everyone open the space, and then resume.</>;
  if (sealed) return <>{when}, an owner must open the space and press “Resume confirming”.</>;
  return (
    <>
      {when}, whoever runs the server must start it once with <code>--force-checkpoint</code>.
    </>
  );
}

export function StallBanner({ status }: { status: Status }) {
  const { role } = useSpace();
  const write = useWrite();
  const stall = useStall(status);
  const [dismissed, setDismissed] = useState(false);
  useEffect(() => setDismissed(false), [stall]);
  if (!stall || dismissed) return null;
  const resume = async () => {
    if (!confirm(warning)) return;
    const accepted = await write("resume confirming", "force_checkpoint", {});
    if (accepted?.body.unknown) report("resume confirming", "too few servers answered, or this browser has yet to catch up; try again");
  };
  return (
    <aside class="banner" aria-label="Server problem">
      <div>
        <p role="alert">
          <strong>{words[stall]}</strong> You can keep working, but invitations and erasing wait, and new changes can still be undone.{" "}
          <Cure quorum={status.quorum} isConflict={stall === "conflict"} />
        </p>
        {role === "owner" && status.quorum && <button onClick={() => void resume()}>Resume confirming</button>}
      </div>
      <IconButton icon="close" label="Dismiss the warning" onClick={() => setDismissed(true)} />
    </aside>
  );
}
