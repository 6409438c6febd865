// Linked devices, final invitations, names, leaving, and handing over a sealed space.
import assert from 'node:assert/strict';
import {startLive, test, until} from './harness.mjs';
import {User} from './user.mjs';

const item = (user, list, text) => user.role('list', list).getByRole('listitem').filter({hasText: text});
const messageBy = (user, text) => user.role('log', 'Messages').locator('article').filter({hasText: text});
const unread = user => user.page.evaluate(async () => {
  const {unread, unread_mentions} = await globalThis.lgos.read('view_inbox');
  return `${unread} unread, ${unread_mentions} mentions`;
});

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
  await ann.press('Link a device');
  const phone = await User.open('phone', await ann.role('textbox', 'Link for the other device').inputValue());
  await item(ann, 'Devices', 'Linked').waitFor();
  await ann.look('devices');
  await until('the phone reads the private room', async () => (await phone.canRead(['Only for Ann'])).length === 1);
  assert.deepEqual(await bob.canRead(['Only for Ann']), []);
  await phone.go('Settings');
  await phone.page.getByText('This browser is a linked device of Ann').waitFor();
  await bob.go('Chat');
  await bob.say('@Ann are you there');
  await until('both devices have the mention', async () => (await unread(phone)).endsWith('1 mentions') && (await unread(ann)).endsWith('1 mentions'));
  await phone.go('Chat');
  await phone.message('@Ann are you there');
  await until('the laptop has the read marker', async () => await unread(ann) === '0 unread, 0 mentions');
  await phone.say('From the phone');
  await messageBy(bob, 'From the phone').getByText('Ann', {exact: true}).waitFor();
  await ann.page.getByRole('button', {name: /^Remove Ann \(device/}).click();
  await phone.heading('You have no role in this space');
  await phone.profile.close();

  // The founder hands over and leaves. The new owner admits a guest, who sees the names of all authors.
  await ann.go('Members');
  await ann.page.getByLabel('Role of Bob').selectOption({label: 'Owner'});
  await ann.press('Resign as an owner');
  await item(ann, 'Members', 'You').getByText('admin', {exact: true}).waitFor();
  await ann.look('leaving');
  await ann.press('Leave this space');
  await ann.heading('You have no role in this space');
  await bob.go('Members');
  await bob.heading('1 member');
  await ann.profile.close();
  const gus = await User.open('gus', await bob.invite({note: 'For Gus', role: 'Guest'}));
  await messageBy(gus, 'From the laptop').getByText('Ann', {exact: true}).waitFor();
  await messageBy(gus, 'Hello from Bob').getByText('Bob', {exact: true}).waitFor();
  await bob.look('handed-over');
  await bob.go('Chat');
  await messageBy(bob, 'From the laptop').getByText('Ann', {exact: true}).waitFor();
});
