// What the user has typed or chosen in a space and not sent yet, and what was last open. Texts are in localStorage, whose writes
// cannot be overtaken by a reload, and files in IndexedDB.

import { fromBase64, toHex } from "./bytes.ts";
import { completionOf, openDatabase, resultOf } from "./idb.ts";

/** A text that nobody has touched for this long is dropped, since what it was meant for may be gone. */
const keepMs = 30 * 24 * 3_600_000;

/** A file of a draft, or of a message that does not have it yet. */
export interface UnsentFile {
  id: string;
  /** The channel or thread, in hexadecimal. */
  place: string;
  file: File;
  message?: Uint8Array;
}

const textPrefix = (space: string) => `lgos-draft ${space} `;
const databaseOf = (space: string) => `lgos-unsent-${toHex(fromBase64(space))}`;
const filesStore = "files";

const keysOf = (space: string) => Object.keys(localStorage).filter((key) => key.startsWith(textPrefix(space)));

/** A stored value is the time of its last change, a space, and the text. */
const timeOf = (stored: string | null) => Number.parseInt(stored ?? "");
const textOf = (stored: string | null) => stored?.slice(stored.indexOf(" ") + 1);

const filesIn = (database: IDBDatabase) => resultOf(database.transaction(filesStore).objectStore(filesStore).getAll() as IDBRequest<UnsentFile[]>);

const isKept = (key: string) => Date.now() - timeOf(localStorage.getItem(key)) < keepMs;

/** Begins the names of the texts that only say what was last open. */
export const openedPrefix = "opened ";

export class Drafts {
  /** Has the texts also while localStorage is full. */
  private readonly texts = new Map<string, string | undefined>();
  private opened?: Promise<IDBDatabase>;

  constructor(private readonly space: string) {
    for (const key of keysOf(space)) {
      if (!isKept(key)) localStorage.removeItem(key);
    }
  }

  text(name: string): string | undefined {
    return this.texts.has(name) ? this.texts.get(name) : textOf(localStorage.getItem(textPrefix(this.space) + name));
  }

  /** Without a text, it deletes the draft. It reports whether the change will survive a reload. */
  setText(name: string, text: string | undefined): boolean {
    const key = textPrefix(this.space) + name;
    try {
      if (text === undefined) localStorage.removeItem(key);
      else localStorage.setItem(key, `${Date.now()} ${text}`);
    } catch {
      this.texts.set(name, text);
      return false;
    }
    this.texts.delete(name);
    return true;
  }

  /** Oldest first, since ids begin with a time. */
  async files(): Promise<UnsentFile[]> {
    return filesIn(await this.database);
  }

  async changeFiles(put: UnsentFile[], removed: UnsentFile[]): Promise<void> {
    const transaction = (await this.database).transaction(filesStore, "readwrite");
    for (const unsent of put) transaction.objectStore(filesStore).put(unsent, unsent.id);
    for (const { id } of removed) transaction.objectStore(filesStore).delete(id);
    transaction.commit();
    await completionOf(transaction);
  }

  private get database(): Promise<IDBDatabase> {
    return (this.opened ??= openDatabase(databaseOf(this.space), [filesStore]));
  }
}

/** A text that the user has not sent, or the name of such a file. */
export interface StoredDraft {
  name: string;
  text: string;
  isFile: boolean;
}

/** Returns the drafts of a closed space. */
export async function readDrafts(space: string): Promise<StoredDraft[]> {
  const texts = keysOf(space)
    .filter(isKept)
    .map((key) => ({ name: key.slice(textPrefix(space).length), text: textOf(localStorage.getItem(key)) ?? "", isFile: false }))
    .filter(({ name }) => !name.startsWith(openedPrefix));
  const database = await openDatabase(databaseOf(space), [filesStore]);
  try {
    const files = await filesIn(database);
    return [...texts, ...files.map(({ id, file }) => ({ name: id, text: file.name, isFile: true }))];
  } finally {
    database.close();
  }
}

export function deleteDrafts(space: string): void {
  for (const key of keysOf(space)) localStorage.removeItem(key);
  indexedDB.deleteDatabase(databaseOf(space));
}
