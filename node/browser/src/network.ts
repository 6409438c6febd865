// The connections of node/step: it numbers them, and turns their events into inputs.

import type { Connection, Listener } from "./connection.ts";
import { Peer } from "./peer.ts";
import { ServiceConnection, type Signaling } from "./signaling.ts";
import { DownReason, type EffectOf, type Emit, SDPType } from "./step.ts";

/** The limit on offers that are answered and not yet open. Chromium allows a page 500 peer connections in all. */
const maxHalfOpen = 128;

export interface NetworkOptions {
  /** Returns STUN and TURN URLs for a new connection. Credentials come before the host: turn:USER:PASSWORD@HOST:PORT. */
  iceServers?: () => string[];
  /** Returns the signaling service at an address, if there is one. */
  signaling?: (address: number) => Signaling | undefined;
  /** Gets the addresses at the other ends of the open connections, whenever they change. */
  onConnections?: (peers: number[]) => void;
}

interface Endpoint {
  conn: number; // 0 until an accepted connection opens
  peer: number;
  dialed: boolean;
  open: boolean;
  connection?: Connection;
  offer?: string; // the key in Network.answering
  answer?: Promise<string | undefined>;
}

export class Network {
  private readonly numbered = new Map<number, Endpoint>();
  private readonly answering = new Map<string, Endpoint>();

  constructor(
    private readonly options: NetworkOptions,
    private readonly emit: Emit,
    private readonly accept: () => number,
    /** Runs actions in order, each at a time when no step is in progress. */
    private readonly betweenSteps: (action: () => void) => void,
  ) {}

  dial({ conn, peer, negotiate }: EffectOf<"Dial">): void {
    const end: Endpoint = { conn, peer, dialed: true, open: false };
    const listener = this.listener(end);
    const signaling = this.options.signaling?.(peer);
    this.numbered.set(conn, end);
    if (signaling) {
      end.connection = new ServiceConnection(signaling, listener);
      return;
    }
    if (!negotiate) return listener.down(DownReason.Refused); // a tab cannot reach a peer without an offer
    const connection = (end.connection = this.newPeer(listener));
    if (!connection) return listener.down(DownReason.AtLimit);
    void connection.describe().then((sdp) => {
      if (sdp && this.numbered.has(conn)) this.emit({ kind: "Described", type: SDPType.Offer, peer, session: conn, sdp });
    });
  }

  describe({ type, peer, session, sdp }: EffectOf<"Describe">): void {
    if (type === SDPType.Offer) return this.answer(peer, session, sdp);
    const end = this.numbered.get(session);
    if (!end?.dialed || end.peer !== peer || !(end.connection instanceof Peer) || end.connection.hasRemote) return;
    if (type === SDPType.Rollback) end.connection.end(DownReason.TimedOut);
    else if (sdp) end.connection.complete(sdp);
  }

  send({ conn, channel, bytes }: EffectOf<"Send">): void {
    this.numbered.get(conn)?.connection?.send(channel, bytes);
  }

  /** Closes one connection, after what is queued on it has been delivered. */
  hangUp(conn: number): void {
    const end = this.numbered.get(conn);
    if (!end) return;
    end.connection?.close(true);
    this.forget(end);
  }

  /** Drops all connections. */
  close(): void {
    for (const end of [...this.numbered.values(), ...this.answering.values()]) end.connection?.close(false);
    this.numbered.clear();
    this.answering.clear();
  }

  // An offer may come along several paths. Sessions are numbered anew at each boot, so the SDP is part of the key.
  private answer(peer: number, session: number, offer: string): void {
    const key = `${peer} ${session} ${offer}`;
    let end = this.answering.get(key);
    if (!end) {
      if (!offer || [...this.answering.values()].filter((e) => !e.open).length >= maxHalfOpen) return;
      end = { conn: 0, peer, dialed: false, open: false, offer: key };
      const connection = this.newPeer(this.listener(end));
      if (!connection) return;
      end.connection = connection;
      end.answer = connection.describe(offer);
      this.answering.set(key, end);
    }
    void end.answer?.then((sdp) => {
      if (sdp) this.emit({ kind: "Described", type: SDPType.Answer, peer, session, sdp });
    });
  }

  /** Returns nothing if the browser allows no more peer connections. */
  private newPeer(listener: Listener): Peer | undefined {
    try {
      return new Peer(newPeerConnection(this.options.iceServers?.() ?? []), listener);
    } catch (cause) {
      if (isAtLimit(cause)) return undefined;
      throw new Error(`WebRTC cannot be used (${String(cause)}). Check that this browser allows it.`, { cause });
    }
  }

  private listener(end: Endpoint): Listener {
    // A step in progress may be taking numbers for its dials, so an accepted connection waits for its own.
    const report = (event: () => void) => (end.conn ? event() : this.betweenSteps(event));
    const up = () => {
      end.conn ||= this.accept();
      end.open = true;
      this.numbered.set(end.conn, end);
      this.reportConnections();
      this.emit({ kind: "ConnUp", conn: end.conn, peer: end.peer, dialed: end.dialed });
    };
    const down = (reason: number) => {
      this.forget(end);
      if (end.conn) this.emit({ kind: "ConnDown", conn: end.conn, reason });
    };
    return {
      up: () => report(up),
      packet: (channel, bytes) => report(() => this.emit({ kind: "Packet", conn: end.conn, channel, bytes })),
      drained: () => report(() => this.emit({ kind: "Drained", conn: end.conn })),
      down: (reason) => report(() => down(reason)),
    };
  }

  private forget(end: Endpoint): void {
    this.numbered.delete(end.conn);
    if (end.offer) this.answering.delete(end.offer);
    if (end.open) this.reportConnections();
  }

  private reportConnections(): void {
    this.options.onConnections?.([...this.numbered.values()].filter((end) => end.open).map((end) => end.peer));
  }
}

const isAtLimit = (error: unknown) => error instanceof DOMException && error.name === "UnknownError";

/** An ICE server that the browser refuses must not stop the node, which may need none. */
function newPeerConnection(iceServers: string[]): RTCPeerConnection {
  try {
    return new RTCPeerConnection({ iceServers: iceServers.map(parseICEServer) });
  } catch (error) {
    if (iceServers.length === 0 || isAtLimit(error)) throw error;
    console.warn("The server's STUN and TURN URLs are left out:", error);
    return new RTCPeerConnection();
  }
}

function parseICEServer(url: string): RTCIceServer {
  const parts = /^(turns?):([^:@]*):([^@]*)@(.*)$/.exec(url);
  if (!parts) return { urls: url };
  const [, scheme, username, credential, host] = parts;
  return { urls: `${scheme}:${host}`, username: decodeURIComponent(username), credential: decodeURIComponent(credential) };
}
