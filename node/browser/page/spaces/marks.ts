// Why the switcher marks a closed space: it has news, or it waits for its user.
import { count } from "../widgets.tsx";
import type { KnownSpace } from "./known.ts";

/** Reports whether opening a space would show it, as far as the tab knows. */
export function canBeOpened({ ending, notes, activity, stored }: KnownSpace): boolean {
  if (ending || notes.refused) return false;
  return stored || activity?.loss !== "gone";
}

export const hasNews = (space: KnownSpace): boolean => canBeOpened(space) && (space.news === "some" || Boolean(space.notes.unread));

/** The last writes may have reached the server after they were noted, or through another member. */
function lacksOwnWrites({ notes, news }: KnownSpace): boolean {
  const serverHasHeads = news === "none" || news === "some";
  return Boolean(notes.unsent) && !(serverHasHeads && notes.headsCoverUnsent);
}

/** Returns, as sentences, what happens only once the user opens a space. */
export function waitsOf(space: KnownSpace): string[] {
  const { activity, stored, news } = space;
  if (!canBeOpened(space) || activity?.loss === "gone") return [];
  const waits = [];
  if (stored && activity?.loss === "lost") waits.push("Its server has lost it: open it to send your copy");
  else if (stored && lacksOwnWrites(space)) waits.push("Open it to send your last changes");
  else if (stored && news === "behind") waits.push("Open it to send what its server lacks");
  if (activity?.counts?.applicants) waits.push(`Open it to let in ${count(activity.counts.applicants, "invited user")}`);
  return waits;
}

export const isWaiting = (space: KnownSpace): boolean => waitsOf(space).length > 0;
