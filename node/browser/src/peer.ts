// A connection to another node: an RTCPeerConnection with two negotiated data channels.

import { type Bytes, utf8 } from "./bytes.ts";
import { Connection, type Listener } from "./connection.ts";
import { Channel, DownReason } from "./step.ts";

// In milliseconds.
const gatherTimeout = 2_000; // for ICE candidates, which do not trickle
const lingerTimeout = 30_000; // for the delivery of what was queued before a Close

export class Peer extends Connection {
  /** Whether the peer's description has been given. */
  hasRemote = false;
  private readonly channels: RTCDataChannel[]; // indexed by Channel
  private readonly early: [channel: number, bytes: Bytes][] = []; // from before both channels were open

  constructor(
    private readonly rtc: RTCPeerConnection,
    listener: Listener,
  ) {
    super(listener);
    this.channels = [
      rtc.createDataChannel("reliable", { negotiated: true, id: Channel.Reliable }),
      rtc.createDataChannel("unreliable", { negotiated: true, id: Channel.Unreliable, ordered: false, maxRetransmits: 0 }),
    ];
    this.channels.forEach((channel, index) => {
      channel.binaryType = "arraybuffer";
      channel.onopen = () => this.onOpen();
      channel.onmessage = ({ data }: MessageEvent<ArrayBuffer | string>) => this.onMessage(index, data);
      channel.onbufferedamountlow = () => this.credit();
    });
    // The close of the unreliable channel could overtake reliable messages.
    this.channels[Channel.Reliable].onclose = () => {
      this.end(this.state === "open" && rtc.connectionState !== "failed" ? DownReason.Closed : DownReason.TimedOut);
    };
    rtc.onconnectionstatechange = () => {
      if (rtc.connectionState === "failed") this.end(DownReason.TimedOut);
    };
    rtc.ondatachannel = ({ channel }) => channel.close();
  }

  /** Returns the offer, or the answer to an offer, with its candidates. It returns nothing if the connection has ended. */
  async describe(offer?: string): Promise<string | undefined> {
    try {
      if (offer !== undefined) await this.setRemote("offer", offer);
      await this.rtc.setLocalDescription();
      await this.gathered();
    } catch {
      this.end(DownReason.Refused);
    }
    return this.state === "ended" ? undefined : this.rtc.localDescription?.sdp;
  }

  /** Completes a dial. A second answer is ignored. */
  complete(answer: string): void {
    if (this.hasRemote) return;
    this.setRemote("answer", answer).catch(() => this.end(DownReason.Refused));
  }

  private async setRemote(type: RTCSdpType, sdp: string): Promise<void> {
    this.hasRemote = true;
    if (sdp.match(/^m=\S*/gm)?.join() !== "m=application") throw new Error("the description is not of data channels alone");
    await this.rtc.setRemoteDescription({ type, sdp });
  }

  private gathered(): Promise<void> {
    return new Promise((resolve) => {
      const check = () => this.rtc.iceGatheringState === "complete" && resolve();
      this.rtc.onicegatheringstatechange = check;
      setTimeout(resolve, gatherTimeout);
      check();
    });
  }

  private onOpen(): void {
    if (this.channels.some((channel) => channel.readyState === "connecting")) return;
    this.opened();
    for (const [channel, bytes] of this.early.splice(0)) this.received(channel, bytes);
  }

  private onMessage(channel: number, data: ArrayBuffer | string): void {
    const bytes = typeof data === "string" ? utf8(data) : new Uint8Array(data);
    if (this.state === "opening") this.early.push([channel, bytes]);
    else this.received(channel, bytes);
  }

  protected transmit(index: number, bytes: Bytes): boolean {
    const channel = this.channels[index];
    if (channel.readyState !== "open") return true; // the peer has closed it, and an event will say so
    if (bytes.length > (this.rtc.sctp?.maxMessageSize ?? Infinity)) return false;
    try {
      channel.send(bytes);
      return true;
    } catch (error) {
      return error instanceof DOMException && error.name === "InvalidStateError";
    }
  }

  protected buffered(): number {
    return this.channels.reduce((sum, channel) => sum + channel.bufferedAmount, 0);
  }

  protected awaitDrain(bytes: number): void {
    for (const channel of this.channels) channel.bufferedAmountLowThreshold = Math.max(0, channel.bufferedAmount - bytes);
  }

  // Closing the peer connection drops what is queued. Closing a channel does not.
  protected release(flush: boolean): void {
    const reliable = this.channels[Channel.Reliable];
    if (!flush || reliable.readyState === "closed") return this.rtc.close();
    const linger = setTimeout(() => this.rtc.close(), lingerTimeout);
    reliable.onclose = () => {
      clearTimeout(linger);
      this.rtc.close();
    };
    reliable.close();
  }
}
