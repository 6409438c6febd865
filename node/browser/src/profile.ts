// What a browser profile keeps beside the node's disk: its keys, its admission to a space, and its settings.

import { type Bytes, randomBytes } from "./bytes.ts";
import { completionOf, openDatabase, resultOf } from "./idb.ts";

/** setup.Admission, as the server sent it. Bytes are in base64. */
export interface Admission {
  name: string;
  space: string;
  genesis: string;
  beacons: number[];
  address: number;
  certificate: string;
  issuer: string;
  ice_servers: string[] | null;
}

/** The seeds of two Ed25519 keys: the user's, and the one that signs session descriptions. */
export interface Seeds {
  identity: Bytes;
  address: Bytes;
}

interface Entries {
  seeds: Seeds;
  admission: Admission;
  recording: boolean;
}

const store = "entries";

export class Profile {
  private constructor(private readonly database: IDBDatabase) {}

  static async open(): Promise<Profile> {
    return new Profile(await openDatabase("lgos-profile", [store]));
  }

  get<Name extends keyof Entries>(name: Name): Promise<Entries[Name] | undefined> {
    return resultOf(this.database.transaction(store).objectStore(store).get(name) as IDBRequest<Entries[Name] | undefined>);
  }

  set<Name extends keyof Entries>(name: Name, value: Entries[Name]): Promise<void> {
    const transaction = this.write();
    transaction.objectStore(store).put(value, name);
    return completionOf(transaction);
  }

  /** Returns the seeds. It creates them in the transaction that finds none, so two tabs get the same. */
  async seeds(): Promise<Seeds> {
    const transaction = this.write();
    let seeds = await resultOf(transaction.objectStore(store).get("seeds") as IDBRequest<Seeds | undefined>);
    if (!seeds) {
      seeds = { identity: randomBytes(32), address: randomBytes(32) };
      transaction.objectStore(store).put(seeds, "seeds");
    }
    await completionOf(transaction);
    return seeds;
  }

  private write(): IDBTransaction {
    return this.database.transaction(store, "readwrite", { durability: "strict" });
  }
}
