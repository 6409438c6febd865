// The calls from the page to the node's worker. The worker carries them out one at a time, and answers each, in order.

import type { Bytes } from "../bytes.ts";
import type { Application, FounderRequest, Member } from "../protocol.ts";
import type { Update } from "../releases.ts";
import type { DiskRecord, Effect, Input, Page } from "../step.ts";

export interface Calls {
  /** Ed25519, which not every browser has in Web Crypto. ../../internal/bridge/keys.go has this and the next five. */
  publicKey: (seed: Bytes) => Promise<Bytes>;
  member: (identitySeed: Bytes, space: Bytes, addressKey: Bytes) => Promise<Member>;
  application: (invitationSeed: Bytes, space: Bytes, identity: Bytes) => Promise<Application>;
  checkApplication: (application: Application, space: Bytes) => Promise<boolean>;
  genesis: (ownerSeed: Bytes, offer: object) => Promise<Bytes>;
  asFounder: (identitySeed: Bytes, request: FounderRequest) => Promise<object>;
  /** Reports whether some setup.Change is news to a user; see ../../internal/bridge/news.go. */
  hasNews: (identitySeed: Bytes, changes: object[]) => Promise<boolean>;
  /** Has the launcher choose the release that `open` starts. It returns its hash, or nothing for the bundled one. */
  choose: (update: Update, records: DiskRecord[]) => Promise<string | undefined>;
  /** Creates a node from a setup.Setup in JSON, in place of the previous one. */
  open: (setup: string, record: boolean) => Promise<Opened>;
  /** `accepted` is the number of connections that the driver has numbered since the last step. */
  step: (input: Input, accepted: number) => Promise<Stepped>;
  /** Answers the nonce of a signaling service. */
  proof: (nonce: Bytes) => Promise<Bytes>;
  /** Returns the ids of the node's operations that are no parent of another, or nothing if its release cannot say. */
  heads: () => Promise<Bytes[] | undefined>;
  /** Frees the node. */
  close: () => Promise<void>;
}

export interface Opened {
  firstPage: Page;
  nextConn: number;
  /** What a recording begins and ends with. */
  header: Bytes;
  endMark: Bytes;
}

export interface Stepped {
  effects: Effect[];
  /** Why the node takes no further input. */
  crash?: string;
  /** The number that the next connection gets. */
  nextConn: number;
  /** What this step adds to the recording. */
  recorded: Bytes;
  /** Why the recording has stopped. */
  recordingProblem?: string;
}

export interface Call<Name extends keyof Calls = keyof Calls> {
  name: Name;
  args: Parameters<Calls[Name]>;
}

export type Answer = { result: unknown } | { error: string };
