// Observes and delays a page's peer connections and WebSockets from outside the driver.

/** Runs in the page before its scripts. */
export function watchTransports() {
  const seen = globalThis.transports = {
    peers: [],
    channels: {sent: 0, received: 0, messagesSent: 0, messagesReceived: 0},
    signaling: {sent: 0, received: 0, messagesSent: 0, messagesReceived: 0},
  };
  // While the tab is cut off, its messages in both directions wait here. That outlasts a reload.
  const waiting = [];
  let cutOff = location.protocol === 'http:' && sessionStorage.cutOff === 'true';
  seen.cutOff = on => {
    cutOff = on;
    sessionStorage.cutOff = on;
    if (!on) waiting.splice(0).forEach(pass => pass());
  };
  // The downlink's rate, if it has one, also outlasts a reload.
  let downlink = Promise.resolve();
  const delay = (transport, data, bytesPerSecond) => {
    downlink = downlink.then(async () => {
      await new Promise(resume => setTimeout(resume, 1000 * data.byteLength / bytesPerSecond));
      transport.dispatchEvent(new MessageEvent('message', {data}));
    });
  };
  const count = (transport, counters) => {
    transport.addEventListener('message', event => {
      const {data} = event;
      if (cutOff) {
        event.stopImmediatePropagation();
        waiting.push(() => transport.dispatchEvent(new MessageEvent('message', {data})));
        return;
      }
      const bytesPerSecond = event.isTrusted && location.protocol === 'http:' && Number(sessionStorage.downlink);
      if (bytesPerSecond) {
        event.stopImmediatePropagation();
        delay(transport, data, bytesPerSecond);
        return;
      }
      counters.received += data.byteLength;
      counters.messagesReceived++;
    });
    const send = transport.send.bind(transport);
    transport.send = data => {
      if (cutOff) {
        const copy = data.slice(0);
        waiting.push(() => ['open', WebSocket.OPEN].includes(transport.readyState) && transport.send(copy));
        return;
      }
      send(data);
      counters.sent += data.byteLength;
      counters.messagesSent++;
    };
    return transport;
  };
  globalThis.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(...args) {
      super(...args);
      seen.peers.push(this);
    }

    createDataChannel(...args) {
      return count(super.createDataChannel(...args), seen.channels);
    }
  };
  globalThis.WebSocket = class extends WebSocket {
    constructor(...args) {
      super(...args);
      count(this, seen.signaling);
    }
  };
}

/** Holds back all messages to and from a page, or lets them pass again. */
export const setOffline = (page, offline) => page.evaluate(on => globalThis.transports.cutOff(on), offline);

/** Limits the rate at which a page receives messages. 0 ends the limit. */
export const setDownlink = (page, bytesPerSecond) => page.evaluate(rate => { sessionStorage.downlink = rate; }, bytesPerSecond);

/**
 * Returns what a page has sent and received since it was loaded. `channels` and `signaling` count messages and their bytes.
 * `peers` has an entry for each open peer connection: the DTLS fingerprints of its ends, the bytes on its transport, which
 * include DTLS and SCTP, and its round-trip time in seconds.
 */
export const traffic = page => page.evaluate(async () => {
  const {channels, signaling, peers} = globalThis.transports;
  const fingerprint = description => /^a=fingerprint:(.*)$/m.exec(description.sdp)[1].trim();
  const describe = async peer => {
    const stats = await peer.getStats();
    const transport = [...stats.values()].find(s => s.type === 'transport');
    const pair = stats.get(transport?.selectedCandidatePairId);
    return {
      local: fingerprint(peer.localDescription),
      remote: fingerprint(peer.remoteDescription),
      sent: transport?.bytesSent,
      received: transport?.bytesReceived,
      roundTrip: pair && pair.totalRoundTripTime / pair.responsesReceived,
    };
  };
  return {channels, signaling, peers: await Promise.all(peers.filter(p => p.connectionState === 'connected').map(describe))};
});

/** Reports whether two pages are the two ends of one DTLS connection. */
export async function directlyConnected(one, other) {
  const [a, b] = await Promise.all([traffic(one), traffic(other)]);
  return a.peers.some(x => b.peers.some(y => x.local === y.remote && x.remote === y.local));
}
