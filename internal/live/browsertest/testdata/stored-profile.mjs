// Opens the profile that store-profile.mjs stored with a release. The argument is the folder of that release's files.
// With the further argument team, it opens those that store-sealed.mjs stored.
import assert from 'node:assert/strict';
import {cpSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import {send, texts} from './chat.mjs';
import {importDatabases, secretsAtRest, wrapped} from './databases.mjs';
import {allFinal, Profile, ready, startLive, test, unoptimized} from './harness.mjs';
import {User} from './user.mjs';

const files = process.argv[2];
const read = name => JSON.parse(readFileSync(join(files, name), 'utf8'));

/** A profile belongs to its origin, and names its server by that. This run has another port. */
const movedTo = (live, databases) => JSON.stringify(databases).replaceAll(/http:\/\/127\.0\.0\.1:\d+/g, live.url);

async function plainSpace() {
  const stored = read('profile.json');
  // The beacon starts without its disk, so whatever the tab shows comes from the profile.
  cpSync(join(files, 'live/server.json'), 'live/server.json');
  const live = await startLive();
  const profile = await Profile.launch('ann', unoptimized);
  const page = await profile.open(live.url + '/app.css');
  await importDatabases(page, movedTo(live, stored.databases));

  await page.goto(live.url);
  await ready(page);
  assert.equal(await page.evaluate(() => globalThis.lgos.identity.toHex()), stored.identity);
  assert.deepEqual(await texts(page, stored.channel), stored.messages);
  await page.getByRole('link', {name: 'Documents'}).click();
  await page.getByRole('textbox', {name: 'Document text'}).getByText(stored.documentText, {exact: true}).waitFor();

  // The recording of the stored boot is still offered, and begins with what the release offered.
  const [first] = await page.evaluate(async () => Promise.all((await globalThis.lgos.recordings()).map(
    async file => new Uint8Array(await file.arrayBuffer()).toBase64())));
  const saved = readFileSync(join(files, 'tab.lgoslife'));
  assert.ok(Buffer.from(first, 'base64').subarray(0, saved.length).equals(saved), 'the stored recording has changed');

  await send(page, stored.channel, 'Written after the upgrade');

  // Its keys are wrapped now, and it is still the same user on the same device.
  assert.deepEqual(await secretsAtRest(page), wrapped);
  await page.reload();
  await ready(page);
  assert.equal(await page.evaluate(() => globalThis.lgos.identity.toHex()), stored.identity);
  assert.equal(await page.evaluate(async () => (await globalThis.lgos.read('view_storage')).damaged), 0);
}

async function openTeamProfile(name, live) {
  const stored = read(`team/${name}.json`);
  const user = await User.open(name, live.url + '/app.css');
  await importDatabases(user.page, movedTo(live, stored.databases));
  await user.page.evaluate(local => {
    for (const [key, value] of Object.entries(local)) {
      const expires = key.startsWith('lgos-draft '); // 30 days after the time with which its value begins
      localStorage.setItem(key, expires ? value.replace(/^\d+/, Date.now()) : value);
    }
  }, stored.local);
  await user.page.goto(live.url);
  for (const text of ['Stored in a sealed space', 'From Bob', 'From the phone']) await user.message(text);
  assert.equal(await user.identity(), stored.identity);
  assert.ok(await user.storage('erased') > 0, 'no text counts as erased');
  for (const field of ['damaged', 'missing', 'withheld']) assert.equal(await user.storage(field), 0, field);
  return user;
}

async function team() {
  // At first the server has no disk, so whatever Ann's tab shows comes from its profile.
  cpSync(join(files, 'team/data/server.json'), 'live/server.json');
  const live = await startLive({listen: read('recovery-user.json').listen}); // it prints no link that would name a free port
  const ann = await openTeamProfile('ann', live);
  assert.equal(await ann.role('textbox', 'Message').inputValue(), 'Half a message');
  await ann.role('button', 'Do not send unsent.txt').waitFor();
  await ann.go('Members');
  await ann.role('list', 'Members').getByRole('listitem').filter({hasText: 'Bob'}).getByText('owner', {exact: true}).waitFor();
  await ann.go('Trash');
  await ann.role('button', 'Restore In the trash').waitFor();
  await ann.look('stored-trash');

  await live.kill();
  cpSync(join(files, 'team/data'), 'live', {recursive: true});
  await live.restart();
  const phone = await openTeamProfile('phone', live);
  await ann.press('Restore In the trash');
  await phone.message('In the trash');
  await phone.say('Written after the upgrade');
  await allFinal(phone.page);
  await phone.go('Settings');
  await phone.page.getByText('This browser is a linked device of Ann').waitFor();
}

await test(process.argv[3] === 'team' ? team : plainSpace);
