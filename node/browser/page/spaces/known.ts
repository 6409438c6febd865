// What this tab knows of the profile's spaces without opening them: their notes, and what their servers last said.
import { type Account, type SpaceSummary, summariesOf } from "../../src/account.ts";
import { type Activity, askActivity } from "../../src/activity.ts";
import type { Client } from "../../src/client.ts";
import { withDisks } from "../../src/dropping.ts";
import { checkNews, countsFrom, type NewsCheck, type Verdict } from "../../src/news.ts";
import { type Notes, readNotes, updateNotes } from "../../src/notes.ts";
import type { StoredSpace } from "../../src/profile.ts";
import { usePolling } from "../polling.ts";
import { Shared } from "../state.ts";

export interface KnownSpace extends SpaceSummary {
  notes: Notes;
  /** Whether this browser has its disk. */
  stored: boolean;
  activity?: Activity;
  /** What the server had after the noted heads at the time of `activity`, if the tab could find that out. */
  news?: Verdict;
}

/** In the profile's order, with the open space. It is empty until they are loaded. */
export const knownSpaces = new Shared<KnownSpace[]>([]);

const answers = new Map<string, { activity: Activity; check?: NewsCheck }>();
let askedAt = -Infinity; // by the monotonic clock

/** How old the servers' answers may get while a screen shows them. */
const shownAgeMs = 10_000;

/** How much less often a tab asks if it is set for a slow connection. */
const slowFactor = 5;

function answerOn({ admission }: StoredSpace, { heads }: Notes): Pick<KnownSpace, "activity" | "news"> {
  const { activity, check } = answers.get(admission.space) ?? {};
  return { activity, news: check && countsFrom(check, heads) ? check.verdict : undefined }; // another tab may have opened it since
}

export async function loadSpaces({ account: { profile } }: Client): Promise<void> {
  const spaces = await profile.spaces();
  const stored = await withDisks(spaces);
  const notes = await Promise.all(spaces.map((space) => readNotes(profile, space)));
  const summaries = summariesOf(spaces);
  knownSpaces.update(() =>
    spaces.map((space, i) => ({ ...summaries[i], notes: notes[i], stored: stored.includes(space), ...answerOn(space, notes[i]) })),
  );
}

async function takeAnswer(account: Account, stored: StoredSpace, activity: Activity | undefined): Promise<void> {
  if (!activity) return;
  const { space } = stored.admission;
  const { heads, refused = false } = await readNotes(account.profile, stored);
  const check = heads && activity.counts && (await checkNews(account, stored, heads, activity, answers.get(space)?.check));
  answers.set(space, { activity, check });
  const isRefusal = !activity.counts && !activity.loss;
  if (isRefusal !== refused) await updateNotes(account.profile, space, () => ({ refused: isRefusal }));
}

async function askServers({ account, spaceID }: Client): Promise<void> {
  askedAt = performance.now();
  const spaces = await account.profile.spaces();
  const activities = await askActivity(account, spaces); // which also notes a new name of the open one
  const closed = spaces.filter(({ admission }) => admission.space !== spaceID);
  await Promise.allSettled(closed.map((stored) => takeAnswer(account, stored, activities.get(stored.admission.space))));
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
