// Three users chat and edit one document through the page. The Go test replays and checks the recordings.
import assert from 'node:assert/strict';
import {directlyConnected, recordingStored, saveRecordings, setOffline, startLive, test, until} from './harness.mjs';
import {agree, all, User} from './user.mjs';

await test(async () => {
  const live = await startLive({flags: ['--record', 'beacon']});
  const users = await all(['ann', 'bob', 'cy'], name => User.open(name, live.invite, {record: true}));
  const [ann, bob] = users;

  const said = ['Hello from Ann', '<img src=x onerror=alert(1)> <b>Bob</b>', 'Grüße von Cy 👋'];
  await ann.enter('New channel', 'general');
  await all(users, (user, i) => user.say(said[i]));
  await agree(users, user => user.messages(), said);
  for (const {page} of users) assert.doesNotMatch(page.url(), /join=/);

  // With the server stopped, only a connection between tabs can carry a message, and nothing becomes durable.
  await until('each pair of tabs has a connection', async () => (
    (await all(users, (user, i) => directlyConnected(user.page, users[(i + 1) % 3].page))).every(Boolean)));
  live.pause();
  said.push('Without the server');
  await ann.say(said.at(-1), 'sent');
  await agree(users, user => user.messages(), said);
  await ann.message(said.at(-1), 'sent');
  live.resume();
  await ann.message(said.at(-1), 'durable');

  // A partition: Bob is cut off from the others and the server, and both sides write.
  await setOffline(bob.page, true);
  said.push('From the larger side', 'From Bob, cut off');
  await ann.say(said.at(-2));
  await bob.enter('Message', said.at(-1));
  await bob.message(said.at(-1));
  assert.ok(!(await bob.messages()).includes(said.at(-2)) && !(await ann.messages()).includes(said.at(-1)), 'the sides are apart');
  await setOffline(bob.page, false);
  await bob.message(said.at(-1), 'durable');
  await agree(users, user => user.messages(), said);

  const typed = ['[Ann plans]', '[Bob builds]', '[Cy tests]'];
  await all(users, user => user.go('Documents'));
  await ann.enter('New document', 'Plan');
  await all(users, user => user.role('textbox', 'Document text').waitFor());
  await all(users, (user, i) => user.type(typed[i]));
  await agree(users, user => user.document(), typed);

  // Cy's browser is killed right after a write has become durable. The others go on.
  await recordingStored(users[2].page);
  await all(users, user => user.go('Chat'));
  said.push('Last words');
  await users[2].say(said.at(-1));
  await users[2].profile.kill();
  said.push('While Cy is away');
  await bob.say(said.at(-1));

  // Cy comes back as the same user, without the link, and catches up.
  const cy = users[2] = await User.open('cy', live.url);
  said.push('Back again');
  await cy.say(said.at(-1));
  const messages = await agree(users, user => user.messages(), said);
  const authors = await cy.page.evaluate(async () => {
    const {lgos} = globalThis, channel = Uint8Array.fromHex(location.hash.split('/')[3] ?? '');
    const {messages} = await lgos.read('view_chat', {channel});
    return messages.filter(m => m.author.toHex() === lgos.identity.toHex()).map(m => m.text);
  });
  assert.deepEqual(authors, [said[2], 'Last words', 'Back again']);
  await all(users, user => user.go('Documents'));
  typed.push('[Cy again]');
  await cy.type(typed.at(-1));
  const document = await agree(users, user => user.document(), typed);

  await all(users, user => recordingStored(user.page));
  await saveRecordings(ann, ['running']);
  await saveRecordings(bob, ['running']);
  await saveRecordings(cy, ['killed-browser', 'running']);
  await all(users, user => user.profile.close());

  // Only the beacon's disk is left.
  await live.kill();
  await live.restart();
  const dee = await User.open('dee', live.invite);
  assert.deepEqual(await agree([dee], user => user.messages(), said), messages);
  await dee.go('Documents');
  assert.equal(await agree([dee], user => user.document(), typed), document);
  assert.deepEqual(dee.profile.requested.filter(path => /^\/(jobs|models)\//.test(path)), []);
});
