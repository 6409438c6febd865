// Reads and deletes many records with few requests. Each request to IndexedDB costs far more than a small record does.

import type { Bytes } from "./bytes.ts";
import { resultOf } from "./idb.ts";
import type { DiskRecord, Page } from "./step.ts";

const maxBatch = 1024; // records in one request
const minRangeDeletion = 64; // fewer keys are deleted one by one

export interface Loaded {
  records: DiskRecord[];
  more: boolean;
}

/** Reads pages. The sizes of records are not known beforehand, so it sizes each request by the records of the last. */
export class Pager {
  private batch = 4;

  /** Returns the leading records from `start` on that have a prefix and fit a limit, and whether it left any out. */
  async page(store: IDBObjectStore, prefix: Bytes, start: Bytes, limit: Page): Promise<Loaded> {
    const maxRecords = limit.records || Infinity;
    const maxBytes = limit.bytes || Infinity;
    const records: DiskRecord[] = [];
    let size = 0;
    let range = IDBKeyRange.lowerBound(indexedDB.cmp(prefix, start) > 0 ? prefix : start);
    for (;;) {
      const count = Math.min(this.batch, maxRecords + 1 - records.length); // one more shows whether any is left out
      const found = await read(store, range, count);
      if (found.length > 0) {
        const mean = found.reduce((sum, record) => sum + sizeOf(record), 0) / found.length;
        this.batch = Math.min(4 * this.batch, maxBatch, Math.floor(maxBytes / mean) + 2);
      }
      for (const record of found) {
        if (!prefix.every((byte, i) => record.key[i] === byte)) return { records, more: false };
        size += sizeOf(record);
        if (records.length > 0 && (records.length >= maxRecords || size > maxBytes)) return { records, more: true };
        records.push(record);
      }
      if (found.length < count) return { records, more: false };
      range = IDBKeyRange.lowerBound(found[count - 1].key, true);
    }
  }
}

const sizeOf = ({ key, value }: DiskRecord) => key.length + value.length;

async function read(store: IDBObjectStore, range: IDBKeyRange, count: number): Promise<DiskRecord[]> {
  const [keys, values] = await Promise.all([
    resultOf(store.getAllKeys(range, count)),
    resultOf(store.getAll(range, count) as IDBRequest<Bytes[]>),
  ]);
  return keys.map((key, i) => ({ key: new Uint8Array(key as ArrayBuffer), value: values[i] }));
}

/**
 * Issues the deletion of keys. Those of a compaction are mostly neighbours, so it deletes each run that has no other record
 * in between as one range. Requests that must follow it have to wait for the result.
 */
export async function deleteKeys(store: IDBObjectStore, keys: Bytes[]): Promise<void> {
  if (keys.length < minRangeDeletion) return keys.forEach((key) => store.delete(key));
  const wanted = new Set(keys.map(toText));
  const sorted = [...wanted].sort();
  const span = IDBKeyRange.bound(fromText(sorted[0]), fromText(sorted[sorted.length - 1]));
  const stored = (await resultOf(store.getAllKeys(span))) as ArrayBuffer[];
  let first = 0; // of the current run
  for (let i = 0; i <= stored.length; i++) {
    if (i < stored.length && wanted.has(toText(new Uint8Array(stored[i])))) continue;
    if (first < i) store.delete(IDBKeyRange.bound(stored[first], stored[i - 1]));
    first = i + 1;
  }
}

// A character for each byte, so that texts sort as their keys do.
const toText = (key: Bytes) => Reflect.apply(String.fromCharCode, undefined, key) as string;
const fromText = (text: string) => Uint8Array.from(text, (c) => c.charCodeAt(0));
