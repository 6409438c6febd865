// Measures Chromium's data channels behind one slow link: a proxy on loopback in which all connections share a queue in each
// direction. It reads a JSON list of loads (see slow_link_test.go), and writes the list of their outcomes.
import {createSocket} from 'node:dgram';
import {once} from 'node:events';
import {readFileSync, writeSync} from 'node:fs';
import {createServer} from 'node:http';
import {setTimeout as sleep} from 'node:timers/promises';
import {Profile, test} from '../../../internal/live/browsertest/testdata/harness.mjs';
import {Link} from '../../../internal/live/browsertest/testdata/shaping.mjs';

const loopback = '127.0.0.1';
const settleMs = 10000; // from the first dial until the load begins
const longestMs = 150000;

/** Joins two UDP ports by the links. `ports[i]` of the result stands in for `ends[i]`. */
async function startProxy(ends, links) {
  const sockets = ends.map(() => createSocket('udp4').bind(0, loopback).unref());
  await Promise.all(sockets.map(socket => once(socket, 'listening')));
  sockets.forEach((socket, to) => socket.on('message', (packet, from) => {
    if (from.port === ends[1 - to]) links[1 - to].pass(packet, () => sockets[1 - to].send(packet, ends[to], loopback));
  }));
  return sockets.map(socket => socket.address().port);
}

/** Runs in the page. It returns two peer connections that know each other's descriptions, but no candidates. */
async function createPair(address) {
  const peers = [new RTCPeerConnection(), new RTCPeerConnection()];
  const channels = peers.map(peer => peer.createDataChannel('reliable', {negotiated: true, id: 0}));
  const ports = peers.map(peer => new Promise(resolve => {
    peer.onicecandidate = ({candidate}) => candidate?.address === address && candidate.protocol === 'udp' && resolve(candidate.port);
  }));
  for (const [i, peer] of peers.entries()) {
    await peer.setLocalDescription();
    const {type, sdp} = peer.localDescription;
    await peers[1 - i].setRemoteDescription({type, sdp: sdp.replace(/^a=candidate.*\r\n/gm, '')});
  }
  const connect = through => Promise.all([
    ...channels.map(channel => new Promise(resolve => channel.onopen = () => resolve())),
    ...peers.map((peer, i) => peer.addIceCandidate({sdpMLineIndex: 0, candidate: `candidate:1 1 udp 1 ${address} ${through[1 - i]} typ host`})),
  ]);
  return {peers, channels, connect, ports: await Promise.all(ports)};
}

/** Runs in the page, as slowPeer does in the model. It ends when the next message has arrived, or all connections have failed. */
function carry([pairs, load, longestMs]) {
  const answerSize = 1, nextSize = 2, all = load.connections * load.messages * (load.both ? 2 : 1);
  const began = performance.now();
  const seconds = since => (performance.now() - since) / 1000;
  const outcome = {failed: 0};
  let arrived = 0, answered = 0, nextSentAt;
  return new Promise(resolve => {
    const finish = () => {
      pairs.forEach(pair => pair.peers.forEach(peer => peer.close()));
      resolve(outcome);
    };
    setTimeout(finish, longestMs);
    const send = (channel, size) => channel.readyState === 'open' && channel.send(new Uint8Array(size));
    const play = (channel, sends) => {
      let sent = 0;
      const sendMore = () => sends && sent++ < load.messages && send(channel, load.size);
      channel.onmessage = ({data}) => {
        if (data.byteLength === nextSize) {
          outcome.next_wait = seconds(nextSentAt);
          finish();
        } else if (data.byteLength === answerSize) {
          sendMore();
          if (++answered < all) return;
          nextSentAt = performance.now();
          send(channel, nextSize);
        } else {
          send(channel, answerSize);
          if (++arrived === all) outcome.seconds = seconds(began);
        }
      };
      for (let i = 0; i < load.unanswered; i++) sendMore();
    };
    for (const {peers, channels} of pairs) {
      play(channels[0], true);
      play(channels[1], load.both);
      for (const peer of peers) {
        peer.onconnectionstatechange = () => {
          if (peer.connectionState !== 'failed') return;
          peers.forEach(peer => peer.close()); // as a node does
          if (++outcome.failed === Math.ceil(load.connections / 2)) outcome.failed_at = seconds(began);
          if (outcome.failed === load.connections) finish();
        };
      }
    }
  });
}

async function measure(page, load) {
  const links = [new Link(), new Link()];
  const settled = sleep(settleMs);
  const pairs = [];
  for (let i = 0; i < load.connections; i++) {
    const pair = await page.evaluateHandle(createPair, loopback);
    const ports = await startProxy(await pair.evaluate(pair => pair.ports), links);
    pairs.push({pair, open: pair.evaluate((pair, ports) => pair.connect(ports), ports)});
    await sleep(Math.random() * settleMs / 2 / load.connections);
  }
  await Promise.all(pairs.map(({open}) => open));
  if (load.greeted) await Promise.all(pairs.map(({pair}) => pair.evaluate(pair => pair.channels.forEach(channel => channel.send(new Uint8Array(3))))));
  await settled;
  links.forEach(link => link.load = load);
  const outcome = await page.evaluate(carry, [pairs.map(({pair}) => pair), load, longestMs]);
  return {...outcome, overhead: links[0].dataBytes / (load.connections * load.messages * load.size)};
}

await test(async () => {
  const loads = JSON.parse(readFileSync(0, 'utf8'));
  const server = createServer((_, response) => response.end()).listen(0, loopback);
  await once(server, 'listening');
  const {context} = await Profile.launch('slow-link');
  await context.grantPermissions(['microphone']); // without it, Chromium gathers no candidate on loopback
  const page = await context.newPage();
  await page.goto(`http://${loopback}:${server.address().port}`);
  const outcomes = await Promise.all(loads.map(async (load, i) => {
    await sleep(3000 * i); // so that their set-ups do not coincide
    return measure(page, load);
  }));
  writeSync(1, JSON.stringify(outcomes, (_, x) => typeof x === 'number' ? Math.round(100 * x) / 100 : x));
});
