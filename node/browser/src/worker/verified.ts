// Keeps the digests of valid signatures from one boot to the next; see ../../internal/signatures. It is a cache: what is
// lost, or cannot be read or written, is verified again.

import { type Bytes, concat } from "../bytes.ts";
import { completionOf, openDatabase, resultOf } from "../idb.ts";

const store = "digests"; // in chunks, by their number
const flushDelay = 500; // in milliseconds

export class VerifiedSignatures {
  private readonly unwritten: Bytes[] = [];
  private written = 0; // chunks
  private timer?: number;

  /** Returns the digests of the previous boot. */
  async load(): Promise<Bytes> {
    const chunks = await withStore("readonly", (digests) => resultOf<unknown[]>(digests.getAll()));
    return concat((chunks ?? []).filter((chunk) => chunk instanceof Uint8Array));
  }

  /** Takes digests of this boot. The first replace all of the previous one. */
  add(digests: Bytes): void {
    if (digests.length === 0) return;
    this.unwritten.push(digests);
    this.timer ??= setTimeout(() => this.flush(), flushDelay);
  }

  flush(): void {
    clearTimeout(this.timer);
    this.timer = undefined;
    if (this.unwritten.length === 0) return;
    const chunk = concat(this.unwritten.splice(0));
    const number = this.written++;
    void withStore("readwrite", (digests) => {
      if (number === 0) digests.clear();
      digests.put(chunk, number);
      return completionOf(digests.transaction);
    });
  }
}

/** Runs a transaction, and returns nothing if it fails. */
async function withStore<T>(mode: IDBTransactionMode, use: (digests: IDBObjectStore) => Promise<T>): Promise<T | undefined> {
  let database: IDBDatabase | undefined;
  try {
    database = await openDatabase("lgos-signatures", [store]);
    return await use(database.transaction(store, mode, { durability: "relaxed" }).objectStore(store));
  } catch {
    return undefined;
  } finally {
    database?.close();
  }
}
