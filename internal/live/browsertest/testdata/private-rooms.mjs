// A private room is for its members alone, and outlasts its creator. The Go test checks the recordings.
import assert from 'node:assert/strict';
import {becomes, keepRecordings} from './forms.mjs';
import {startLive, test} from './harness.mjs';
import {addMember, createRoom, lookBoth, openRoom, roomLink} from './rooms.mjs';
import {all, User} from './user.mjs';

const channels = user => user.role('navigation', 'Channels').getByRole('link');
const channelNames = async user => (await channels(user).locator('.label').allTextContents()).toSorted();
const badge = (user, section) => user.role('navigation', 'Sections').getByRole('link', {name: section}).locator('.badge').allTextContents();
const manager = user => user.role('list', 'Room members').getByRole('listitem').filter({hasText: 'manager'}).locator('strong').allTextContents();
const finds = (user, text) => user.page.evaluate(async text => (await globalThis.lgos.read('query', {query: `*[*~"${text}"] | count`})).total > 0, text);

async function join(name, link) {
  const user = await User.open(name.toLowerCase(), link, {record: true});
  await user.setName(name);
  return user;
}

async function seesChannels(user, names) {
  await user.go('Chat');
  await becomes(`Chat lists ${names}`, () => channelNames(user), names);
}

await test(async () => {
  const live = await startLive({flags: ['--sealed', '--record', 'beacon']});
  const ann = await join('Ann', live.admin);
  const link = await ann.invite({note: 'The team', uses: 2});
  const [bob, cat] = await all(['Bob', 'Cat'], name => join(name, link));

  // Ann, who is outside, sees neither the room's title nor its channel. Its members see both, with a lock.
  await createRoom(bob, 'Salaries', 'Private');
  await addMember(bob, 'Cat');
  await bob.go('Chat');
  await bob.enter('New channel', 'general');
  await seesChannels(ann, ['general']);
  await seesChannels(cat, ['Salaries', 'general']);
  assert.equal(await channels(cat).filter({hasText: 'Salaries'}).getByRole('img', {name: 'Members only'}).count(), 1);
  await channels(cat).filter({hasText: 'Salaries'}).click();
  await lookBoth(cat, 'rooms-in-chat');
  await ann.go('Hub');
  await ann.page.getByText('#general').first().waitFor();
  assert.equal(await ann.page.getByText('Salaries').count(), 0);
  assert.equal(await finds(ann, 'Salaries'), false);
  await ann.look('rooms-hub-outside');

  // A room's unread messages count for Messenger.
  await cat.go('Members');
  await openRoom(bob, 'Salaries');
  await bob.say('Raises are due');
  await becomes('Messenger has the badge', () => badge(cat, 'Messenger'), ['1']);
  assert.deepEqual(await badge(cat, 'Chat'), []);

  await cat.go('Messenger');
  await cat.role('link', 'Search').click();
  await cat.page.getByText('Your searches are saved and cannot be erased, but only you can read them.').waitFor();

  // Cat takes over when its creator is removed from the space, and Chat follows the new title.
  await ann.go('Members');
  await ann.press('Remove Bob');
  await openRoom(cat, 'Salaries');
  await cat.press('Members');
  await becomes('Cat manages the room', () => manager(cat), ['Cat']);
  await cat.enter('Title of the room', 'Budget');
  await cat.heading('Budget');
  await lookBoth(cat, 'rooms-manager');
  await addMember(cat, 'Ann');
  await seesChannels(ann, ['Budget', 'general']);
  await openRoom(ann, 'Budget');
  await ann.message('Raises are due');

  // The manager leaves. Ann then deletes the room, which takes its title and its messages out of Chat.
  await cat.press('Members');
  await cat.press('Leave the room');
  await roomLink(cat, 'Budget').waitFor({state: 'detached'});
  await seesChannels(cat, ['general']);
  await ann.press('Members');
  await becomes('Ann manages the room', () => manager(ann), ['Ann']);
  await ann.press('Delete the room');
  await seesChannels(ann, ['general']);
  await keepRecordings([ann, bob, cat]);
});
