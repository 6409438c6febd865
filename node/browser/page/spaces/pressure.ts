// Makes room for the open space by dropping closed ones. The browser says whether storage is short, and the spaces' own sizes say
// how many must go: its estimate shows freed room too late for that.
import type { SpaceSummary } from "../../src/account.ts";
import type { Client } from "../../src/client.ts";
import { closedWithDisks, dropOldest } from "../../src/dropping.ts";
import { sleep } from "../../src/protocol.ts";
import { estimate } from "../../src/quota.ts";
import { sizeOfClosed, sizeOfOpen } from "../../src/sizes.ts";
import { usePolling } from "../polling.ts";
import { namesOf } from "../settings/recovery.tsx";
import { tell } from "../state.ts";
import { knownSpaces, loadSpaces } from "./known.ts";

const pollMs = 5_000;

/** After an attempt that has not made enough room. Each attempt asks the servers. */
const pauseMs = 60_000;

/** Of the quota. At a half, the open space's node begins to leave the others' work off its disk. */
const shareOfQuota = 0.4;

/** Of what the spaces took when the browser refused a write. The rest is as large as the node's reserve for the user's writes. */
const shareAfterRefusal = 0.75;

const refusalKey = "lgos-limit-after-refusal";

/**
 * Returns how much the spaces may take once the browser has refused a write, which is all that Chromium shows of its quota. It may
 * go on refusing until the site's tabs have been closed, so the first refusal sets the limit for the life of the tab, across reloads.
 */
function limitAfterRefusal(taken: number): number {
  const limit = Number(sessionStorage.getItem(refusalKey) ?? taken * shareAfterRefusal);
  sessionStorage.setItem(refusalKey, String(limit));
  return limit;
}

/** Returns how much the spaces may take according to the browser's estimate. Unless that shows a shortage, there is no limit. */
async function limitByEstimate(): Promise<number> {
  const { quota, usage } = await estimate();
  const limit = quota * shareOfQuota;
  return quota > 0 && usage >= limit ? limit : Infinity;
}

async function relieve(client: Client): Promise<void> {
  const { account, spaceID } = client;
  if (!knownSpaces.get().some(({ id, stored }) => stored && id !== spaceID)) return;
  const storage = await client.read("view_storage");
  const taken = async () => {
    const closed = await closedWithDisks(account, spaceID);
    const sizes = await Promise.all(closed.map((stored) => sizeOfClosed(account.profile, stored)));
    return sizes.reduce((sum, size) => sum + size, sizeOfOpen(storage));
  };
  const wasRefused = storage.full === true; // the node reports that for the rest of its boot
  const limit = Math.min(await limitByEstimate(), wasRefused ? limitAfterRefusal(await taken()) : Infinity);
  const dropped: string[] = [];
  while (limit < Infinity && (await taken()) > limit) {
    const oldest = await dropOldest(account, spaceID).catch(() => undefined);
    if (!oldest) return sleep(pauseMs);
    dropped.push(oldest.admission.space);
    tell(noticeOf(knownSpaces.get().filter(({ id }) => dropped.includes(id)), wasRefused));
    await loadSpaces(client);
  }
}

function noticeOf(dropped: SpaceSummary[], wasRefused: boolean): string {
  const what = dropped.length === 1 ? `its copy of ${namesOf(dropped)}. It is` : `its copies of ${namesOf(dropped)}. Each is`;
  const advice = wasRefused ? " If saving still fails, close this site's tabs for a moment: the browser may free the room only then." : "";
  return `Storage is short, so this browser has dropped ${what} fetched again when you open it.${advice}`;
}

export function useStorageRelief(client: Client): void {
  usePolling(pollMs, () => () => relieve(client), [client]);
}
