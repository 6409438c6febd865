// What a profile remembers of each space for the time when it is closed, since only the open space is in memory. The notes hold
// titles, so they are encrypted. They are a part of the space's entry, so every release removes them with it.

import { utf8 } from "./bytes.ts";
import type { Profile, StoredSpace } from "./profile.ts";

/** An unread notification, as a sentence. */
export interface NotedItem {
  text: string;
  /** In hexadecimal. */
  element: string;
}

/** An element to which other spaces may link. */
export interface NotedElement {
  /** In hexadecimal. */
  element: string;
  title: string;
  live: boolean;
}

export interface Notes {
  /** When the space was last open. */
  at?: number;
  /** How many operations its node had. */
  operations?: number;
  /** In base64. `unread` and `items` cover these operations and their ancestors, and any other may be news. */
  heads?: string[];
  /** The size of its disk. */
  bytes?: number;
  /** Whether some write or file was not durable. */
  unsent?: boolean;
  /** Whether a server that has `heads` has all that was unsent. */
  headsCoverUnsent?: boolean;
  /** Whether the last answer of its servers was that the user has no role there. */
  refused?: boolean;
  unread?: number;
  items?: NotedItem[];
  /** The last used first. */
  elements?: NotedElement[];
  /** The user's name, until the node of a space that they have founded has written it. */
  ownName?: string;
  /** See fetching.ts. */
  isFetching?: boolean;
}

const lock = "lgos-notes";

/** Damaged notes count as none: the space's next opening writes them again. */
export async function readNotes(profile: Profile, stored: StoredSpace | undefined): Promise<Notes> {
  if (!stored?.notes) return {};
  try {
    return JSON.parse(new TextDecoder().decode(await profile.wrapper.unwrap(stored.notes))) as Notes;
  } catch {
    return {};
  }
}

/** Replaces the fields that `change` returns, unless the space has left the profile. */
export async function updateNotes(profile: Profile, space: string, change: (notes: Notes) => Notes): Promise<void> {
  await navigator.locks.request(lock, async () => {
    const before = await readNotes(profile, await profile.space(space));
    const after = JSON.stringify({ ...before, ...change(before) });
    if (after === JSON.stringify(before)) return;
    const notes = await profile.wrapper.wrap(utf8(after));
    await profile.updateSpace(space, (stored) => stored && { ...stored, notes });
  });
}
