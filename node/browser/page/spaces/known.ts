// What this tab knows of the profile's spaces without opening them: their notes, and what their servers last said.
import { type SpaceSummary, summariesOf } from "../../src/account.ts";
import { type Activity, askActivity, newChanges, seenChanges } from "../../src/activity.ts";
import type { Client } from "../../src/client.ts";
import { withDisks } from "../../src/dropping.ts";
import { type Notes, readNotes, updateNotes } from "../../src/notes.ts";
import { usePolling } from "../polling.ts";
import { Shared } from "../state.ts";

export interface KnownSpace extends SpaceSummary {
  notes: Notes;
  /** Whether this browser has its disk. */
  stored: boolean;
  activity?: Activity;
}

/** In the profile's order, with the open space. It is empty until they are loaded. */
export const knownSpaces = new Shared<KnownSpace[]>([]);

const activities = new Map<string, Activity>();
let askedAt = -Infinity; // by the monotonic clock

/** How old the servers' answers may get while a screen shows them. */
const shownAgeMs = 10_000;

/** How much less often a tab asks if it is set for a slow connection. */
const slowFactor = 5;

export const changesIn = ({ notes, activity }: KnownSpace): number => (activity?.counts && notes.at ? newChanges(notes, activity.counts) : 0);

export const hasNews = (space: KnownSpace): boolean => changesIn(space) > 0 || Boolean(space.notes.unread);

export async function loadSpaces({ account: { profile } }: Client): Promise<void> {
  const spaces = await profile.spaces();
  const stored = await withDisks(spaces);
  const notes = await Promise.all(spaces.map((space) => readNotes(profile, space)));
  const summaries = summariesOf(spaces);
  knownSpaces.update(() =>
    spaces.map((space, i) => ({ ...summaries[i], notes: notes[i], stored: stored.includes(space), activity: activities.get(space.admission.space) })),
  );
}

/** A request waits until the node runs, which it may never do while another tab has the store. */
function isRunning(client: Client): boolean {
  let running = false;
  client.watchStatus(({ phase }) => (running = phase === "running"))();
  return running;
}

/** Asks about the open space too, since its next news count from what it has now. */
export async function askServers(client: Client): Promise<void> {
  const { account, spaceID } = client;
  askedAt = performance.now();
  const answers = await askActivity(account, await account.profile.spaces());
  for (const [space, activity] of answers) activities.set(space, activity);
  const counts = answers.get(spaceID)?.counts;
  if (!counts || !isRunning(client)) return;
  const { operations } = await client.read("view_storage");
  await updateNotes(account.profile, spaceID, (notes) => ({ seenChanges: seenChanges(notes, Number(operations), counts) }));
}

/** Loads the spaces, and asks their servers if the answers are older than some age. A hidden tab does not ask, nor one with a single space. */
export async function refreshSpaces(client: Client, maxAgeMs: number): Promise<void> {
  await loadSpaces(client);
  if (knownSpaces.get().length < 2 || document.hidden) return;
  const factor = (await client.willForceLeaf()) ? slowFactor : 1;
  if (performance.now() - askedAt < maxAgeMs * factor) return;
  await askServers(client).finally(() => loadSpaces(client));
}

/** Returns the spaces, and keeps them fresh while the component is shown. */
export function useFreshSpaces(client: Client): KnownSpace[] {
  usePolling(shownAgeMs / 2, () => () => refreshSpaces(client, shownAgeMs), [client]);
  return knownSpaces.use();
}
