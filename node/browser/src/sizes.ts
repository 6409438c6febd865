// How much storage each space takes. The browser's estimate covers the whole site, and Chromium's even rises after a deletion.

import { storeOf } from "./account.ts";
import type { Fields } from "./client.ts";
import { measureDisk } from "./disk.ts";
import { readNotes, updateNotes } from "./notes.ts";
import type { Profile, StoredSpace } from "./profile.ts";

/**
 * Returns the bytes of a running node's operations, caches and files, from a reply to view_storage. That reply's `used` would not do:
 * it takes each rise of the estimate for new records.
 */
export function sizeOfOpen({ bytes, cached, content = {} }: Fields): number {
  const { own, kept, released } = content as Fields; // files that were only fetched are caches
  return [bytes, cached, own, kept, released].reduce<number>((sum, size) => sum + Number(size ?? 0), 0);
}

/** Returns the same for a disk that this browser has. One that only an earlier release has opened is measured. */
export async function sizeOfClosed(profile: Profile, stored: StoredSpace): Promise<number> {
  const noted = (await readNotes(profile, stored)).bytes;
  if (noted !== undefined) return noted;
  const bytes = await measureDisk(storeOf(stored.admission.space));
  await updateNotes(profile, stored.admission.space, () => ({ bytes })).catch(() => {}); // the storage may be full
  return bytes;
}
