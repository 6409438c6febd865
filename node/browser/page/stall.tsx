// Says when checkpoints have stopped, and lets an owner resume them.
import { useEffect, useState } from "preact/hooks";
import type { Status } from "../src/client.ts";
import { report, useSpace, useWrite } from "./state.ts";
import { IconButton } from "./widgets.tsx";

const words = {
  stalled: "Checkpoints have stalled. You can keep working, but until they resume, a change of roles can still undo your latest changes.",
  conflict: "The beacons have certified two histories. Until an owner forces a checkpoint, recent changes can still be undone.",
};

const warning =
  "Do this only if most beacons have lost their disks, and after everyone has opened the space. " +
  "Changes whose checkpoints have not reached this browser can be undone again. Force a checkpoint?";

export function StallNotice({ status: { finality, beacon, quorum } }: { status: Status }) {
  const { role } = useSpace();
  const write = useWrite();
  const [dismissed, setDismissed] = useState(false);
  const stalled = finality === "stalled" && beacon; // without a beacon in reach, the connection state says why
  const shown = stalled || finality === "conflict";
  useEffect(() => setDismissed(false), [shown]);
  if (!shown || dismissed) return null;
  const force = async () => {
    if (!confirm(warning)) return;
    const accepted = await write("force a checkpoint", "force_checkpoint", {});
    if (accepted?.body.unknown) report("force a checkpoint", "too few beacons answered, or this browser has yet to catch up; try again");
  };
  return (
    <div class="toast warning">
      <span role="status" aria-label="Checkpoints">
        {words[finality]}
      </span>
      {role === "owner" && quorum && <button onClick={() => void force()}>Force a checkpoint</button>}
      <IconButton icon="close" label="Dismiss the warning" onClick={() => setDismissed(true)} />
    </div>
  );
}
