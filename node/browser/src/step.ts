// The vocabulary of node/step, which documents it. Keys of the disk are bytes, and durations are in milliseconds.

import type { Bytes } from "./bytes.ts";

export const Channel = { Reliable: 0, Unreliable: 1 } as const;
export const DownReason = { Closed: 1, Refused: 2, TimedOut: 3, Reset: 4, Overflow: 5, AtLimit: 6 } as const;
export const SDPType = { Offer: 0, Answer: 1, Rollback: 2 } as const;
export const CommitError = { None: 0, QuotaExceeded: 1, Aborted: 2, DiskFailed: 3 } as const;
export const ReplyStatus = { Accepted: 1, Durable: 2, Shown: 3, Denied: 4, Final: 5, Invalidated: 6 } as const;

export const sendCredit = 64 << 10;
export const sendLimit = 1 << 20;

export interface DiskRecord {
  key: Bytes;
  value: Bytes;
}

export interface Estimate {
  quota: number;
  usage: number;
}

/** A field that is zero is no limit. */
export interface Page {
  records: number;
  bytes: number;
}

export type Input =
  | { kind: "Boot"; life: number; entropy: Bytes; disk: DiskRecord[]; more: boolean; storage: Estimate }
  | { kind: "ConnUp"; conn: number; peer: number; dialed: boolean }
  | { kind: "ConnDown"; conn: number; reason: number }
  | { kind: "Described"; type: number; peer: number; session: number; sdp: string }
  | { kind: "Packet"; conn: number; channel: number; bytes: Bytes }
  | { kind: "Drained"; conn: number }
  | { kind: "Timer"; id: bigint }
  | { kind: "Request"; id: bigint; body: Bytes }
  | { kind: "Committed"; id: bigint; strict: boolean; err: number; storage: Estimate }
  | { kind: "Loaded"; id: bigint; records: DiskRecord[]; more: boolean }
  | { kind: "JobDone"; id: bigint; out: Uint8Array; work: bigint; err: string };

/** Notes are left out: they are for checkers, and a replay of a recording shows them. */
export type Effect =
  | { kind: "Dial"; conn: number; peer: number; negotiate: boolean }
  | { kind: "Describe"; type: number; peer: number; session: number; sdp: string }
  | { kind: "Close"; conn: number }
  | { kind: "Send"; conn: number; channel: number; bytes: Bytes }
  | { kind: "SetTimer"; id: bigint; after: number }
  | { kind: "Commit"; id: bigint; strict: boolean; put: DiskRecord[]; delete: Bytes[] }
  | { kind: "Read"; id: bigint; prefix: Bytes; start: Bytes; limit: Page }
  // Nodes up to v0.7 lack the last three fields. `operandhash` is zero without an operand, and `operand` is empty if it is the last one again.
  | { kind: "Run"; id: bigint; kernel: string; input: Bytes; model: Bytes; large?: boolean; operand?: Bytes; operandhash?: Bytes }
  | { kind: "Reply"; request: bigint; status: number; body: Bytes }
  /** The launcher's state, in place of its notes: the hashes of the release that runs and of the next boot's, or "". */
  | { kind: "Update"; running: string; next: string; problem: string };

export type EffectOf<Kind extends Effect["kind"]> = Extract<Effect, { kind: Kind }>;

/** Takes an input for the process. `taken` is called once the effects of all earlier steps have been carried out. */
export type Emit = (input: Input, taken?: () => void) => void;

/** One boot of a state machine: the node, or a test's stand-in for it. */
export interface Process {
  /** The limit on the disk in Boot. */
  readonly firstPage: Page;
  /** Rejects if the process has crashed. The next step waits for this one. */
  step(input: Input): Promise<Effect[]>;
  /** Numbers an accepted connection, from the counter that also numbers the process's dials. Not during a step. */
  accept(): number;
}
