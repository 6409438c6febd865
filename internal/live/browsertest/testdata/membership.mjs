// Linked devices, final invitations, names, leaving, and handing over a sealed space.
import assert from 'node:assert/strict';
import {assertAccessible} from './accessible.mjs';
import {startLive, test, until} from './harness.mjs';
import {download, pinned} from './team.mjs';
import {User} from './user.mjs';

const item = (user, list, text) => user.role('list', list).getByRole('listitem').filter({hasText: text});
const messageBy = (user, text) => user.role('log', 'Messages').locator('article').filter({hasText: text});
const unread = user => user.page.evaluate(async () => {
  const {unread, unread_mentions} = await globalThis.lgos.read('view_inbox');
  return `${unread} unread, ${unread_mentions} mentions`;
});

/** Decodes a QR code from the pixels on the screen. */
async function scan(code) {
  const {pixels, width, height} = await code.evaluate(async (_, png) => {
    const image = await createImageBitmap(new Blob([Uint8Array.fromBase64(png)])), {width, height} = image;
    const canvas = new OffscreenCanvas(width, height).getContext('2d');
    canvas.drawImage(image, 0, 0);
    return {pixels: new Uint8Array(canvas.getImageData(0, 0, width, height).data).toBase64(), width, height};
  }, (await code.screenshot()).toString('base64'));
  return pinned('jsqr')(Buffer.from(pixels, 'base64'), width, height, {inversionAttempts: 'dontInvert'})?.data;
}

/** Leaves while the server does not answer, and gives an answer to "Leave anyway?". */
async function leaveWithoutServer(user, answer) {
  user.page.removeAllListeners('dialog');
  await user.press('Leave this space');
  const [question] = await Promise.all([user.page.waitForEvent('dialog'), user.press('Leave')]);
  assert.match(question.message(), /Leave anyway\?$/);
  await question[answer]();
}

await test(async () => {
  const team = await startLive({flags: ['--sealed', '--name', 'Team']});
  const ann = await User.open('ann', team.admin);
  await ann.enter('New channel', 'general');
  await ann.say('From the laptop');
  await ann.setName('Ann');
  assert(await ann.role('button', 'Leave this space').isDisabled(), 'the last owner cannot leave');

  // An invitation admits once its use is final, and then says so. So does a withdrawal.
  const bob = await User.open('bob', await ann.invite({note: 'For Bob'}));
  await bob.say('Hello from Bob');
  await bob.setName('Bob');
  await item(ann, 'Invitations', 'For Bob').getByText('Used up for good').waitFor();
  await ann.invite({note: 'Mistake'});
  await ann.press('Withdraw: Mistake');
  await item(ann, 'Invitations', 'Mistake').getByText('Withdrawn for good').waitFor();

  // A linked device is its user: in rooms, as an author, for mentions and for read markers.
  await ann.page.evaluate(async () => {
    const created = async (request, fields) => Uint8Array.of(...(await globalThis.lgos.write(request, fields)).body.op, 0);
    const channel = await created('create_channel', {name: 'plans'});
    await created('create_room', {title: 'Plans', kind: 'private', channel});
    await created('send_message', {channel, text: 'Only for Ann'});
  });
  await ann.go('Settings');
  await ann.enter("New device's name", 'Work phone');
  const link = await ann.role('textbox', 'Link for the other device').inputValue();
  await assertAccessible(ann, 'link', async () => assert.equal(await scan(ann.role('img', 'QR code of the link')), link));
  const phone = await User.open('phone', link);
  await item(ann, 'Devices', 'Work phone').getByText('Linked').waitFor();
  await ann.press('Rename Work phone');
  await ann.enter('New name', 'Old phone');
  await item(ann, 'Devices', 'Old phone').waitFor();
  await ann.go('Members');
  await ann.go('Settings');
  await assertAccessible(ann, 'devices', () => item(ann, 'Devices', 'Old phone').scrollIntoViewIfNeeded());
  await until('the phone reads the private room', async () => (await phone.canRead(['Only for Ann'])).length === 1);
  assert.deepEqual(await bob.canRead(['Only for Ann']), []);
  await phone.go('Settings');
  await phone.page.getByText('This browser is a linked device of Ann').waitFor();
  await phone.page.getByText('Save your recovery file in the browser that linked this device').waitFor();
  await assertAccessible(phone, 'device-settings');
  await phone.press('Remove Team from this browser');
  await assertAccessible(phone, 'device-removal');
  assert.equal(await phone.page.getByLabel('New passphrase').count(), 0, 'a device offers a recovery file');
  await phone.press('Cancel');
  await bob.go('Chat');
  await bob.say('@Ann are you there');
  await until('both devices have the mention', async () => (await unread(phone)).endsWith('1 mentions') && (await unread(ann)).endsWith('1 mentions'));
  await phone.go('Chat');
  await phone.message('@Ann are you there');
  await until('the laptop has the read marker', async () => await unread(ann) === '0 unread, 0 mentions');
  await phone.say('From the phone');
  await messageBy(bob, 'From the phone').getByText('Ann', {exact: true}).waitFor();

  // A removed device deletes its copy, but not while a server admits it, as one does after a new link.
  let admissions = 0;
  await phone.profile.context.route('**/admission', route => route.fulfill({json: {count: ++admissions}}));
  await ann.press('Remove Old phone');
  await until('the phone has asked the server twice', () => admissions >= 2);
  assert.deepEqual(await phone.canRead(['Only for Ann']), ['Only for Ann']);
  await phone.profile.context.unrouteAll();
  await phone.page.getByText('It has deleted its copy').waitFor();
  await until('its disk is gone', () => phone.page.evaluate(async () => !(await indexedDB.databases()).some(({name}) => name.startsWith('lgos-node-'))));
  await assertAccessible(phone, 'copy-deleted');
  await phone.press('Continue');
  await phone.heading('You need an invitation');
  await phone.profile.close();

  // The founder hands over and leaves. The new owner admits a guest, who sees the names of all authors.
  await ann.go('Members');
  await ann.page.getByLabel('Role of Bob').selectOption({label: 'Owner'});
  await ann.press('Resign as an owner');
  await item(ann, 'Members', 'You').getByText('admin', {exact: true}).waitFor();
  await ann.press('Leave this space');
  await assertAccessible(ann, 'leaving');
  const exported = Object.values(pinned('fflate').unzipSync(await download(ann, 'Export the space')));
  assert.ok(exported.some(file => Buffer.from(file).includes('Only for Ann')), 'the export has the private room');
  await ann.press('Leave');
  await ann.heading('You have left Team');
  await ann.page.reload();
  await ann.heading('You have left Team');
  await assertAccessible(ann, 'left');
  await bob.go('Members');
  await bob.heading('1 member');
  await ann.profile.close();
  const gus = await User.open('gus', await bob.invite({note: 'For Gus', role: 'Guest'}));
  await messageBy(gus, 'From the laptop').getByText('Ann', {exact: true}).waitFor();
  await messageBy(gus, 'Hello from Bob').getByText('Bob', {exact: true}).waitFor();
  await bob.look('handed-over');
  await bob.go('Chat');
  await messageBy(bob, 'From the laptop').getByText('Ann', {exact: true}).waitFor();

  // Without the server, leaving asks again.
  await gus.go('Members');
  team.pause();
  await leaveWithoutServer(gus, 'dismiss');
  await leaveWithoutServer(gus, 'accept');
  await gus.heading('You have left Team');
  const unconfirmed = gus.page.getByText('The server has not confirmed that you left');
  await unconfirmed.waitFor();
  team.resume();
  await unconfirmed.waitFor({state: 'detached'});
});
