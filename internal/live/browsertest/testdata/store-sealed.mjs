// Leaves in the working folder what a release stores of two sealed spaces. scripts/snapshot-release.sh runs it, with the folder of
// v0.3's files as the argument.
import {createDecipheriv, pbkdf2Sync, randomInt} from 'node:crypto';
import {cpSync, readFileSync, renameSync, rmSync, writeFileSync} from 'node:fs';
import {join} from 'node:path';
import {exportDatabases, makeKeysExtractable} from './databases.mjs';
import {allFinal, lgosSim, startLive, test, until} from './harness.mjs';
import {attach} from './team.mjs';
import {agree, all, User} from './user.mjs';

const olderFiles = process.argv[2];
const readOlder = name => JSON.parse(readFileSync(join(olderFiles, name), 'utf8'));

/** The most that a charter allows. The stored beacon empties the trash once this has passed on the real clock. */
const longestRetentionMs = 3650 * 24 * 3_600_000;

async function stop(live, data) {
  await live.kill();
  for (const path of ['profiles', `${data}/server.lock`, `${data}/beacon.db.sock`]) rmSync(path, {recursive: true});
}

/** Stores the data folder of a new space, a backup of that, and the owner's recovery file. stored-recovery.mjs opens them. */
async function storeNewSpace() {
  // The recovery file names its server, so the test needs the same port. The system assigns none in this range.
  const listen = `127.0.0.1:${randomInt(20000, 30000)}`;
  const message = 'Stored in a sealed space', passphrase = 'a throwaway passphrase, grün';
  const live = await startLive({data: 'sealed', listen, flags: ['--sealed', '--name', 'Stored team']});
  const ann = await User.open('ann', live.admin);
  await ann.enter('New channel', 'general');
  await ann.say(message);
  renameSync(await ann.saveRecovery(passphrase), 'recovery.json');
  writeFileSync('recovery-user.json', JSON.stringify({listen, passphrase, message, identity: await ann.identity()}));
  await allFinal(ann.page);
  await ann.profile.close();

  lgosSim('backup', 'sealed.backup', '--data', 'sealed');
  await stop(live, 'sealed');
}

/** Returns the seed of the first identity in a recovery file, in base64. */
function seedIn({salt, iterations, content}, passphrase) {
  const key = pbkdf2Sync(passphrase, Buffer.from(salt, 'base64'), iterations, 32, 'sha256');
  const bytes = Buffer.from(content, 'base64');
  const cipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(0, 12)).setAuthTag(bytes.subarray(-16));
  const [space] = JSON.parse(Buffer.concat([cipher.update(bytes.subarray(12, -16)), cipher.final()]));
  return space.identity;
}

async function openExportable(name, url) {
  const user = await User.open(name, 'about:blank');
  await user.profile.context.addInitScript(makeKeysExtractable);
  await user.page.goto(url);
  return user;
}

async function exportProfile(user, live) {
  const identity = await user.identity();
  await user.page.goto(live.url + '/app.css'); // the same origin, without a node
  const databases = JSON.parse(await exportDatabases(user.page));
  const local = await user.page.evaluate(() => ({...localStorage}));
  writeFileSync(`team/${user.profile.name}.json`, JSON.stringify({identity, databases, local}));
}

/** Repeats an owner's request while its reply is unknown. */
const askBeacon = (user, request, fields = {}) => until(`the beacon has answered ${request}`, () => user.page.evaluate(async ([request, fields]) => {
  const {body} = await globalThis.lgos.write(request, fields);
  return !body.unknown;
}, [request, fields]));

async function addOwner(ann) {
  const bob = await User.open('bob', await ann.invite({note: 'For Bob'}));
  await bob.say('From Bob');
  await bob.setName('Bob');
  await ann.page.getByLabel('Role of Bob').selectOption({label: 'Owner'});
  await bob.role('button', 'Resign as an owner').waitFor();
  return bob;
}

async function linkPhone(ann) {
  await ann.go('Settings');
  await ann.press('Link a device');
  const phone = await openExportable('phone', await ann.role('textbox', 'Link for the other device').inputValue());
  await phone.go('Settings');
  await phone.page.getByText('This browser is a linked device of Ann').waitFor();
  await phone.go('Chat');
  await phone.say('From the phone');
  await phone.go('Settings');
  return phone;
}

/** Deletes two messages, and has one of them erased. */
async function deleteAndErase(ann) {
  await ann.go('Chat');
  for (const text of ['In the trash', 'Erased']) {
    await ann.say(text);
    const message = ann.role('log', 'Messages').locator('article').filter({hasText: text});
    await message.hover();
    await message.getByRole('button', {name: 'Delete message'}).click();
  }
  await ann.go('Trash');
  await ann.press('Erase now: Erased');
  await ann.press('Erase');
  await until('the text is erased', async () => await ann.storage('erased') > 0);
}

/** Waits until all have the same operations, all of them final, and no node writes any more by itself. */
function settle(users) {
  const longestDelayMs = 12_000; // a node schedules an erasure within 10 s
  const operations = () => agree(users, user => user.storage('operations'), []);
  return until('the space is idle', async () => {
    await all(users, user => allFinal(user.page));
    const before = await operations();
    await users[0].page.waitForTimeout(longestDelayMs);
    return await operations() === before;
  });
}

/**
 * Upgrades v0.3's space, and uses all that charter version 3 adds. It stores the data folder, two profiles and an export in the
 * folder team. internal/repotest/release/team.go and stored-profile.mjs open them.
 */
async function storeTeam() {
  const {listen, passphrase, message} = readOlder('recovery-user.json');
  cpSync(join(olderFiles, 'sealed'), 'team/data', {recursive: true});
  const live = await startLive({data: 'team/data', listen});
  const ann = await openExportable('ann', live.url);
  await ann.restore(join(olderFiles, 'recovery.json'), passphrase);
  await ann.message(message);
  await askBeacon(ann, 'upgrade_space', {retention_ms: longestRetentionMs});
  await ann.setName('Ann');

  const bob = await addOwner(ann);
  await all([ann, bob], user => allFinal(user.page));
  await askBeacon(bob, 'force_checkpoint');
  const phone = await linkPhone(ann);
  await deleteAndErase(ann);

  await ann.go('Chat');
  await ann.role('textbox', 'Message').fill('Half a message');
  await attach(ann, ['unsent.txt', Buffer.from('An unsent file')]);
  await ann.role('button', 'Do not send unsent.txt').waitFor();
  await settle([ann, bob, phone]);

  const bundle = await ann.page.evaluate(async () => (await globalThis.lgos.read('export_space')).bundle.toBase64());
  writeFileSync('team/team.space', Buffer.from(bundle, 'base64'));
  const channel = await ann.page.evaluate(async () => (await globalThis.lgos.read('view_inbox')).channels[0].channel.toBase64());
  const {genesis} = readOlder('sealed/server.json');
  writeFileSync('team/team.json', JSON.stringify({genesis, channel, seed: seedIn(readOlder('recovery.json'), passphrase)}));
  await all([ann, phone], user => exportProfile(user, live));
  await all([ann, bob, phone], user => user.profile.close());
  await stop(live, 'team/data');
}

await test(async () => {
  await storeNewSpace();
  await storeTeam();
});
