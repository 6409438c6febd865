// The lines of protocol 1, which docs/reference/external.md defines.
import type { Reply, Request } from "./api.ts";

export const protocol = 1;

export interface Hello {
  protocol: number;
  groups: Record<string, number[]>;
}

export interface Boot {
  type: "boot";
  life: number;
  entropy: string;
  peers: number[];
  disk: Record<string, string>;
}

export type Input = { step: number; host: number; mono: number; wall: number; next_conn: number } & (
  | Boot
  | { type: "conn_up"; conn: number; peer: number; dialed: boolean }
  | { type: "conn_down"; conn: number; reason: string }
  | { type: "packet"; conn: number; data: string }
  | { type: "drained"; conn: number }
  | { type: "timer"; id: number }
  | { type: "committed"; id: number; error?: string }
  | { type: "request"; id: number; body: Request }
);

export type Effect =
  | { type: "dial"; conn: number; peer: number }
  | { type: "close"; conn: number }
  | { type: "send"; conn: number; data: string; unreliable?: boolean }
  | { type: "set_timer"; id: number; after: number }
  | { type: "cancel_timer"; id: number }
  | { type: "commit"; id: number; strict?: boolean; put: Record<string, string>; delete?: string[] }
  | { type: "violation"; invariant: string; why?: string }
  | ({ type: "reply"; id: number } & Reply);

/** The step that a node is in: its clocks, and the effects so far. */
export class Step {
  number = 0;
  mono = 0;
  wall = 0;
  nextConn = 1;
  #effects?: Effect[];

  begin(input: Input): void {
    this.number = input.step;
    this.mono = input.mono;
    this.wall = input.wall;
    this.nextConn = input.next_conn;
    this.#effects = [];
  }

  emit(effect: Effect): void {
    if (!this.#effects) throw new Error("a node acted outside its step, so it has waited for something real, such as a file or a thread");
    this.#effects.push(effect);
  }

  end(): Effect[] {
    const effects = this.#effects ?? [];
    this.#effects = undefined;
    return effects;
  }
}

export function toBase64(data: string | Uint8Array): string {
  const bytes = typeof data === "string" ? Buffer.from(data) : Buffer.from(data.buffer, data.byteOffset, data.byteLength);
  return bytes.toString("base64");
}
