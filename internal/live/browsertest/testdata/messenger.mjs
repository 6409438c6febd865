// Two users talk, share a file and call each other in a private room. The Go test checks the recordings.
import assert from 'node:assert/strict';
import {randomBytes} from 'node:crypto';
import {readFileSync} from 'node:fs';
import {recordingStored, saveRecordings, startLive, test} from './harness.mjs';
import {addMember, createRoom, lookBoth, openRoom, participants, roomLink} from './rooms.mjs';
import {babble, hears, hearsSilence, microphoneOf, tapLoudspeaker} from './sound.mjs';
import {all, User} from './user.mjs';

const sees = (user, text) => user.page.getByText(text).first().waitFor();

await test(async () => {
  const live = await startLive({flags: ['--record', 'beacon']});
  const sound = babble(), microphone = microphoneOf(sound, 1);
  const users = await all(['ann', 'bob'], name => User.open(name, live.invite, {record: true, ...microphone}));
  const [ann, bob] = users;
  await Promise.all([ann.setName('Ann'), bob.setName('Bob')]);

  // Bob sees a team room but cannot read it, and sees the private one only as its member.
  await createRoom(ann, 'Plans', 'Private');
  await ann.enter('Message', 'Book the <b>venue</b> by Friday');
  await createRoom(ann, 'Board', 'Team');
  await openRoom(bob, 'Board');
  await bob.heading('Only members can read this room');
  assert.equal(await roomLink(bob, 'Plans').count(), 0);
  await openRoom(ann, 'Plans');
  await addMember(ann, 'Bob');
  await openRoom(bob, 'Plans');
  await sees(bob, 'Book the <b>venue</b> by Friday');
  await bob.enter('Message', 'The venue is booked, and I will bring the budget');
  await sees(ann, 'The venue is booked');
  await ann.press('Summarize');
  await bob.page.locator('.chat-hints > *').first().waitFor();
  await lookBoth(bob, 'calls-room');

  const data = randomBytes(100_000);
  await all(users, user => user.press('Files'));
  const share = (name, buffer) => ann.page.getByLabel('Share a file').setInputFiles({name, mimeType: 'application/octet-stream', buffer});
  await share('film.bin', Buffer.alloc(26_000_000));
  await sees(ann, 'Could not share film.bin: it has 26.0 MB, and the limit is 25.0 MB.');
  await ann.press('Dismiss');
  await share('agenda.bin', data);
  const [download] = await Promise.all([bob.page.waitForEvent('download'), bob.press('Download agenda.bin')]);
  assert.deepEqual(readFileSync(await download.path()), data);
  await bob.press('Keep agenda.bin');
  await sees(ann, 'kept on 2 devices');
  await lookBoth(ann, 'calls-files');
  await ann.press('Withdraw agenda.bin');
  await bob.heading('No files yet');
  await all(users, user => user.press('Conversation'));

  await bob.role('link', 'Search').click();
  await bob.enter('Words to find', 'budget');
  await bob.role('list', 'Results').getByText('The venue is booked').waitFor();
  await lookBoth(bob, 'calls-search');
  await bob.role('link', 'Devices').click();
  await bob.enter('Name of this browser', 'Laptop');
  await bob.role('list', 'Devices').getByText('Laptop').waitFor();
  assert.equal(await bob.role('list', 'Devices').getByRole('listitem').count(), 1);
  await lookBoth(bob, 'calls-devices');
  await bob.role('link', 'New room').click();
  await lookBoth(bob, 'calls-new-room');
  await openRoom(bob, 'Plans');

  // Bob's browser first lacks WebCodecs, and then he denies the microphone. He still hears Ann.
  await all(users, user => tapLoudspeaker(user.page));
  await ann.press('Call');
  await bob.page.evaluate(() => {
    globalThis.hidden = {AudioEncoder: globalThis.AudioEncoder};
    delete globalThis.AudioEncoder;
    navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException('Permission denied', 'NotAllowedError'));
  });
  await bob.press('Join');
  await sees(bob, 'Could not join the call: this browser lacks WebCodecs');
  await bob.press('Dismiss');
  await bob.page.evaluate(() => void Object.assign(globalThis, globalThis.hidden));
  await bob.press('Join');
  await sees(bob, 'The microphone is blocked.');
  await all(users, user => participants(user, 2));
  console.error(`Bob hears Ann with a correlation of ${(await hears(bob.page, sound)).toFixed(2)}`);
  await ann.enter('Caption', 'Can you hear me, <i>Bob</i>?');
  await bob.role('log', 'Captions').getByText('Can you hear me, <i>Bob</i>?').waitFor();
  await lookBoth(bob, 'calls-listening');

  // With the server stopped, the frames can only pass between the tabs.
  await ann.press('Mute');
  await hearsSilence(bob.page);
  live.pause();
  await bob.page.evaluate(() => delete navigator.mediaDevices.getUserMedia);
  await bob.press('Try again');
  await bob.go('Hub');
  await hears(ann.page, sound);
  live.resume();
  await lookBoth(bob, 'calls-bar');
  await lookBoth(ann, 'calls-call');
  await bob.role('complementary', 'Your call').getByRole('link').click();

  // Removing Bob from the room ends his call.
  await ann.press('Members');
  await lookBoth(ann, 'calls-members');
  await ann.press('Remove Bob');
  await sees(bob, 'Could not stay in the call: you were removed from its room');
  await roomLink(bob, 'Plans').waitFor({state: 'detached'});
  await participants(ann, 1);
  await ann.press('Leave');
  await ann.enter('Title of the room', 'Old plans');
  await ann.heading('Old plans');
  await ann.press('Delete the room');
  await roomLink(ann, 'Old plans').waitFor({state: 'detached'});

  await all(users, user => recordingStored(user.page));
  await all(users, user => saveRecordings(user, ['running']));
});
