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

  constructor(
    private readonly host: number,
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
    for (const peer of peers.filter((peer) => peer > this.host)) {
      this.#dial(peer, { ended: () => this.timers.set(redialDelay, () => this.keepConnected([peer])) });
    }
  }

  #dial(peer: number, dial: Dial): void {
    const conn = this.step.nextConn;
    this.step.nextConn++;
    this.#dials.set(conn, dial);
    this.step.emit({ type: "dial", conn, peer });
  }

  opened(conn: number, peer: number): void {
    const socket: Socket = {
      peer,
      send: (data, options) => {
        if (this.#open.has(conn)) this.step.emit({ type: "send", conn, data: toBase64(data), unreliable: options?.unreliable });
      },
      close: () => {
        if (!this.#open.delete(conn)) return;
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
  }
}
