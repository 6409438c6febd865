// A WAV file is Ann's microphone. It reaches Bob as sound, and as an English caption that matches a pattern.
import assert from 'node:assert/strict';
import {recordingStored, saveRecordings, startLive, test, until} from './harness.mjs';
import {addMember, createRoom, lookBoth, openRoom, participants} from './rooms.mjs';
import {hears, hearsSilence, microphoneOf, readWAV, tapLoudspeaker} from './sound.mjs';
import {all, User} from './user.mjs';

const [clip, pattern] = process.argv.slice(2);

/** Gives a page voices that speak until the test says so. A headless Chromium has none. */
const installVoices = (page, voices) => page.evaluate(voices => {
  globalThis.said ??= [];
  globalThis.SpeechSynthesisUtterance = class {
    constructor(text) {
      this.text = text;
    }
  };
  Object.assign(speechSynthesis, {getVoices: () => voices, speak: utterance => globalThis.said.push(utterance), cancel() {}});
  speechSynthesis.dispatchEvent(new Event('voiceschanged'));
}, voices);

await test(async () => {
  const live = await startLive({flags: ['--record', 'beacon']});
  const sound = readWAV(clip);
  // Ann's browser optimizes WebAssembly as usual, since it runs the model.
  const optimized = {args: [...microphoneOf(sound, 3).args, '--js-flags=--wasm-tier-up --wasm-dynamic-tiering']};
  const users = await Promise.all([User.open('ann', live.invite, {record: true, ...optimized}), User.open('bob', live.invite, {record: true})]);
  const [ann, bob] = users;
  await Promise.all([ann.setName('Ann'), bob.setName('Bob')]);
  await createRoom(ann, 'Moscow', 'Private');
  await addMember(ann, 'Bob');
  await openRoom(bob, 'Moscow');
  await tapLoudspeaker(bob.page);
  await bob.page.evaluate(() => {
    const {setTargetAtTime} = AudioParam.prototype;
    AudioParam.prototype.setTargetAtTime = function (volume, ...rest) {
      globalThis.volume = volume;
      return setTargetAtTime.call(this, volume, ...rest);
    };
  });
  const remoteVoice = {name: 'remote', lang: 'en-US', localService: false, default: true};
  await installVoices(bob.page, [remoteVoice, {name: 'russian', lang: 'ru-RU', localService: true}]);
  await ann.press('Call');
  await bob.press('Join');
  await all(users, user => participants(user, 2));
  console.error(`Bob hears the clip with a correlation of ${(await hears(bob.page, sound)).toFixed(2)}`);

  const modelRequests = user => user.profile.requested.filter(path => path.startsWith('/models/'));
  const translation = ann.page.getByLabel('Translate my speech into English');
  await translation.selectOption('speech.translate');
  await ann.role('button', 'Download').waitFor();
  assert.deepEqual(modelRequests(ann), []);
  await ann.press('Download');
  const captions = bob.role('log', 'Captions').locator('.caption-text');
  await captions.filter({hasText: new RegExp(pattern, 'i')}).first().waitFor();
  console.error(`Bob reads: ${(await captions.allTextContents()).join(' | ')}`);
  await bob.page.getByText('This browser has no English voice that runs on this device').waitFor();
  assert.equal(await bob.page.evaluate(() => globalThis.said.length), 0);

  // With a local voice, the next caption is read aloud, and the call is quieter meanwhile.
  await installVoices(bob.page, [remoteVoice, {name: 'local', lang: 'en-GB', localService: true}]);
  const spoken = await until('the voice speaks', () => bob.page.evaluate(() => globalThis.said.map(({text, voice}) => [text, voice.name]).at(0)));
  assert.ok((await captions.allTextContents()).includes(spoken[0]) && spoken[1] === 'local', String(spoken));
  assert.equal(await bob.page.evaluate(() => globalThis.volume), 0.25);
  await lookBoth(ann, 'calls-translating');
  await ann.press('Mute');
  await translation.selectOption(''); // which opens the microphone again
  await ann.role('button', 'Unmute').waitFor();
  await hearsSilence(bob.page);
  await lookBoth(bob, 'calls-translated');
  assert.equal(await bob.page.evaluate(() => {
    globalThis.said.forEach(utterance => utterance.onend());
    return globalThis.volume;
  }), 1);
  assert.deepEqual(modelRequests(bob), []);

  await all(users, user => user.press('Leave'));
  await all(users, user => recordingStored(user.page));
  await all(users, user => saveRecordings(user, ['running']));
});
