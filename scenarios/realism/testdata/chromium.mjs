// Measures transfers between two of Chromium's peer connections, through a proxy on loopback that delays and drops packets.
// It reads a JSON list of trials (see transfer_chromium_test.go), and writes the list of their times in milliseconds.
import {createSocket} from 'node:dgram';
import {once} from 'node:events';
import {readFileSync, writeSync} from 'node:fs';
import {createServer} from 'node:http';
import {setTimeout as sleep} from 'node:timers/promises';
import {Profile, deadline, test} from '../../../internal/live/browsertest/testdata/harness.mjs';

const loopback = '127.0.0.1';
const concurrentTrials = 4; // with more, a busy machine adds to the round trips

/** Starts a proxy between two UDP ports. `ports[i]` of the result stands in for `ends[i]`. */
async function startProxy(ends, delay) {
  const sockets = ends.map(() => createSocket({type: 'udp4', recvBufferSize: 1 << 22}).bind(0, loopback));
  await Promise.all(sockets.map(socket => once(socket, 'listening')));
  let open = true;
  const proxy = {
    loss: 0,
    ports: sockets.map(socket => socket.address().port),
    close() {
      open = false;
      sockets.forEach(socket => socket.close());
    },
  };
  sockets.forEach((socket, to) => socket.on('message', (packet, from) => {
    if (from.port !== ends[1 - to] || Math.random() < proxy.loss) return;
    setTimeout(() => open && sockets[1 - to].send(packet, ends[to], loopback), delay);
  }));
  return proxy;
}

/** Runs in the page. It returns two peer connections that know each other's descriptions, but no candidates. */
async function createPair(address) {
  const peers = [new RTCPeerConnection(), new RTCPeerConnection()];
  const channels = peers.map(peer => peer.createDataChannel('reliable', {negotiated: true, id: 0}));
  const next = (target, event) => new Promise(resolve => target.addEventListener(event, resolve, {once: true}));
  const ports = peers.map(peer => new Promise(resolve => {
    peer.onicecandidate = ({candidate}) => candidate?.address === address && candidate.protocol === 'udp' && resolve(candidate.port);
  }));
  for (const [i, peer] of peers.entries()) {
    await peer.setLocalDescription();
    const {type, sdp} = peer.localDescription;
    await peers[1 - i].setRemoteDescription({type, sdp: sdp.replace(/^a=candidate.*\r\n/gm, '')});
  }
  const deliver = (from, sizes) => new Promise(resolve => {
    const began = performance.now();
    let left = sizes.length;
    channels[1 - from].onmessage = () => --left === 0 && resolve(performance.now() - began);
    for (const size of sizes) channels[from].send(new Uint8Array(size));
  });
  return {
    ports: await Promise.all(ports),
    connect: through => Promise.all([
      ...channels.map(channel => next(channel, 'open').then(() => {})),
      ...peers.map((peer, i) => peer.addIceCandidate({sdpMLineIndex: 0, candidate: `candidate:1 1 udp 1 ${address} ${through[1 - i]} typ host`})),
    ]),
    async transfer(trial) {
      if (trial.warm_up) {
        await deliver(0, trial.warm_up);
        await deliver(1, [1]);
      }
      await new Promise(resolve => setTimeout(resolve, trial.pause_ms));
      const time = await deliver(0, trial.messages);
      peers.forEach(peer => peer.close());
      return time;
    },
  };
}

async function measure(page, trial) {
  const pair = await page.evaluateHandle(createPair, loopback);
  const proxy = await startProxy(await pair.evaluate(pair => pair.ports), trial.rtt_ms / 2);
  await pair.evaluate((pair, ports) => pair.connect(ports), proxy.ports);
  proxy.loss = trial.loss;
  const time = await pair.evaluate((pair, trial) => pair.transfer(trial), trial);
  proxy.close();
  await pair.dispose();
  return time;
}

async function timeOut(trial) {
  await sleep(deadline);
  throw new Error(`timed out: ${JSON.stringify(trial)}`);
}

await test(async () => {
  const trials = JSON.parse(readFileSync(0, 'utf8')).entries();
  const server = createServer((_, response) => response.end()).listen(0, loopback);
  await once(server, 'listening');
  const {context} = await Profile.launch('transfers');
  await context.grantPermissions(['microphone']); // without it, Chromium gathers no candidate on loopback
  const page = await context.newPage();
  await page.goto(`http://${loopback}:${server.address().port}`);
  const times = [];
  await Promise.all(Array.from({length: concurrentTrials}, async (_, worker) => {
    await sleep(1000 * worker); // so that their bursts do not coincide
    for (const [i, trial] of trials) times[i] = await Promise.race([measure(page, trial), timeOut(trial)]);
  }));
  writeSync(1, JSON.stringify(times));
});
