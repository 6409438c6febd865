// A tab updates to a published node, refuses tampered ones, passes over one that cannot start, and follows a rollback.
import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {cpSync, mkdirSync, readFileSync, writeFileSync} from 'node:fs';
import {gzipSync} from 'node:zlib';
import {home, lgosSim, recordingStored, saveRecordings, startLive, status, test, until} from './harness.mjs';
import {addLAN, beginNetwork} from './network.mjs';
import {User} from './user.mjs';

const bundledWords = 'seed must be 32 bytes';

/** Writes a built page's node and its description into a folder, and returns its hash. */
function writeBuild(folder, wasm) {
  const packed = gzipSync(wasm, {level: 1}), hash = createHash('sha256').update(packed).digest();
  mkdirSync(folder);
  writeFileSync(`${folder}/node.wasm.gz`, packed);
  writeFileSync(`${folder}/node.json`, JSON.stringify({...JSON.parse(readFileSync('web/node.json')), hash: hash.toString('base64')}));
  return hash.toString('hex');
}

/** Writes a build whose node differs in the words of one denial, so that a tab can show which code it runs. */
function buildSaying(folder, words) {
  const wasm = readFileSync('web/node.wasm');
  assert.equal(words.length, bundledWords.length);
  wasm.write(words, wasm.indexOf(bundledWords));
  return writeBuild(folder, wasm);
}

const publish = (...flags) => lgosSim('publish', '--to', 'web', ...flags);

await test(async () => {
  beginNetwork();
  addLAN();
  cpSync(`${home}/web`, 'web', {recursive: true});
  const live = await startLive({flags: ['--sealed', '--assets', 'web', '--record', 'beacon']});
  const ann = await User.open('ann', live.admin, {record: true});
  await ann.enter('New channel', 'general');
  await ann.say('Before any release');

  const release = async () => (await status(ann.page)).release;
  const words = () => ann.page.evaluate(() => globalThis.lgos.read('sign_in', {seed: new Uint8Array(1)}).catch(denial => denial.message));
  const reload = async () => {
    await ann.page.reload();
    await ann.go('Settings');
  };
  const restartInto = async hash => {
    await until('the update is ready', async () => (await release()).next === hash);
    await Promise.all([ann.page.waitForEvent('load'), ann.press('Restart now')]);
  };

  // The tab checks at its start, and runs the release from the next.
  const first = buildSaying('first', 'seed must be 32 BYTES');
  publish('--from', 'first', '--root-key', 'root-key.json');
  await reload();
  await ann.role('button', 'Restart now').waitFor();
  await ann.look('update');
  await restartInto(first);
  await ann.go('Chat');
  await ann.message('Before any release');
  await ann.say('With the first release');
  assert.equal((await release()).running, first);
  await recordingStored(ann.page);
  await saveRecordings(ann, ['closed', 'closed', 'running']); // before the request whose reply another build would not repeat
  assert.match(await words(), /32 BYTES/);
  await ann.page.evaluate(() => globalThis.lgos.setRecording(false));

  // An altered artefact, and then a release that another key has signed, with that key named as the publisher's.
  const second = buildSaying('second', 'SEED MUST BE 32 bytes');
  publish('--from', 'second');
  const artefact = `web/update/artefact/${second}`, genuine = readFileSync(artefact);
  buildSaying('forged', 'seed must be FORGED!!');
  cpSync('forged/node.wasm.gz', artefact);
  await reload();
  await ann.page.getByText('An update was refused: the artefact does not match its hash').waitFor();
  cpSync('web/update', 'genuine-update', {recursive: true});
  lgosSim('publish', '--to', 'forged', '--key', 'thief.json', '--root-key', 'thief-root.json');
  cpSync('forged/update', 'web/update', {recursive: true});
  await reload();
  await ann.page.getByText(/An update was refused: .*signed/).waitFor();
  await ann.page.getByText('names another publisher').scrollIntoViewIfNeeded();
  await ann.look('refused');
  assert.match(await words(), /32 BYTES/);

  // The offline key appoints a new signing key, and the tab follows it.
  cpSync('genuine-update', 'web/update', {recursive: true});
  writeFileSync(artefact, genuine);
  publish('--renew', '--root-key', 'root-key.json');
  await reload();
  await restartInto(second);
  await ann.go('Settings');
  assert.match(await words(), /SEED MUST BE/);

  // A release that does not start leaves the tab on the one before, from where it learns of the rollbacks.
  const broken = writeBuild('broken', Buffer.from('no WebAssembly'));
  publish('--from', 'broken');
  await reload();
  await restartInto(broken);
  await ann.page.getByText('did not start, so this tab has gone back').waitFor();
  assert.match(ann.profile.problems.splice(0).join(), /WebAssembly/);
  assert.doesNotMatch(await words(), /FORGED/);
  publish('--rollback');
  publish('--rollback');
  await reload();
  await restartInto(first);
  await ann.go('Chat');
  assert.match(await words(), /32 BYTES/);
  await ann.message('With the first release');
  await ann.say('After the rollback');
  await until('all writes are durable', async () => (await status(ann.page)).pending === 0);
});
