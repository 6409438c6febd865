// What a node that runs under the adapter sees. Its module exports `start`, which is called at each boot, in a fresh global scope
// whose Date, performance, timers, Math.random and crypto are virtual.

/** `Own` describes the further requests that a scenario's steps make. */
export type Start<Own = never> = (host: Host) => Handler<Own>;

/** A handler answers a client. If its promise never settles, the client gets no reply. An exception ends the run. */
export type Handler<Own = never> = (request: Request | Own) => Reply | Promise<Reply>;

export type Request =
  | { do: "read"; type: "register" | "set" | "counter" | "text"; key: string }
  | { do: "write"; type: "register"; key: string; value: number }
  | { do: "add" | "remove"; type: "set"; key: string; value: number }
  | { do: "increment"; type: "counter"; key: string; value: number }
  | { do: "insert"; type: "text"; key: string; value: string; at: number };

export type Reply =
  | { status: "accepted" | "durable"; value?: unknown }
  | { status: "shown"; value: unknown }
  | { status: "denied"; why: string };

export interface Host {
  readonly id: number;
  /** How many times the host has booted, from 1. */
  readonly life: number;
  /** Its neighbours. The relation is symmetric. */
  readonly peers: readonly number[];
  /** All hosts of the run, by group. */
  readonly groups: Readonly<Record<string, readonly number[]>>;
  readonly network: Network;
  readonly storage: Storage;
  /** Fails the run at this step. `invariant` is a fixed name, such as one-leader, and `why` has the details. */
  violated(invariant: string, why?: string): void;
}

export interface Network {
  /** Called for each socket that opens, whichever end dialed it. */
  onsocket?: (socket: Socket) => void;
  /** Dials a host. The promise is rejected if that fails. */
  dial(peer: number): Promise<Socket>;
  /**
   * Keeps a socket open to each of these hosts, which must do the same. The lower id dials, and again a second after a failure. A
   * restarted host dials them all. A socket that the peer dials replaces the one that this call dialed.
   */
  keepConnected(peers: readonly number[]): void;
}

export interface Socket {
  readonly peer: number;
  onmessage?: (data: Uint8Array) => void;
  /** Called unless this end called `close`. */
  onclose?: (reason: string) => void;
  /** Sends a message, a string as UTF-8. It arrives in order unless it is unreliable. A closed socket drops it. */
  send(data: string | Uint8Array, options?: { unreliable?: boolean }): void;
  close(): void;
}

export interface Storage {
  /** What the disk held at boot, sorted by key. */
  readonly atBoot: ReadonlyMap<string, Uint8Array>;
  /**
   * Writes one transaction. Once the promise is fulfilled, it survives a crash, and with `strict` also a power loss. The promise is
   * rejected if the disk is full or broken.
   */
  commit(transaction: Transaction): Promise<void>;
}

export interface Transaction {
  put?: Record<string, string | Uint8Array>;
  delete?: string[];
  strict?: boolean;
}
