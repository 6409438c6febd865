// What a browser profile keeps beside the nodes' disks: its keys, its spaces, and its settings.

import { type Bytes, concat, randomBytes, toBase64 } from "./bytes.ts";
import { completionOf, openDatabase, resultOf } from "./idb.ts";
import { newWrappingKey, Wrapper } from "./keys.ts";
import { type Admission, type Ending, firstService, pageServer, type Server } from "./protocol.ts";

/** The seeds of two Ed25519 keys: the user's, and the one that signs session descriptions. */
export interface Seeds {
  identity: Bytes;
  address: Bytes;
}

export interface StoredSpace {
  admission: Admission;
  /** Where this profile reaches them, which need not be where the admission says. */
  servers: Server[];
  /** Wrapped. It comes from a recovery file, and takes the place of the profile's own identity in this space. */
  identity?: Bytes;
  /** Whether a recovery file has this space. */
  recoverable?: boolean;
  /** The key, in base64, of the user whose link for a device this profile has opened. */
  linksTo?: string;
  /** Whether the key is only a device of its user there. If it is absent, `linksTo` says so. */
  isDevice?: boolean;
  /** What the user calls their linked devices, by key in base64. */
  deviceNames?: Record<string, string>;
  /** Why its servers refused the user when they last answered. */
  ending?: Ending;
  /** Wrapped; see notes.ts. */
  notes?: Bytes;
}

interface Entries {
  wrappingKey: CryptoKey;
  /** Both seeds, wrapped. */
  keys: Bytes;
  spaces: StoredSpace[];
  /** The id of the space that a new tab opens. */
  current: string;
  /** The offline key of the page's releases, as this profile first saw it. */
  releaseRoot: string;
  recording: boolean;
  /** Whether the nodes stay out of the mesh even on a fast link. */
  leaf: boolean;
}

/** The entries that are read and written as they are. */
type Setting = "current" | "releaseRoot" | "recording" | "leaf";

/** What version 1 had in place of the first four. */
interface FirstEntries {
  seeds: Seeds;
  admission: Admission;
}

const name = "lgos-profile";
const version = 2;
const store = "entries";
const seedBytes = 32;

export class Profile {
  private constructor(
    private readonly entries: EntryStore,
    readonly wrapper: Wrapper,
  ) {}

  /** Opens the profile. It creates the keys under a lock, so two tabs get the same. */
  static async open(): Promise<Profile> {
    const entries = new EntryStore(await openDatabase(name, [store], version));
    const key = (await entries.get("wrappingKey")) ?? (await exclusively(() => initialize(entries)));
    return new Profile(entries, new Wrapper(key));
  }

  get<Name extends Setting>(name: Name): Promise<Entries[Name] | undefined> {
    return this.entries.get(name);
  }

  set<Name extends Setting>(name: Name, value: Entries[Name]): Promise<void> {
    return this.entries.put({ [name]: value });
  }

  /** Returns the seeds that the profile uses in a space, or in a new one. */
  async seeds(space?: StoredSpace): Promise<Seeds> {
    try {
      const both = await this.wrapper.unwrap((await this.entries.get("keys")) ?? new Uint8Array());
      const identity = space?.identity ? await this.wrapper.unwrap(space.identity) : both.slice(0, seedBytes);
      return { identity, address: both.slice(seedBytes) };
    } catch (cause) {
      throw new Error("This browser's keys are damaged. Clear the site's data, and restore them from a recovery file.", { cause });
    }
  }

  async spaces(): Promise<StoredSpace[]> {
    return (await this.entries.get("spaces")) ?? [];
  }

  async space(id: string | undefined): Promise<StoredSpace | undefined> {
    return (await this.spaces()).find(({ admission }) => admission.space === id);
  }

  /** Adds, changes or, if `change` returns nothing, removes a space. */
  updateSpace(id: string, change: (stored?: StoredSpace) => StoredSpace | undefined): Promise<void> {
    return exclusively(async () => {
      const spaces = await this.spaces();
      const index = spaces.findIndex(({ admission }) => admission.space === id);
      const changed = change(spaces[index]);
      spaces.splice(index < 0 ? spaces.length : index, 1, ...(changed ? [changed] : []));
      await this.entries.put({ spaces });
    });
  }

  /** Returns the spaces in which the profile has the same identity as in a space, or in a new one. */
  async spacesWithKeyOf(space?: StoredSpace): Promise<StoredSpace[]> {
    const identityIn = async (stored?: StoredSpace) => toBase64((await this.seeds(stored)).identity);
    const wanted = await identityIn(space);
    const spaces = await this.spaces();
    const identities = await Promise.all(spaces.map(identityIn));
    return spaces.filter((_, i) => identities[i] === wanted);
  }

  /** Removes spaces and, in the same transaction, replaces each key that only they have used. */
  removeSpaces(ids: string[]): Promise<void> {
    const stays = ({ admission }: StoredSpace) => !ids.includes(admission.space);
    return exclusively(async () => {
      const spaces = (await this.spaces()).filter(stays);
      if (spaces.length === 0) {
        const keys = await this.wrapper.wrap(randomBytes(2 * seedBytes));
        return this.entries.put({ spaces, keys }, ["current", "recording"]);
      }
      const withOwnKey = await this.spacesWithKeyOf();
      const losesLastSpace = withOwnKey.length > 0 && !withOwnKey.some(stays);
      if (!losesLastSpace) return this.entries.put({ spaces });
      const { address } = await this.seeds(); // the admissions of the other spaces certify it
      const keys = await this.wrapper.wrap(concat([randomBytes(seedBytes), address]));
      return this.entries.put({ spaces, keys });
    });
  }
}

/** A transaction cannot wait for Web Crypto, so changes that need it take a lock. */
const exclusively = <T>(action: () => Promise<T>): Promise<T> => navigator.locks.request(name, action);

/** Creates the keys, or takes over those of version 1 with its space. */
async function initialize(entries: EntryStore): Promise<CryptoKey> {
  const created = await entries.get("wrappingKey"); // by another tab
  if (created) return created;
  const wrappingKey = await newWrappingKey();
  const seeds = (await entries.get("seeds")) ?? { identity: randomBytes(seedBytes), address: randomBytes(seedBytes) };
  const keys = await new Wrapper(wrappingKey).wrap(concat([seeds.identity, seeds.address]));
  const admission = await entries.get("admission");
  const joined = admission && { spaces: [{ admission, servers: [{ service: firstService, url: pageServer() }] }], current: admission.space };
  await entries.put({ wrappingKey, keys, ...joined }, ["seeds", "admission"]);
  return wrappingKey;
}

class EntryStore {
  constructor(private readonly database: IDBDatabase) {}

  get<Name extends keyof (Entries & FirstEntries)>(name: Name): Promise<(Entries & FirstEntries)[Name] | undefined> {
    return resultOf(this.database.transaction(store).objectStore(store).get(name) as IDBRequest<(Entries & FirstEntries)[Name] | undefined>);
  }

  put(entries: Partial<Entries>, deleted: (keyof (Entries & FirstEntries))[] = []): Promise<void> {
    const transaction = this.database.transaction(store, "readwrite", { durability: "strict" });
    for (const [name, value] of Object.entries(entries)) transaction.objectStore(store).put(value, name);
    for (const name of deleted) transaction.objectStore(store).delete(name);
    return completionOf(transaction);
  }
}
