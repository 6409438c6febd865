// Leaving a space or a room undoes the user's changes that this browser lacks. With `final`, the node first fetches them from the
// servers. Where a space has none, it answers at once.
import { useState } from "preact/hooks";
import { type Client, Denial, type Fields } from "../src/client.ts";
import { report, useSpace } from "./state.ts";

const withoutServers =
  "Too few servers answered. If you leave now, changes from your other devices that have not reached this one will be undone. Leave anyway?";

/** Resolves once the departure is accepted, since a checkpoint may never come, or to false if the user prefers to stay. */
async function depart(client: Client, request: string, fields: Fields, knowsFinal: boolean): Promise<boolean> {
  try {
    await client.write(request, knowsFinal ? { ...fields, final: true } : fields);
  } catch (error) {
    if (!(error instanceof Denial && error.code === "no-quorum")) throw error;
    if (!confirm(withoutServers)) return false;
    await client.write(request, fields);
  }
  return true;
}

/** Returns a function that leaves and says whether it did, and whether that is under way. The action completes "Could not". */
export function useDeparture(): [leave: (action: string, request: string, fields: Fields) => Promise<boolean>, isLeaving: boolean] {
  const { client, hasSuccession } = useSpace();
  const [isLeaving, setLeaving] = useState(false);
  const leave = async (action: string, request: string, fields: Fields) => {
    setLeaving(true);
    try {
      return await depart(client, request, fields, hasSuccession); // the node of an older space may deny the key
    } catch (error) {
      const hasLeft = error instanceof Denial && error.code === "no-change"; // on another device
      if (!hasLeft) report(action, error);
      return hasLeft;
    } finally {
      setLeaving(false);
    }
  };
  return [leave, isLeaving];
}
