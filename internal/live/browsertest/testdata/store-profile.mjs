// Has a user write in a new space, and leaves in the working folder what a release stores of it: the data folder live, the
// tab's recording, and its profile. scripts/snapshot-release.sh runs it, and stored-profile.mjs opens the result.
import {renameSync, rmSync, writeFileSync} from 'node:fs';
import {createChannel, send} from './chat.mjs';
import {exportDatabases, makeKeysExtractable} from './databases.mjs';
import {allFinal, Profile, ready, recordingStored, saveRecordings, startLive, test} from './harness.mjs';

await test(async () => {
  const live = await startLive({flags: ['--name', 'Stored space']});
  const profile = await Profile.launch('ann');
  await profile.context.addInitScript(makeKeysExtractable);
  const page = await profile.open(live.admin, {record: true});
  await ready(page);

  const messages = ['Stored by a release', 'Grüße 👋'], documentText = 'A stored paragraph';
  const channel = await createChannel(page, 'general');
  for (const text of messages) await send(page, channel, text);
  await page.getByRole('link', {name: 'Documents'}).click();
  await page.getByRole('textbox', {name: 'New document'}).fill('Plan');
  await page.keyboard.press('Enter');
  await page.getByRole('textbox', {name: 'Document text'}).and(page.locator('[contenteditable=true]')).click();
  await page.keyboard.insertText(documentText);
  await page.getByRole('status', {name: 'Save state'}).and(page.locator('[data-state=saved]')).waitFor();
  const identity = await page.evaluate(() => globalThis.lgos.identity.toHex());

  await allFinal(page);
  await recordingStored(page);
  await saveRecordings({profile, page}, ['running']);
  renameSync('ann.00.running.lgoslife', 'tab.lgoslife');
  await page.goto(live.url + '/app.css'); // the same origin, without a node
  const databases = JSON.parse(await exportDatabases(page));
  writeFileSync('profile.json', JSON.stringify({identity, channel, messages, documentText, databases}));

  await live.kill();
  await profile.close();
  for (const path of ['profiles', 'live/server.lock', 'live/beacon.db.sock']) rmSync(path, {recursive: true});
});
