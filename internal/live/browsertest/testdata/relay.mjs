// Two tabs on hosts that reach neither each other nor the beacon's port converge through the server's relay, over TLS.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {createHash, X509Certificate} from 'node:crypto';
import {readFileSync} from 'node:fs';
import {startLive, test, until} from './harness.mjs';
import {addHost, beginNetwork} from './network.mjs';
import {agree, all, User} from './user.mjs';

const server = '10.67.1.1', relayPort = 3478;

/** Writes a certificate for the server, and returns the flag with which Chromium accepts it. */
function makeCertificate() {
  execFileSync('openssl', ['req', '-x509', '-newkey', 'rsa:2048', '-nodes', '-keyout', 'key.pem', '-out', 'cert.pem', '-days', '1', '-subj', '/CN=lgos',
    '-addext', `subjectAltName=IP:${server}`], {stdio: 'ignore'});
  const key = new X509Certificate(readFileSync('cert.pem')).publicKey.export({type: 'spki', format: 'der'});
  return `--ignore-certificate-errors-spki-list=${createHash('sha256').update(key).digest('base64')}`;
}

/** Returns how each open connection of a tab leaves its host. */
const paths = user => user.page.evaluate(() => Promise.all(
  globalThis.transports.peers.filter(peer => peer.connectionState === 'connected').map(async peer => {
    const stats = await peer.getStats();
    const pair = stats.get([...stats.values()].find(s => s.type === 'transport').selectedCandidatePairId);
    return stats.get(pair.localCandidateId).relayProtocol ?? 'direct';
  })));

await test(async () => {
  beginNetwork();
  const [annsHost, bobsHost] = [await addHost(1, relayPort), await addHost(2, relayPort)];
  const trust = makeCertificate();
  const tls = ['--tls-cert', 'cert.pem', '--tls-key', 'key.pem'];
  const flags = ['--sealed', ...tls, '--udp', '8471'];
  const live = await startLive({listen: `${server}:8470`, flags});

  // Without the relay, the page says what is wrong: to an owner, and to a user who has yet to learn of its role. Bob's browser
  // may not send UDP at all.
  const noUDP = ['--force-webrtc-ip-handling-policy=disable_non_proxied_udp', '--webrtc-ip-handling-policy=disable_non_proxied_udp'];
  const plain = await startLive({data: 'plain', listen: `${server}:8480`, flags: tls});
  const [ann, bob] = await Promise.all([
    User.open('ann', live.admin, {executablePath: annsHost, args: [trust]}),
    User.open('bob', plain.invite, {executablePath: bobsHost, args: [trust, ...noUDP]}),
  ]);
  await ann.role('status', 'Connection').getByText('No server in reach').waitFor();
  await bob.heading('No server of LifeGraph is in reach');
  await bob.look('unreachable');

  // With it, the same tab connects.
  await live.kill();
  await live.restart([...flags, '--relay', String(relayPort)]);
  await ann.enter('New channel', 'general');
  await ann.role('textbox', 'Message').waitFor();
  await bob.page.goto(await ann.invite({note: 'For Bob'}));
  const users = [ann, bob], said = ['From Ann', 'From Bob'];
  await ann.go('Chat');
  await all(users, (user, i) => user.say(said[i]));
  await agree(users, user => user.messages(), said);
  await until('each has connections to the other and to the beacon', async () => (await all(users, paths)).every(found => found.length >= 2));
  assert.ok(!(await paths(ann)).includes('direct'), 'Ann has a direct path');
  assert.deepEqual([...new Set(await paths(bob))], ['tcp']);
});
