// The interface between the page and the node that runs in its tab. The page keeps no data of its own but drafts, and notes on
// closed spaces.

import type { Account } from "./account.ts";
import type { Admitter } from "./admitter.ts";
import type { Drafts } from "./drafts.ts";
import type { Ending } from "./protocol.ts";
import type { Releases } from "./releases.ts";
import type { Servers } from "./servers.ts";
import type { Upgrader } from "./upgrader.ts";

/** A CBOR value. Ids of elements and keys of users are bytes. Integers beyond 2^53 are bigints. */
export type Value = null | boolean | number | bigint | string | Uint8Array | Value[] | Fields;
export interface Fields {
  [name: string]: Value | undefined;
}

/**
 * A request that the node denied. `code` is stable, and the message is for people. The code "interrupted" is the driver's:
 * the node stopped first, and a write may still take effect.
 */
export class Denial extends Error {
  constructor(
    readonly code: string,
    why: string,
  ) {
    super(why);
  }
}

/** A write that is signed and on this tab's disk. */
export interface Accepted {
  body: Fields;
  /** Resolves when the beacons have stored it too. */
  durable: Promise<void>;
  /**
   * Only for a request with `final: true`. It resolves when a checkpoint covers the write, or rejects with the code "invalidated"
   * if that has no effect. In a space without checkpoints it does neither.
   */
  final?: Promise<void>;
}

/**
 * How the checkpoints stand with the profile's writes. `final`: they cover all, or the space has none. `stalled`: the beacons have
 * made none for long. `conflict`: they have certified two histories.
 */
export type Finality = "final" | "pending" | "stalled" | "conflict";

export interface Status {
  /** `elsewhere`: another tab owns the store. `outdated`: no release may run. For that and for `failed`, `problem` says why. */
  phase: "starting" | "running" | "elsewhere" | "outdated" | "failed";
  problem?: string;
  /** Whether a connection is open to some signaling service, to some beacon, and to enough beacons for a durable write. */
  signaling: boolean;
  beacon: boolean;
  quorum: boolean;
  /** The other nodes, beacons included, to which a connection is open. */
  peers: number;
  /** Writes that are accepted and not known to be durable, those of earlier boots included. */
  pending: number;
  finality: Finality;
  recording: boolean;
  /** Whether the setting keeps this boot's node out of the mesh. Without it, a node still leaves while its link is too slow. */
  forcedLeaf: boolean;
  /** Why the servers refuse the user, which the node may not know yet. */
  ending?: Ending;
  /** If the page has signed releases: the hashes of the one that runs and of the next boot's, and why a download was refused. */
  release?: { running: string; next: string; problem: string };
}

/** Requests go to the tab's one space, as its signed-in user. They wait until the node runs, and reject with a Denial. */
export interface Client {
  /** The user's identity key. */
  readonly identity: Uint8Array;
  /** In base64. */
  readonly spaceID: string;
  /** Its founder can change it. */
  readonly spaceName: string;
  /** Whether the server lets in nobody but the founder and their devices. */
  readonly isPersonal: boolean;
  /** The bytes that a user may write in each epoch, or 0 for any number. */
  readonly quota: number;
  readonly account: Account;
  readonly admitter: Admitter;
  readonly releases: Releases;
  readonly servers: Servers;
  readonly drafts: Drafts;
  readonly upgrader: Upgrader;
  /** Resolves with the first reply whose `state` is not "running". */
  read(request: string, fields?: Fields): Promise<Fields>;
  write(request: string, fields: Fields): Promise<Accepted>;
  /** Shows a view now and after every change, until the returned function is called. `show` must not modify it. */
  subscribe(view: string, fields: Fields, show: (body: Fields) => void, denied?: (denial: Denial) => void): () => void;
  /** Calls `show` with each reply to a request, until that returns false. It rejects if the node stops first. */
  follow(request: string, fields: Fields, show: (body: Fields) => boolean): Promise<void>;
  /** Calls `show` now and after every change. */
  watchStatus(show: (status: Status) => void): () => void;
  /** Reports whether all the user's writes and files are durable, once the disk says so too. */
  settle(): Promise<boolean>;
  /** Returns, in base64, the ids of the running node's operations that are no parent of another, unless its release cannot say. */
  heads(): Promise<string[] | undefined>;
  /** Makes the tab that owns the store give it up. */
  takeOver(): void;
  /** Applies from the next boot. A leaf polls for news, and relays nothing. */
  setForcedLeaf(on: boolean): Promise<void>;
  /** Whether the next boot's node will be a leaf throughout. */
  willForceLeaf(): Promise<boolean>;
  /** Applies from the next boot. A recording holds keys and plaintext. */
  setRecording(on: boolean): Promise<void>;
  /** Whether the next boot will be recorded. */
  willRecord(): Promise<boolean>;
  /** Also stops a recording that is in progress. */
  deleteRecordings(): Promise<void>;
  /** The recorded lives of this profile, oldest first, each a file for `lgos-sim replay`. */
  recordings(): Promise<File[]>;
}
