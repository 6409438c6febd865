// What a profile's servers say about a space beside its content: its name, and whether it has ended for the user.

import type { Activity } from "./activity.ts";
import type { Profile, StoredSpace } from "./profile.ts";
import { type Ending, firstService } from "./protocol.ts";

/**
 * Returns what follows from each server's last answer, by its service. One without an ending has admitted the user. A further server
 * may lag, so one admission outweighs all reports of a removal, and the first server has the last word on a deletion.
 */
export function endingOf(answers: ReadonlyMap<number, Ending | undefined>, before: Ending | undefined): Ending | undefined {
  const all = [...answers.values()];
  const isDeleted = answers.has(firstService) ? answers.get(firstService) === "deleted" : [before, ...all].includes("deleted");
  if (isDeleted) return "deleted";
  return all.includes(undefined) ? undefined : "removed";
}

/** Stores what an answer says about a space that may be closed. Only a first server that admits the user names it. */
export async function noteAnswer(profile: Profile, { admission, ending }: StoredSpace, { name, loss }: Activity): Promise<void> {
  const update = (change: (stored: StoredSpace) => StoredSpace) => profile.updateSpace(admission.space, (stored) => stored && change(stored));
  if (loss === "deleted" && ending !== "deleted") await update((stored) => ({ ...stored, ending: "deleted" }));
  if (name === undefined || (name === admission.name && ending === undefined)) return;
  await update((stored) => ({ ...stored, ending: undefined, admission: { ...stored.admission, name } }));
}
