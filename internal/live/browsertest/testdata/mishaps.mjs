// Work outlasts a deletion, a removal and a restored server, and files have the limits that the operator sets.
import assert from 'node:assert/strict';
import {randomBytes} from 'node:crypto';
import {rmSync, statSync} from 'node:fs';
import {setTimeout as sleep} from 'node:timers/promises';
import {lgosSim, setOffline, startLive, status, test, until} from './harness.mjs';
import {attach, download, make, makeDocument, node, openDocument, ownerAndMember, runSteps, visit} from './team.mjs';

const flags = ['--sealed', '--max-file', '21MB'];

let live, hall;

const saveState = (user, state) => user.role('status', 'Save state').and(user.page.locator(`[data-state=${state}]`)).waitFor();
const isConnected = user => until('the tab reaches the beacon', async () => (await status(user.page)).beacon);

async function deletedWhileEdited(ann, bob) {
  const notes = await makeDocument(ann, 'Notes', node('paragraph', 'Agreed.'));
  await Promise.all([ann, bob].map(user => openDocument(user, notes, 'Agreed.')));
  await setOffline(bob.page, true);
  await bob.role('textbox', 'Document text').click();
  await bob.page.keyboard.press('Control+End');
  await bob.page.keyboard.insertText(' Written offline.');
  await saveState(bob, 'sent');
  await ann.press('Delete document');
  await setOffline(bob.page, false);
  await bob.page.getByText('That one was deleted').waitFor();
  await ann.go('Trash');
  await ann.press('Restore Notes');
  await Promise.all([ann, bob].map(user => openDocument(user, notes, 'Agreed. Written offline.')));
}

async function largeFile(ann, bob) {
  const film = randomBytes(20e6);
  await Promise.all([ann, bob].map(user => visit(user, `chat/${hall}`)));
  await attach(ann, ['longer.bin', Buffer.alloc(22e6)]);
  await ann.page.getByText('Could not attach longer.bin: it has 22.0 MB, and the limit is 21.0 MB.').waitFor();
  await ann.press('Dismiss');
  await attach(ann, ['film.bin', film]);
  await ann.say('The film');
  assert.ok((await download(bob, 'Download film.bin')).equals(film));
}

function backUp(file) {
  rmSync(file, {force: true});
  lgosSim('backup', file, '--data', 'live');
  return statSync(file).size;
}

async function restoredServer(ann, bob) {
  const report = randomBytes(1e6), before = backUp('before.backup');
  await Promise.all([ann, bob].map(user => visit(user, `chat/${hall}`)));
  await attach(ann, ['report.bin', report]);
  await ann.say('The report');
  await live.kill();
  rmSync('live', {recursive: true});
  lgosSim('restore', 'before.backup', '--data', 'live');
  await live.restart();
  // A backup's size is inexact, since the store reuses pages that held old data. Bob's download checks that the file is whole.
  const hasAbout = () => sleep(2000).then(() => backUp('after.backup') > before + 0.9 * report.length);
  await until('the server has the file again', async () => await hasAbout() && await hasAbout());
  await setOffline(ann.page, true);
  await isConnected(bob);
  assert.ok((await download(bob, 'Download report.bin')).equals(report));
  await setOffline(ann.page, false);
}

async function removedAfterSaving(ann, bob) {
  await ann.go('Members');
  await setOffline(ann.page, true);
  const minutes = await makeDocument(bob, 'Minutes', node('paragraph', 'Decided.'));
  await openDocument(bob, minutes, 'Decided.');
  await bob.type(' For good.');
  await ann.press('Remove Bób Stone');
  await setOffline(ann.page, false);
  await bob.role('navigation', 'Sections').waitFor({state: 'detached'});
  await openDocument(ann, minutes, 'Decided. For good.');
  await saveState(ann, 'saved');
  assert.equal(await ann.document(), 'Decided. For good.');
}

const orders = {files: [largeFile, restoredServer], documents: [deletedWhileEdited, removedAfterSaving]};

await test(async () => {
  live = await startLive({flags});
  const users = await ownerAndMember(live);
  hall = await make(users[0], 'create_channel', {name: 'hall'});
  await runSteps(orders[process.argv[2]], users);
});
