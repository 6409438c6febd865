// A Firefox and two Chromium profiles share a sealed space with two beacons, from a static host. The first server is killed for
// good, a member is removed, and another restores their identity. The Go test checks the recordings.
import assert from 'node:assert/strict';
import {randomBytes} from 'node:crypto';
import {cpSync, readdirSync, readFileSync, rmSync} from 'node:fs';
import {join} from 'node:path';
import {home, recordingStored, saveRecordings, startLive, test, until} from './harness.mjs';
import {addLAN, beginNetwork, serveStatic} from './network.mjs';
import {agree, all, User} from './user.mjs';

const newToken = () => `token-${randomBytes(9).toString('hex')}`;

/** Returns the files in some folders, or with a prefix in the working folder, that hold one of the tokens. */
function filesWith(tokens, folder, prefix = '') {
  const files = readdirSync(folder, {withFileTypes: true}).filter(entry => entry.isFile() && entry.name.startsWith(prefix));
  assert.notEqual(files.length, 0, `${folder} has no file ${prefix}…`);
  return files.map(({name}) => join(folder, name)).filter(path => tokens.some(token => readFileSync(path).includes(token)));
}

await test(async () => {
  beginNetwork();
  addLAN();
  const host = await serveStatic(`${home}/web`);
  const record = ['--record', 'beacons'];
  const first = await startLive({flags: ['--sealed', '--page', host.url, '--beacon-url', 'http://127.0.0.1:8480', ...record]});
  const ann = await User.open('ann', first.admin, {browser: 'firefox-esr', record: true});
  await ann.enter('New channel', 'general');
  await ann.role('textbox', 'Message').waitFor();
  await ann.role('status', 'Connection').getByText('Too few servers').waitFor();
  cpSync('live/beacon-2', 'second', {recursive: true});
  await startLive({command: 'beacon', data: 'second', listen: '127.0.0.1:8480', flags: record});

  const link = await ann.invite({note: 'The team', uses: 5});
  const [bob, cy] = await all(['bob', 'cy'], name => User.open(name, link, {record: true}));
  await all([bob, cy], (user, i) => user.setName(['Bob', 'Cy'][i]));
  const users = [ann, bob, cy], durable = users.map(newToken);
  await all(users, user => user.go('Chat'));
  await all(users, (user, i) => user.say(durable[i]));
  await agree(users, user => user.messages(), durable);
  const file = await cy.saveRecovery('a long passphrase');
  const identity = await cy.identity();

  await first.kill();
  await ann.go('Members');
  await ann.press('Remove Bob');
  await ann.role('list', 'Invitations').getByText('Withdrawn').waitFor();
  await bob.heading(/^You were removed from/);
  const later = [newToken(), newToken()];
  await ann.go('Chat');
  await ann.say(later[0], 'sent'); // of two beacons, a durable write needs both
  await cy.go('Chat');
  await cy.message(later[0]);

  // Cy's profile is lost. While no other tab is open, a new one gets everything from the second beacon.
  await until('the removed member has all operations', async () => await bob.storage('operations') === await ann.storage('operations'));
  await all(users, user => recordingStored(user.page));
  await saveRecordings(cy, ['running']);
  await cy.profile.close();
  rmSync('profiles/cy', {recursive: true});
  await all([ann, bob], user => user.page.goto('about:blank'));
  const restored = await User.open('restored', host.url, {record: true});
  await restored.restore(file, 'a long passphrase');
  await agree([restored], user => user.messages(), durable);
  assert.equal(await restored.identity(), identity);
  await restored.say(later[1], 'sent');

  // The others come back although the static host is gone too.
  host.close();
  await all([ann, bob], user => user.page.goto(host.url));
  await agree([ann, restored], user => user.messages(), [...durable, ...later]);
  await until('the removed member has all operations', async () => await bob.storage('operations') === await ann.storage('operations'));

  await all([ann, bob, restored], user => recordingStored(user.page));
  await all([ann, bob], user => saveRecordings(user, ['closed', 'running']));
  await saveRecordings(restored, ['running']);
  assert.deepEqual(await bob.canRead([...durable, ...later]), durable); // only now, since a recording has these queries too
  const linkSecret = /invite=([\w-]+)/.exec(link)[1], linkSeed = Buffer.from(linkSecret, 'base64url').subarray(0, 32);
  for (const folder of ['live', 'second', 'beacons']) assert.deepEqual(filesWith([...durable, ...later, linkSecret, linkSeed], folder), []);
  assert.deepEqual(filesWith(later, '.', 'bob.'), [], 'what has reached the removed member');
  assert.notDeepEqual(filesWith(later, '.', 'ann.'), [], 'the search finds a token where it is');
});
