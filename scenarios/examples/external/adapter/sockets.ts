import type { Network, Socket } from "./api.ts";
import { type Step, toBase64 } from "./protocol.ts";
import type { Timers } from "./timers.ts";

const redialDelay = 1000;

/** What is to happen to a connection that this host dialed. */
interface Dial {
  opened?: (socket: Socket) => void;
  ended: (reason: string) => void;
}

/** The connections of one boot. */
export class Sockets implements Network {
  onsocket?: (socket: Socket) => void;
  readonly #open = new Map<number, Socket>();
  readonly #dials = new Map<number, Dial>();
  /** The peers that keepConnected dials, each with the connection that it has dialed, while that lasts. */
  readonly #kept = new Map<number, number | undefined>();

  constructor(
    private readonly host: number,
    private readonly restarted: boolean,
    private readonly step: Step,
    private readonly timers: Timers,
    private readonly decode: (data: string) => Uint8Array,
  ) {}

  dial(peer: number): Promise<Socket> {
    return new Promise((opened, reject) => {
      this.#dial(peer, { opened, ended: (reason) => reject(new Error(`dialing host ${peer}: ${reason}`)) });
    });
  }

  keepConnected(peers: readonly number[]): void {
    for (const peer of peers) {
      // A peer notices a crash only by a timeout, so a restarted host cannot wait to be dialed.
      const dials = peer > this.host || (peer < this.host && this.restarted);
      if (!dials || this.#kept.has(peer)) continue;
      this.#kept.set(peer, undefined);
      this.#connect(peer);
    }
  }

  /** Dials a kept peer, unless there is a connection. */
  #connect(peer: number): void {
    if (!this.#kept.has(peer) || this.#kept.get(peer) !== undefined || this.#hasAccepted(peer)) return;
    let reached = false;
    const ended = () => {
      if (peer < this.host && (reached || this.#hasAccepted(peer))) {
        this.#kept.delete(peer); // it has met this boot, and does the dialing from now on
        return;
      }
      this.#kept.set(peer, undefined);
      this.timers.set(redialDelay, () => this.#connect(peer));
    };
    this.#kept.set(peer, this.#dial(peer, { opened: () => (reached = true), ended }));
  }

  #hasAccepted(peer: number): boolean {
    return [...this.#open].some(([conn, socket]) => socket.peer === peer && !this.#dials.has(conn));
  }

  #replace(conn: number): void {
    this.step.emit({ type: "close", conn });
    this.ended(conn, "replaced");
  }

  #dial(peer: number, dial: Dial): number {
    const conn = this.step.nextConn;
    this.step.nextConn++;
    this.#dials.set(conn, dial);
    this.step.emit({ type: "dial", conn, peer });
    return conn;
  }

  opened(conn: number, peer: number): void {
    // Two sockets would carry everything twice. If two dials cross, both may be closed, and the lower id dials again at once.
    const own = this.#kept.get(peer);
    if (conn === own && this.#hasAccepted(peer)) return this.#replace(conn);
    if (own !== undefined && this.#open.has(own) && !this.#dials.has(conn)) this.#replace(own);

    const socket: Socket = {
      peer,
      send: (data, options) => {
        if (this.#open.has(conn)) this.step.emit({ type: "send", conn, data: toBase64(data), unreliable: options?.unreliable });
      },
      close: () => {
        if (!this.#open.has(conn)) return;
        socket.onclose = undefined;
        this.step.emit({ type: "close", conn });
        this.ended(conn, "closed");
      },
    };
    this.#open.set(conn, socket);
    this.onsocket?.(socket);
    this.#dials.get(conn)?.opened?.(socket);
  }

  received(conn: number, data: string): void {
    this.#open.get(conn)?.onmessage?.(this.decode(data));
  }

  ended(conn: number, reason: string): void {
    const socket = this.#open.get(conn);
    const dial = this.#dials.get(conn);
    this.#open.delete(conn);
    this.#dials.delete(conn);
    socket?.onclose?.(reason);
    dial?.ended(reason);
    if (socket && !dial && socket.peer > this.host) this.#connect(socket.peer);
  }
}
