// A lone server is restored from a backup that is older than Garden. Ann has a copy of that space, and Bob has dropped his.
import assert from 'node:assert/strict';
import {randomBytes} from 'node:crypto';
import {rmSync, statSync} from 'node:fs';
import {assertAccessible} from './accessible.mjs';
import {lgosSim, startLive, test, until} from './harness.mjs';
import {attach, make, ownerAndMember, visit} from './team.mjs';

const text = 'Newer than the backup';
const file = randomBytes(400_000); // far more than all operations
let live;

const brand = user => user.page.locator('.brand > button');
const isIn = (user, name) => brand(user).filter({hasText: name}).waitFor();
const alert = (user, hasText) => user.page.getByRole('alert').filter({hasText});
const folderOf = space => `restored/spaces/${space.slice(0, 16)}`;
const missing = async () => (await (await fetch(`${live.url}/health`)).json()).founded?.missing;

async function pick(user, name) {
  await brand(user).click();
  await user.role('list', 'Your spaces').getByRole('link', {name}).click();
}

async function closeGarden(user) {
  await until('all is durable', () => user.page.evaluate(() => globalThis.lgos.settle()));
  await pick(user, 'Team');
  await isIn(user, 'Team');
  await user.go('Settings');
}

/** Returns the space's id, and its channel. */
async function foundGarden(ann, bob) {
  await brand(ann).click();
  await ann.page.getByText('Create a space').click();
  await ann.role('textbox', 'Name of the new space').fill('Garden');
  await ann.page.getByLabel('Kind').selectOption({label: 'Project'});
  await ann.press('Create');
  await isIn(ann, 'Garden');
  await ann.setName('Ann Lee');
  await bob.page.goto(await ann.invite({note: 'Bob'}));
  await isIn(bob, 'Garden');
  const channel = await make(ann, 'create_channel', {name: 'seeds'});
  await visit(ann, `chat/${channel}`);
  await attach(ann, ['seeds.bin', file]);
  await ann.say(text);
  return {space: await ann.page.evaluate(() => Uint8Array.fromBase64(globalThis.lgos.spaceID).toHex()), channel};
}

async function comesBack(ann, bob, channel) {
  await ann.press('Drop the copy of Garden');
  await alert(ann, 'This browser keeps Garden: its server has lost it').waitFor();
  await ann.page.getByText('Its server has lost it: open it to send your copy').waitFor();
  await alert(ann, 'This browser keeps Garden').scrollIntoViewIfNeeded();
  await assertAccessible(ann, 'lost-settings');
  assert.equal(await missing(), 1);

  await pick(bob, 'Garden');
  await bob.heading('The server has lost Garden');
  await assertAccessible(bob, 'lost-without-copy');

  // Ann's node must not send its copy before her page has asked the server.
  let maySignal = false;
  await ann.page.routeWebSocket('**/signal', socket => maySignal ? socket.connectToServer() : socket.close());
  await pick(ann, 'Garden');
  await alert(ann, 'The server has lost this space.').waitFor();
  await assertAccessible(ann, 'lost-banner');
  maySignal = true;

  await isIn(bob, 'Garden');
  await visit(bob, `chat/${channel}`);
  await bob.message(text);
  await alert(ann, 'The server has lost this space.').waitFor({state: 'detached'});
  assert.equal(await missing(), 0);
  await bob.say('It is back');
}

async function fills(ann, channel) {
  await live.kill();
  await live.restart(['--space-store', '1MB']);
  for (let i = 0; i < 270; i++) await make(ann, 'send_message', {text: 'x'.repeat(4000)}, {channel});
  await alert(ann, 'The server has no room for this space.').waitFor();
  await ann.look('full-banner');
}

async function staysRemoved(ann, space) {
  await live.kill();
  rmSync(folderOf(space), {recursive: true});
  await live.restart();
  await alert(ann, 'The server no longer has this space.').waitFor();
  await ann.look('gone-banner');
  assert.equal(await missing(), undefined);
}

await test(async () => {
  live = await startLive({flags: ['--sealed', '--name', 'Team']});
  const [ann, bob] = await ownerAndMember(live);
  lgosSim('backup', 'night.backup', '--data', 'live');
  const {space, channel} = await foundGarden(ann, bob);
  await closeGarden(ann);
  await closeGarden(bob);
  await bob.press('Drop the copy of Garden');
  await bob.page.getByText('Dropped from this browser').waitFor();

  await live.kill();
  lgosSim('restore', 'night.backup', '--data', 'restored');
  live = await startLive({data: 'restored', listen: new URL(live.url).host});
  await comesBack(ann, bob, channel);
  await until('the server has the file again', () => statSync(`${folderOf(space)}/beacon.db`).size > file.length);
  await bob.profile.context.close();
  await fills(ann, channel);
  await staysRemoved(ann, space);
});
