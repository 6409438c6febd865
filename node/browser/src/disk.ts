// The disk of node/step on IndexedDB. It runs one transaction at a time, because IndexedDB does not abort the
// transactions behind one that fails. Keys are binary, since strings would sort by UTF-16.

import { type Bytes, concat, toHex, utf8 } from "./bytes.ts";
import { migrateDeviceKey, unwrapDeviceKey, wrapDeviceKey } from "./device-key.ts";
import { completionOf, isQuotaError, openDatabase, resultOf } from "./idb.ts";
import type { Wrapper } from "./keys.ts";
import { estimate } from "./quota.ts";
import { deleteKeys, type Loaded, Pager } from "./records.ts";
import { CommitError, type DiskRecord, type EffectOf, type Emit, type Input, type Page } from "./step.ts";

type Commit = EffectOf<"Commit">;
type Read = EffectOf<"Read">;

const records = "records";
const meta = "meta";
const lifeKey = "life"; // the number of the latest boot, which alone may write
const barrierKey = "barrier"; // written so that a strict transaction without records still syncs the disk
const settledKey = "settled";

/**
 * The mark that every write and file of the user on a disk is durable. The node stores each of those with a strict commit, which
 * deletes the mark in the same transaction, so no crash leaves a false one. An earlier release's page does not, but it counts a
 * boot, and a mark holds only for the boot that made it.
 */
export interface Settled {
  life: number;
  operations: number;
}

export class Disk {
  /** How many commits have been submitted, and how many strict ones. */
  commits = 0;
  strictCommits = 0;
  private readonly queue: (Commit | Read)[] = []; // the first is in progress
  private readonly aborted = new WeakSet<Commit | Read>();
  private readonly pager = new Pager();
  private ahead?: { request: string; page: Promise<Loaded> }; // no commit has begun since it was read
  private broken = false;
  private closed = false;
  private unsynced = true; // relaxed transactions, also of an earlier boot, may not be safe from power loss yet

  private constructor(
    private readonly database: IDBDatabase,
    private readonly wrapper: Wrapper | undefined,
    /** The number of this boot, from 1. */
    readonly life: number,
    private readonly storedLife: number,
    private readonly emit: Emit,
    private readonly fail: (error: unknown) => void,
  ) {}

  /**
   * Opens a database and counts a boot, which makes the commits of any earlier Disk on it fail. `fail` gets the error of a
   * read, for which node/step has no input.
   */
  static async open(name: string, wrapper: Wrapper | undefined, emit: Emit, fail: (error: unknown) => void): Promise<Disk> {
    const database = await openDatabase(name, [records, meta]);
    if (wrapper) await migrateDeviceKey(database, records, wrapper);
    const transaction = database.transaction(meta, "readwrite");
    const store = transaction.objectStore(meta);
    const previous = Number((await resultOf<unknown>(store.get(lifeKey))) ?? 0);
    store.put(previous + 1, lifeKey);
    try {
      await completionOf(transaction);
      return new Disk(database, wrapper, previous + 1, previous + 1, emit, fail);
    } catch (error) {
      if (isQuotaError(error)) return new Disk(database, wrapper, previous + 1, previous, emit, fail); // a full disk can be read
      database.close();
      throw error;
    }
  }

  /** Queues a commit or a read. Its result comes as an input. */
  submit(effect: Commit | Read): void {
    if (effect.kind === "Commit") this.commits++;
    if (isStrict(effect)) this.strictCommits++;
    if (this.queue.push(effect) === 1) this.work().catch(this.fail);
  }

  get isWritingStrictly(): boolean {
    return this.queue.some(isStrict);
  }

  /** The caller must know that no strict commit has been submitted since the node had nothing unsent. */
  markSettled(operations: number): Promise<void> {
    const transaction = this.database.transaction(meta, "readwrite", { durability: "relaxed" });
    this.abortUnlessOwner(transaction);
    transaction.objectStore(meta).put({ life: this.storedLife, operations } satisfies Settled, settledKey);
    return completionOf(transaction);
  }

  /** Drops what is queued. The transaction in progress may still commit. */
  close(): void {
    this.closed = true;
    this.database.close();
  }

  /** Returns the leading records from `start` on that have a prefix and fit a limit, and whether it left any out. */
  page(prefix: Bytes, start: Bytes, limit: Page): Promise<Loaded> {
    const { ahead } = this;
    this.ahead = undefined;
    const page = ahead?.request === describe(prefix, start, limit) ? ahead.page : this.read(prefix, start, limit);
    return page.then((loaded) => {
      if (loaded.more && !this.closed) this.readAhead(prefix, loaded, limit);
      return loaded;
    });
  }

  /** Reads the page that the process will most likely ask for next, while it works on this one. */
  private readAhead(prefix: Bytes, loaded: Loaded, limit: Page): void {
    const start = keyAfter(loaded);
    this.ahead = { request: describe(prefix, start, limit), page: this.read(prefix, start, limit) };
    this.ahead.page.catch(() => {}); // a failure counts only if the page is asked for
  }

  private async read(prefix: Bytes, start: Bytes, limit: Page): Promise<Loaded> {
    try {
      const page = await this.pager.page(this.database.transaction(records).objectStore(records), prefix, start, limit);
      return this.wrapper ? { ...page, records: await unwrapDeviceKey(page.records, this.wrapper) } : page;
    } catch (cause) {
      throw new Error(`The disk cannot be read: ${String(cause)}`, { cause });
    }
  }

  private async work(): Promise<void> {
    while (this.queue.length > 0 && !this.closed) {
      const effect = this.queue[0];
      if (effect.kind === "Read") {
        const page = await this.page(effect.prefix, effect.start, effect.limit);
        this.emit({ kind: "Loaded", id: effect.id, ...page });
      } else {
        const err = await this.commit(effect);
        const storage = await estimate();
        const result: Input = { kind: "Committed", id: effect.id, strict: effect.strict, err, storage };
        if (err === CommitError.None) this.emit(result);
        else await this.reportFailure(result);
      }
      this.queue.shift();
    }
  }

  /** Aborts every commit that is issued before the process learns of a failure, also by steps that are still to run. */
  private reportFailure(result: Input): Promise<void> {
    return new Promise((resolve) => {
      this.emit(result, () => {
        this.queue.forEach((e) => this.aborted.add(e));
        resolve();
      });
    });
  }

  private async commit(commit: Commit): Promise<number> {
    this.ahead = undefined;
    if (this.broken) return CommitError.DiskFailed;
    if (this.aborted.has(commit)) return CommitError.Aborted;
    const empty = commit.put.length === 0 && commit.delete.length === 0;
    if (empty && !(commit.strict && this.unsynced)) return CommitError.None;
    try {
      const put = this.wrapper ? await wrapDeviceKey(commit.put, this.wrapper) : commit.put;
      const durability = commit.strict ? "strict" : "relaxed";
      const transaction = this.database.transaction([records, meta], "readwrite", { durability });
      this.abortUnlessOwner(transaction);
      if (commit.strict) transaction.objectStore(meta).delete(settledKey);
      if (empty) transaction.objectStore(meta).put(0, barrierKey);
      await Promise.all([completionOf(transaction), write(transaction, { ...commit, put })]);
      this.unsynced = !commit.strict;
      return CommitError.None;
    } catch (error) {
      if (isQuotaError(error)) return CommitError.QuotaExceeded;
      this.broken = true;
      return CommitError.DiskFailed;
    }
  }

  private abortUnlessOwner(transaction: IDBTransaction): void {
    const owner = transaction.objectStore(meta).get(lifeKey);
    owner.onsuccess = () => {
      if ((owner.result ?? 0) !== this.storedLife) transaction.abort(); // another tab has taken over
    };
  }
}

const isStrict = (effect: Commit | Read) => effect.kind === "Commit" && effect.strict;

/** Returns the mark of a disk that no node has open, if it holds. */
export async function readSettled(name: string): Promise<Settled | undefined> {
  const database = await openDatabase(name, [records, meta]);
  try {
    const store = database.transaction(meta).objectStore(meta);
    const [life, settled] = await Promise.all([resultOf<unknown>(store.get(lifeKey)), resultOf(store.get(settledKey) as IDBRequest<Settled | undefined>)]);
    return settled?.life === life ? settled : undefined;
  } finally {
    database.close();
  }
}

/** Returns the bytes of a disk's keys and values. It reads them all. */
export async function measureDisk(name: string): Promise<number> {
  const database = await openDatabase(name, [records, meta]);
  const pager = new Pager();
  try {
    let bytes = 0;
    for (let start = new Uint8Array(); ; ) {
      const page = await pager.page(database.transaction(records).objectStore(records), new Uint8Array(), start, { records: 0, bytes: measuredPageBytes });
      for (const { key, value } of page.records) bytes += key.length + value.length;
      if (!page.more) return bytes;
      start = keyAfter(page);
    }
  } finally {
    database.close();
  }
}

const measuredPageBytes = 4 << 20;

const keyAfter = ({ records }: Loaded): Bytes => concat([records[records.length - 1].key, new Uint8Array(1)]);

/** Returns the records under some prefixes, before a boot. */
export async function readPrefixes(name: string, prefixes: string[]): Promise<DiskRecord[]> {
  const database = await openDatabase(name, [records, meta]);
  try {
    const store = database.transaction(records).objectStore(records);
    const pages = await Promise.all(prefixes.map((prefix) => new Pager().page(store, utf8(prefix), utf8(prefix), { records: 0, bytes: 0 })));
    return pages.flatMap((page) => page.records);
  } finally {
    database.close();
  }
}

const describe = (prefix: Bytes, start: Bytes, limit: Page) => [toHex(prefix), toHex(start), limit.records, limit.bytes].join();

/** Issues the requests of a commit: all of them, or the transaction is aborted. */
async function write(transaction: IDBTransaction, commit: Commit): Promise<void> {
  const store = transaction.objectStore(records);
  try {
    await deleteKeys(store, commit.delete);
    for (const { key, value } of commit.put) store.put(unshared(value), key);
  } catch (error) {
    transaction.abort(); // it throws if the transaction has already been aborted, which is a failure too
    throw error;
  }
}

/** IndexedDB stores the whole buffer of a view. */
const unshared = (bytes: Bytes): Bytes => (bytes.length === bytes.buffer.byteLength ? bytes : bytes.slice());
