// What the driver's two kinds of connection have in common: the states and the flow control of node/step.

import type { Bytes } from "./bytes.ts";
import { Channel, DownReason, sendCredit, sendLimit } from "./step.ts";

/** How long a connection may take to open, in milliseconds. */
const openTimeout = 15_000;

/** Nothing follows `down`, or a call of Connection.close. */
export interface Listener {
  up(): void;
  packet(channel: number, bytes: Bytes): void;
  drained(): void;
  down(reason: number): void;
}

export abstract class Connection {
  protected state: "opening" | "open" | "ended" = "opening";
  private readonly deadline = setTimeout(() => this.end(DownReason.TimedOut), openTimeout);
  private readonly unsent: Bytes[] = []; // reliable messages from before the connection opened
  private unsentBytes = 0;
  private uncredited = 0; // bytes that the transport has taken, and that no Drained has covered

  constructor(private readonly listener: Listener) {}

  /** Hands a message to the transport, and returns false if that cannot carry it. */
  protected abstract transmit(channel: number, bytes: Bytes): boolean;
  /** The bytes in the transport's buffers. */
  protected abstract buffered(): number;
  /** Arranges for a call of `credit` once that many bytes, or all that are buffered, have left. */
  protected abstract awaitDrain(bytes: number): void;
  /** Closes the transport. With `flush` it first delivers what it has taken. */
  protected abstract release(flush: boolean): void;

  send(channel: number, bytes: Bytes): void {
    if (this.state === "ended" || (this.state === "opening" && channel === Channel.Unreliable)) return;
    if (this.unsentBytes + this.buffered() + bytes.length > sendLimit) return this.end(DownReason.Overflow);
    if (this.state === "opening") {
      this.unsent.push(bytes);
      this.unsentBytes += bytes.length;
    } else if (this.transmit(channel, bytes)) {
      this.uncredited += bytes.length;
      this.credit();
    } else {
      this.end(DownReason.Overflow);
    }
  }

  close(flush: boolean): void {
    if (this.state === "ended") return;
    const wasOpen = this.state === "open";
    this.state = "ended";
    clearTimeout(this.deadline);
    this.release(flush && wasOpen);
  }

  /** Closes the connection and reports why. After an overflow the transport still works, so the peer is told. */
  end(reason: number): void {
    if (this.state === "ended") return;
    this.close(reason === DownReason.Overflow);
    this.listener.down(reason);
  }

  protected opened(): void {
    if (this.state !== "opening") return;
    this.state = "open";
    clearTimeout(this.deadline);
    this.unsentBytes = 0;
    for (const bytes of this.unsent.splice(0)) {
      if (!this.transmit(Channel.Reliable, bytes)) return this.end(DownReason.Overflow);
      this.uncredited += bytes.length;
    }
    this.listener.up();
    this.credit();
  }

  protected received(channel: number, bytes: Bytes): void {
    if (this.state === "open") this.listener.packet(channel, bytes);
  }

  /** Reports one Drained for every sendCredit bytes that have left. */
  protected credit(): void {
    while (this.state === "open" && this.uncredited >= sendCredit) {
      const missing = sendCredit - (this.uncredited - this.buffered());
      if (missing > 0) return this.awaitDrain(missing);
      this.uncredited -= sendCredit;
      this.listener.drained();
    }
  }
}
