// Upgrades the spaces that a release has stored, from the page: the plain one of its browser profile, and the sealed one of its
// backup. The argument is the folder of that release's files.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {cpSync, readFileSync} from 'node:fs';
import {join} from 'node:path';
import {texts} from './chat.mjs';
import {importDatabases} from './databases.mjs';
import {home, ready, startLive, test, until} from './harness.mjs';
import {User} from './user.mjs';

const files = process.argv[2];
const read = name => JSON.parse(readFileSync(join(files, name), 'utf8'));
const view = (user, name) => user.page.evaluate(async name => JSON.parse(JSON.stringify(await globalThis.lgos.read(name))), name);

async function upgrade(user) {
  await user.press('Upgrade the space');
  await user.role('status', 'Upgrade').waitFor();
  await until('the beacon has certified the upgrade', async () => (await view(user, 'view_finality')).height >= 2);
}

const writeFinal = user => user.page.evaluate(async () => (await globalThis.lgos.write('graph_create', {type: 'note', final: true})).final);

/** The page must not offer to erase a document from before the upgrade, although it has newer text too. */
async function deleteOldDocument(user) {
  const words = "Text from before this space's upgrade cannot be erased.";
  const assertNoOffer = async () => assert.equal(await user.page.getByRole('button', {name: 'Erase now'}).count(), 0);
  await user.type(' And more.');
  await user.press('Delete document');
  await user.role('status', 'Deletion').getByText(words).waitFor();
  await assertNoOffer();
  await user.go('Trash');
  await user.role('list', 'Deleted things').getByText(words).waitFor();
  await assertNoOffer();
  await user.look('upgrade-trash');
}

async function plainSpace() {
  const stored = read('profile.json');
  cpSync(join(files, 'live'), 'live', {recursive: true});
  const live = await startLive();
  const ann = await User.open('ann', live.url + '/app.css');
  await importDatabases(ann.page, JSON.stringify(stored.databases).replaceAll(/http:\/\/127\.0\.0\.1:\d+/g, live.url));
  await ann.page.goto(live.admin);
  await ready(ann.page);
  assert.equal(await ann.identity(), stored.identity);
  assert.ok((await view(ann, 'view_charter')).version < 3, 'the space was upgraded unasked');

  // Bob's tab asks for its admission as the release's page did.
  const bob = await User.open('bob', live.invite);
  await ready(bob.page);
  await bob.page.evaluate(async () => {
    const request = {method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(globalThis.lgos.servers.member)};
    setInterval(() => void fetch('/admission', request), 2000);
  });
  await bob.setName('Bob');
  assert.equal(await bob.role('button', 'Upgrade the space').count(), 0);

  await ann.go('Members');
  await ann.role('list', 'Users of older releases').getByText('Bob').waitFor();
  await ann.page.getByText('text from before the upgrade can never be erased').waitFor();
  await ann.look('upgrade-offer');
  await upgrade(ann);
  await ann.look('upgrade-done');
  await bob.go('Chat');
  await bob.page.getByRole('link', {name: 'please-update'}).click();
  await bob.page.getByText('reload the page to update it').waitFor();
  await bob.profile.close();

  await ann.page.reload();
  await ready(ann.page);
  assert.deepEqual(await texts(ann.page, stored.channel), stored.messages);
  await ann.go('Documents');
  await ann.role('textbox', 'Document text').getByText(stored.documentText, {exact: true}).waitFor();
  await writeFinal(ann);
  await deleteOldDocument(ann);
  await ann.profile.close();
  await live.kill();
}

async function sealedSpace() {
  const stored = read('recovery-user.json');
  execFileSync(`${home}/lgos-sim`, ['restore', join(files, 'sealed.backup'), '--data', 'sealed']);
  const live = await startLive({listen: stored.listen, data: 'sealed'});
  const owner = await User.open('owner', live.url);
  await owner.restore(join(files, 'recovery.json'), stored.passphrase);
  await owner.message(stored.message);
  await owner.go('Members');
  await owner.page.getByText('No tab of an older release has connected lately').waitFor();
  await upgrade(owner);
  await owner.go('Chat');
  await owner.message(stored.message);
  await writeFinal(owner);
}

await test(async () => {
  await plainSpace();
  await sealedSpace();
});
