// A connection to the signaling service: a WebSocket on which the node first proves its address.

import type { Bytes } from "./bytes.ts";
import { Connection, type Listener } from "./connection.ts";
import { Channel, DownReason } from "./step.ts";

const nonceBytes = 32;
const welcome = 1;
const pollInterval = 50; // in milliseconds; a WebSocket has no event for a buffer that drains

export interface Signaling {
  url: string;
  /** Returns the reply to the service's nonce: address, address key, certificate and signature. */
  greet(nonce: Bytes): Promise<Bytes>;
}

export class ServiceConnection extends Connection {
  private readonly socket: WebSocket;
  private greeted = false;
  private poll?: number;

  constructor(
    private readonly signaling: Signaling,
    listener: Listener,
  ) {
    super(listener);
    this.socket = new WebSocket(signaling.url);
    this.socket.binaryType = "arraybuffer";
    this.socket.onmessage = ({ data }: MessageEvent<ArrayBuffer | string>) => {
      if (typeof data !== "string") this.onMessage(new Uint8Array(data));
    };
    this.socket.onclose = () => this.end(this.state === "open" ? DownReason.Closed : DownReason.Refused);
  }

  private onMessage(bytes: Bytes): void {
    if (this.state !== "opening") {
      this.received(Channel.Reliable, bytes);
    } else if (!this.greeted && bytes.length === nonceBytes) {
      this.greeted = true;
      this.signaling.greet(bytes).then(
        (proof) => this.transmit(Channel.Reliable, proof),
        () => this.end(DownReason.Refused),
      );
    } else if (this.greeted && bytes.length === 1 && bytes[0] === welcome) {
      this.opened();
    } else {
      this.end(DownReason.Refused);
    }
  }

  protected transmit(_channel: number, bytes: Bytes): boolean {
    if (this.socket.readyState === WebSocket.OPEN) this.socket.send(bytes);
    return true;
  }

  protected buffered(): number {
    return this.socket.bufferedAmount;
  }

  protected awaitDrain(): void {
    clearTimeout(this.poll);
    this.poll = setTimeout(() => this.credit(), pollInterval);
  }

  protected release(): void {
    this.socket.close();
  }
}
