// A node without a disk starts from the space's genesis, which makes its founder the owner of an empty space. So the profile
// notes that a space which has content is still being fetched. The note outlasts a reload, after which there is a disk.

import { withDisks } from "./dropping.ts";
import { readNotes, updateNotes } from "./notes.ts";
import type { Profile, StoredSpace } from "./profile.ts";

/** It must precede the node's boot. Restoring a space makes the note too, and joining one has screens of its own. */
export async function noteIfUnfetched(profile: Profile, stored: StoredSpace): Promise<void> {
  if ((await withDisks([stored])).length > 0) return;
  const wasOpenHere = (await readNotes(profile, stored)).at !== undefined;
  if (wasOpenHere) await updateNotes(profile, stored.admission.space, () => ({ isFetching: true }));
}

export const endFetching = (profile: Profile, space: string): Promise<void> => updateNotes(profile, space, () => ({ isFetching: undefined }));
