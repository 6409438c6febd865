// Recordings of a profile's boots. Each is appended in chunks, so that a killed tab leaves a prefix, which replays.

import { type Bytes, concat } from "./bytes.ts";
import { completionOf, openDatabase, resultOf } from "./idb.ts";

const lives = "lives"; // the time of each boot, by its number
const chunks = "chunks"; // by [life, index]
const maxLives = 32; // a further recording deletes the oldest
const flushDelay = 200; // in milliseconds; a killed tab loses the steps of about that long
const extension = ".lgoslife"; // recording.Extension

const open = () => openDatabase("lgos-recordings", [lives, chunks]);
const chunksOf = (first: number, last: number) => IDBKeyRange.bound([first], [last, Infinity]);

export class Recorder {
  private next = 0;
  private readonly unwritten: Bytes[] = [];
  private timer?: number;
  private writing = false;
  private ended = false;
  private stopped = false;

  private constructor(
    private readonly database: IDBDatabase,
    private readonly life: number,
    private readonly onStop: (error?: unknown) => void,
  ) {}

  /** Begins a recording. `onStop` is called if it fails or is deleted. */
  static async begin(onStop: (error?: unknown) => void): Promise<Recorder> {
    const database = await open();
    const transaction = database.transaction([lives, chunks], "readwrite");
    const life = Number((await resultOf(transaction.objectStore(lives).getAllKeys())).at(-1) ?? 0) + 1;
    transaction.objectStore(lives).put(Date.now(), life);
    if (life > maxLives) {
      transaction.objectStore(lives).delete(IDBKeyRange.upperBound(life - maxLives));
      transaction.objectStore(chunks).delete(chunksOf(0, life - maxLives));
    }
    await completionOf(transaction);
    return new Recorder(database, life, onStop);
  }

  /** Takes new bytes. With a `problem` they are the last. */
  add(bytes: Bytes, problem?: string): void {
    if (this.ended || this.stopped) return;
    this.unwritten.push(bytes);
    if (problem === undefined) return this.schedule();
    this.end(new Uint8Array());
    this.stop(new Error(problem));
  }

  /** Stores the last bytes. */
  end(rest: Bytes): void {
    if (this.ended) return;
    this.ended = true;
    clearTimeout(this.timer);
    this.unwritten.push(rest);
    void this.append(concat(this.unwritten.splice(0)));
    this.database.close();
  }

  private schedule(): void {
    this.timer ??= setTimeout(() => this.flush(), flushDelay);
  }

  private flush(): void {
    this.timer = undefined;
    if (this.writing) return this.schedule();
    void this.append(concat(this.unwritten.splice(0)));
  }

  private async append(chunk: Bytes): Promise<void> {
    if (this.stopped || chunk.length === 0) return;
    this.writing = true;
    try {
      const transaction = this.database.transaction(chunks, "readwrite", { durability: "relaxed" });
      const store = transaction.objectStore(chunks);
      // Before the first await: while a dialog is open, Firefox completes transactions but resumes no function.
      const completed = completionOf(transaction);
      completed.catch(() => {}); // it is awaited below, unless a request fails first
      const key = [this.life, this.next++];
      store.put(chunk, key);
      if (this.ended) {
        transaction.commit(); // a tab that is closing gets no further event
      } else if (!(await resultOf(store.getKey([this.life, 0])))) {
        store.delete(key); // the recording has been deleted, perhaps in another tab
        this.stop();
      }
      await completed;
    } catch (error) {
      this.stop(error);
    }
    this.writing = false;
  }

  private stop(error?: unknown): void {
    if (!this.stopped) this.onStop(error);
    this.stopped = true;
  }
}

/** Returns the recordings, oldest first. One that lacks a chunk ends before it. */
export async function listRecordings(): Promise<File[]> {
  const database = await open();
  try {
    const transaction = database.transaction([lives, chunks]);
    const files: File[] = [];
    for (const life of (await resultOf(transaction.objectStore(lives).getAllKeys())) as number[]) {
      const [bootedAt, keys, all] = await Promise.all([
        resultOf(transaction.objectStore(lives).get(life) as IDBRequest<number>),
        resultOf(transaction.objectStore(chunks).getAllKeys(chunksOf(life, life))) as Promise<number[][]>,
        resultOf(transaction.objectStore(chunks).getAll(chunksOf(life, life)) as IDBRequest<Bytes[]>),
      ]);
      const prefix = all.filter((_, i) => keys[i][1] === i);
      const time = new Date(bootedAt).toISOString().replace(/[-:]|\.\d+/g, "");
      if (prefix.length > 0) files.push(new File(prefix, `tab-${time}-${life}${extension}`, { lastModified: bootedAt }));
    }
    return files;
  } finally {
    database.close();
  }
}

/** Deletes all recordings. One that is in progress stops. */
export async function deleteRecordings(): Promise<void> {
  const database = await open();
  const transaction = database.transaction(chunks, "readwrite");
  transaction.objectStore(chunks).clear();
  database.close();
  await completionOf(transaction);
}
