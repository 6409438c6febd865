// Joining, and the ownership of a profile's store by one tab.
import assert from 'node:assert/strict';
import {createChannel, send, texts} from './chat.mjs';
import {Profile, ready, recordingStored, startLive, status, test, until} from './harness.mjs';

const heading = (page, name) => page.getByRole('heading', {name, exact: true}).waitFor();
const phase = (page, wanted) => until(`the tab's phase is ${wanted}`, async () => (await status(page)).phase === wanted);
const identity = page => page.evaluate(() => globalThis.lgos.identity.toHex());

await test(async () => {
  const live = await startLive();
  const ann = await Profile.launch('ann');

  // Without an invitation, with a wrong one, and with the right one pasted into the same tab.
  const first = await ann.open(live.url);
  await heading(first, 'You need an invitation');
  await first.goto(`${live.url}/#join=wrong`);
  await first.getByText('The server refused the invitation').waitFor();
  await first.goto(live.invite);
  await ready(first);
  assert.doesNotMatch(first.url(), /join=/);
  assert.equal((await status(first)).recording, false);
  const channel = await createChannel(first, 'general');
  await send(first, channel, 'one');
  await assert.rejects(send(first, channel, ''), /text/);
  await first.evaluate(channel => {
    globalThis.lgos.subscribe('view_chat', {channel: Uint8Array.fromHex(channel)}, view => { globalThis.shown = view.messages.length; });
  }, channel);

  // A second tab is the same user, says where the store is, and makes no connection.
  const second = await ann.open(live.invite);
  await heading(second, 'Open in another tab');
  assert.equal(await identity(second), await identity(first));
  assert.deepEqual(await second.evaluate(() => [globalThis.transports.peers.length, globalThis.transports.signaling.sent]), [0, 0]);
  const waited = send(second, channel, 'two'); // a request waits until its tab has the store

  // It takes over while the first is writing. Whatever the first was told is on the disk, and nothing is there twice.
  await first.evaluate(channel => {
    globalThis.accepted = [];
    globalThis.burst = async () => {
      for (let i = 0; ; i++) {
        await globalThis.lgos.write('send_message', {channel: Uint8Array.fromHex(channel), text: `burst ${i}`});
        globalThis.accepted.push(`burst ${i}`);
        if (i === 3) new BroadcastChannel('writing').postMessage(null);
      }
    };
  }, channel);
  await second.evaluate(() => { new BroadcastChannel('writing').onmessage = () => globalThis.lgos.takeOver(); });
  assert.equal(await first.evaluate(() => globalThis.burst().catch(denial => denial.code)), 'interrupted');
  await heading(first, 'Open in another tab');
  await waited;
  const held = await texts(second, channel);
  for (const text of ['one', 'two', ...await first.evaluate(() => globalThis.accepted)]) {
    assert.equal(held.filter(t => t === text).length, 1, text);
  }

  // The button takes it back, and the first tab's subscription resumes.
  await first.getByRole('button', {name: 'Use it here'}).click();
  await phase(second, 'elsewhere');
  await send(first, channel, 'three');
  await until('the subscription shows the new message', async () => await first.evaluate(() => globalThis.shown) === held.length + 1);

  // When the owner closes, the tab that waits has the store.
  await first.close();
  await phase(second, 'running');
  assert.deepEqual(await texts(second, channel), [...held, 'three']);
  assert.deepEqual(await second.evaluate(() => globalThis.lgos.recordings()), []);

  // A tab that has not noticed a takeover cannot write. A later boot's number stands in for the other tab.
  await second.evaluate(async () => {
    const {name} = (await indexedDB.databases()).find(d => d.name.startsWith('lgos-node-'));
    const database = await new Promise(opened => { indexedDB.open(name).onsuccess = e => opened(e.target.result); });
    await new Promise(stored => {
      database.transaction('meta', 'readwrite').objectStore('meta').put(1000, 'life').transaction.oncomplete = stored;
    });
  });
  await assert.rejects(send(second, channel, 'too late'), /could not be saved: disk failed/);
  await second.evaluate(() => globalThis.lgos.setRecording(true));
  await second.reload();
  await phase(second, 'running');
  assert.deepEqual(await texts(second, channel), [...held, 'three']);

  // Deleting the recordings stops the one that is in progress.
  await recordingStored(second);
  await second.evaluate(() => globalThis.lgos.deleteRecordings());
  await until('the recording has stopped', async () => !(await status(second)).recording);
  assert.deepEqual(await second.evaluate(() => globalThis.lgos.recordings()), []);

  // A setup that the node rejects is an error on the page, which lets go of the store.
  await second.evaluate(async () => {
    const database = await new Promise(opened => { indexedDB.open('lgos-profile').onsuccess = e => opened(e.target.result); });
    const entries = database.transaction('entries', 'readwrite').objectStore('entries');
    entries.get('spaces').onsuccess = ({target: {result: [space]}}) => entries.put([{...space, admission: {...space.admission, issuer: ''}}], 'spaces');
    await new Promise(stored => { entries.transaction.oncomplete = stored; });
  });
  await second.reload();
  await heading(second, 'This tab has stopped');
  assert.match(ann.problems.pop(), /issuer: 0 bytes, want 32.*open an invitation link again/);
  await assert.rejects(texts(second, channel), /This tab has stopped/);
  await until('the lock is free', () => second.evaluate(async () => (await navigator.locks.query()).held.length === 0));
  await second.goto(live.invite);
  await until('the link has repaired it', async () => (await status(second)).beacon);
  assert.deepEqual(await texts(second, channel), [...held, 'three']);
});
