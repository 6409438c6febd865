// A slow link on loopback, and the proxies that put a browser behind it.
import {createSocket} from 'node:dgram';
import {once} from 'node:events';

const loopback = '127.0.0.1';
export const latencyMs = 50;
const headerBytes = 48;
const packetOverhead = 22 + 28; // DTLS 1.3 and SCTP, with one chunk

/** One direction of the link. It is unlimited until `load` is set, and drops what does not fit its queue. */
export class Link {
  free = 0;
  dataBytes = 0;
  load = null;

  pass(packet, deliver) {
    const now = performance.now();
    let left = now;
    if (this.load) {
      const bytesPerMs = this.load.kbits / 8;
      const bytes = packet.length + headerBytes;
      if (packet.length > 200) this.dataBytes += packet.length - packetOverhead; // shorter ones are checks and acknowledgements
      if ((this.free - now) * bytesPerMs + bytes > this.load.queue) return;
      left = this.free = Math.max(now, this.free) + bytes / bytesPerMs;
    }
    setTimeout(deliver, left - now + latencyMs).unref();
  }
}

const newSocket = () => createSocket('udp4').bind(0, loopback).unref();

/** Returns a port that stands in for `target`. Like a NAT, it sends from a port of its own for each sender. */
async function startNAT(target, up, down) {
  const inner = newSocket(), outers = new Map();
  const outerOf = port => {
    if (!outers.has(port)) outers.set(port, newSocket().on('message', packet => down.pass(packet, () => inner.send(packet, port, loopback))));
    return outers.get(port);
  };
  inner.on('message', (packet, from) => {
    if (from.address === loopback) up.pass(packet, () => outerOf(from.port).send(packet, target, loopback));
  });
  await once(inner, 'listening');
  return inner.address().port;
}

/** Runs in the page before its scripts. Peers get none of its candidates, and it gets only proxies, so no packet can go around them. */
function hideCandidates(address) {
  const candidates = /^a=candidate.*\r\n/gm;
  globalThis.RTCPeerConnection = class extends RTCPeerConnection {
    get localDescription() {
      const own = super.localDescription;
      return own && {type: own.type, sdp: own.sdp.replace(candidates, '')};
    }

    async setRemoteDescription({type, sdp}) {
      const fields = sdp.match(candidates).map(line => line.split(' ')).find(fields => fields[2] === 'udp' && fields[4] === address);
      const proxy = `a=candidate:1 1 udp 1 ${address} ${await globalThis.proxyPort(Number(fields[5]))} typ host\r\n`;
      const at = sdp.search(candidates);
      return super.setRemoteDescription({type, sdp: sdp.slice(0, at) + proxy + sdp.slice(at).replace(candidates, '')});
    }
  };
}

/**
 * Passes the peer connections and the signaling of a profile's later pages through one link, and returns its two directions.
 * HTTP, which brings the page's code, is not shaped.
 */
export async function putBehindLink({context}) {
  const up = new Link(), down = new Link();
  await context.exposeFunction('proxyPort', target => startNAT(target, up, down));
  await context.addInitScript(hideCandidates, loopback);
  await context.routeWebSocket(/\/signal$/, tab => {
    const server = tab.connectToServer();
    tab.onMessage(message => up.pass(message, () => server.send(message)));
    server.onMessage(message => down.pass(message, () => tab.send(message)));
  });
  return {up, down};
}
