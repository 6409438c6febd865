// The one secret on the node's disk: the seed of the device key, with which anyone could write in the user's name. The node
// sees it plain, and IndexedDB has it wrapped.

import { utf8 } from "./bytes.ts";
import { completionOf, resultOf } from "./idb.ts";
import type { Wrapper } from "./keys.ts";
import type { DiskRecord } from "./step.ts";

const deviceKey = utf8("device");
const seedBytes = 32;

const isDeviceKey = ({ key }: DiskRecord) => key.length === deviceKey.length && key.every((byte, i) => byte === deviceKey[i]);

async function convert(records: DiskRecord[], change: (record: DiskRecord) => Promise<DiskRecord>): Promise<DiskRecord[]> {
  const index = records.findIndex(isDeviceKey);
  return index < 0 ? records : records.with(index, await change(records[index]));
}

export const wrapDeviceKey = (records: DiskRecord[], wrapper: Wrapper): Promise<DiskRecord[]> =>
  convert(records, async ({ key, value }) => ({ key, value: await wrapper.wrap(value) }));

/** One that cannot be unwrapped stays as it is. Unless it is a plain seed, the node takes it for damage and creates another. */
export const unwrapDeviceKey = (records: DiskRecord[], wrapper: Wrapper): Promise<DiskRecord[]> =>
  convert(records, async ({ key, value }) => ({ key, value: await wrapper.unwrap(value).catch(() => value) }));

/** Wraps the key of a profile of version 1. If the disk is full, the next boot tries again. */
export async function migrateDeviceKey(database: IDBDatabase, store: string, wrapper: Wrapper): Promise<void> {
  const stored = await resultOf(database.transaction(store).objectStore(store).get(deviceKey) as IDBRequest<DiskRecord["value"] | undefined>);
  if (stored?.length !== seedBytes) return;
  const wrapped = await wrapper.wrap(stored);
  const transaction = database.transaction(store, "readwrite", { durability: "strict" });
  transaction.objectStore(store).put(wrapped, deviceKey);
  await completionOf(transaction).catch(() => {});
}
