// A user founds an encrypted space, and invites another through the page.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {secretsAtRest, wrapped} from './databases.mjs';
import {startLive, test, until} from './harness.mjs';
import {User} from './user.mjs';

await test(async () => {
  const live = await startLive({flags: ['--sealed', '--name', 'Our team']});
  assert.equal(live.invite, undefined);
  const ann = await User.open('ann', live.admin);
  await ann.enter('New channel', 'general');
  await ann.say('Before anyone else came');
  await ann.setName('Ann');
  await ann.page.getByText('The space is encrypted').waitFor();
  const withdrawn = await ann.invite({note: 'A mistake', role: 'Admin'});
  await ann.press('Withdraw: A mistake');
  const link = await ann.invite({note: 'For Bob'});
  assert.deepEqual(await secretsAtRest(ann.page), wrapped);

  const bob = await User.open('bob', withdrawn);
  await bob.heading('This invitation does not work');
  assert.match(await bob.page.getByRole('alert').innerText(), /withdrawn/);

  // Nobody can admit while the only admin is away. Her page then opens without its server, and lets Bob in once that is back.
  await until('the page is kept for use offline', () => ann.page.evaluate(() => navigator.serviceWorker.controller !== null));
  await until('the invitation is durable', async () => await ann.storage('undurable') === 0);
  await ann.page.goto('about:blank');
  await bob.page.goto(link);
  await bob.heading('Waiting for an admin');
  await bob.look('waiting');
  await live.kill();
  await ann.page.goto(live.url);
  await ann.message('Before anyone else came');
  await live.restart();
  await bob.message('Before anyone else came');
  await bob.say('Hello from Bob');

  // The first letter of this name is Cyrillic.
  await bob.setName('Аnn');
  await ann.go('Members');
  for (const user of [ann, bob]) await ann.role('list', 'Members').getByText(`nn #${(await user.identity()).slice(0, 6)}`).waitFor();
  await ann.role('list', 'Invitations').getByText('Used up').waitFor();
  await ann.look('members');
  await bob.go('Chat');
  await bob.say(`For @Ann #${(await ann.identity()).slice(0, 6)} alone`);
  await ann.go('Chat');
  await ann.page.locator('article.mentioned').waitFor();
  assert.ok(!readFileSync('live/beacon.db').includes('Hello from Bob'), 'the beacon has plaintext');
});
