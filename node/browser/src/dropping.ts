// Dropping a closed space deletes its node's disk, and keeps its admission and the user's key. Its next boot fetches it again, as
// after a lost disk. So nothing may be dropped that only this browser has.

import { type Account, storeOf } from "./account.ts";
import { askActivity } from "./activity.ts";
import { readSettled } from "./disk.ts";
import { deleteDrafts, readDrafts, type StoredDraft } from "./drafts.ts";
import { resultOf } from "./idb.ts";
import { readNotes } from "./notes.ts";
import type { StoredSpace } from "./profile.ts";

/** Its message says why a space has to stay. */
export class MustKeep extends Error {
  override name = "MustKeep";
}

/** Nothing but its drafts keeps a space. */
export class HasDrafts extends MustKeep {
  constructor(readonly drafts: StoredDraft[]) {
    super("it has drafts");
  }
}

/** Returns those of some spaces whose disks this browser has. */
export async function withDisks(spaces: StoredSpace[]): Promise<StoredSpace[]> {
  const names = (await indexedDB.databases()).map(({ name }) => name);
  return spaces.filter(({ admission }) => names.includes(storeOf(admission.space)));
}

/**
 * Drops a space, or rejects with MustKeep. `discarded` are the drafts that the user has seen and given up. It holds the store's
 * lock, so no tab opens the space between the checks and the deletion.
 */
export async function drop(account: Account, stored: StoredSpace, discarded: StoredDraft[] = []): Promise<void> {
  const store = storeOf(stored.admission.space);
  const activity = (await askActivity(account, [stored])).get(stored.admission.space); // first, since a slow server must not hold up the lock
  await navigator.locks.request(store, { ifAvailable: true }, async (lock) => {
    if (!lock) throw new MustKeep("it is open in a tab");
    if ((await withDisks([stored])).length === 0) return;
    const settled = await readSettled(store);
    if (!settled) throw new MustKeep("it may have changes or files that no server has yet. Open it while you are connected, so that it can send them");
    if (!activity) throw new MustKeep("no server confirms that it has the space");
    if (activity.loss === "lost") throw new MustKeep("its server has lost it. Open it, so that this browser can send its copy");
    if (activity.loss) throw new MustKeep("its server no longer has it, so you could not fetch it again");
    if (!activity.counts) throw new MustKeep("its server no longer admits you, so you could not fetch it again");
    // A server that was restored from a backup gets the rest from its members' browsers.
    if (activity.counts.operations < settled.operations) throw new MustKeep("its server has less of it than this browser. Open it, so that it can send the rest");
    const drafts = await readDrafts(stored.admission.space);
    const isDiscarded = ({ name, text }: StoredDraft) => discarded.some((seen) => seen.name === name && seen.text === text);
    if (!drafts.every(isDiscarded)) throw new HasDrafts(drafts);
    await resultOf(indexedDB.deleteDatabase(store));
    if (drafts.length > 0) deleteDrafts(stored.admission.space);
  });
}

export async function closedWithDisks({ profile }: Account, open: string): Promise<StoredSpace[]> {
  return (await withDisks(await profile.spaces())).filter(({ admission }) => admission.space !== open);
}

/** Drops the space that has been closed for longest among those that may be dropped, and returns it. */
export async function dropOldest(account: Account, open: string): Promise<StoredSpace | undefined> {
  const { profile } = account;
  const closed = await closedWithDisks(account, open);
  const dated = await Promise.all(closed.map(async (stored) => ({ stored, at: (await readNotes(profile, stored)).at ?? 0 })));
  for (const { stored } of dated.toSorted((a, b) => a.at - b.at)) {
    try {
      await drop(account, stored);
      return stored;
    } catch (error) {
      if (!(error instanceof MustKeep)) throw error;
    }
  }
  return undefined;
}
