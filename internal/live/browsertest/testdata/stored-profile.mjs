// Opens the profile that store-profile.mjs stored with a release. The argument is the folder of that release's files.
import assert from 'node:assert/strict';
import {cpSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import {send, texts} from './chat.mjs';
import {importDatabases, secretsAtRest, wrapped} from './databases.mjs';
import {Profile, ready, startLive, test, unoptimized} from './harness.mjs';

const files = process.argv[2];
const stored = JSON.parse(readFileSync(join(files, 'profile.json'), 'utf8'));

await test(async () => {
  // The beacon starts without its disk, so whatever the tab shows comes from the profile.
  cpSync(join(files, 'live/server.json'), 'live/server.json');
  const live = await startLive();
  const profile = await Profile.launch('ann', unoptimized);
  const page = await profile.open(live.url + '/app.css');
  // A profile belongs to its origin, and names its server by that. This run has another port.
  await importDatabases(page, JSON.stringify(stored.databases).replaceAll(/http:\/\/127\.0\.0\.1:\d+/g, live.url));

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
});
