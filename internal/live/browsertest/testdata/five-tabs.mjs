// Five profiles send messages in turns, at a steady rate, until all have all of them. The script leaves the recordings of
// the tabs and the beacon in its folder, and prints what the browsers measured as JSON.
// Usage: five-tabs.mjs TABS MESSAGES MILLISECONDS_BETWEEN SETTLE_MILLISECONDS
import assert from 'node:assert/strict';
import {setTimeout as sleep} from 'node:timers/promises';
import {createChannel, texts} from './chat.mjs';
import {Profile, ready, recordingStored, saveRecordings, startLive, status, test, traffic, until} from './harness.mjs';

const [tabs, messages, interval, settle] = process.argv.slice(2).map(Number);
const sum = numbers => numbers.reduce((a, b) => a + b, 0);

/** Sends a tab's share of the messages, each at its time, and waits until they are durable. */
const sendShare = (page, share) => page.evaluate(async ({channel, start, first, tabs, messages, interval}) => {
  const durable = [];
  for (let i = first; i < messages; i += tabs) {
    await new Promise(due => setTimeout(due, start + i * interval - Date.now()));
    const fields = {channel: Uint8Array.fromHex(channel), text: `message ${i}`.padEnd(60, '.')};
    durable.push(globalThis.lgos.write('send_message', fields).then(accepted => accepted.durable));
  }
  await Promise.all(durable);
}, share);

await test(async () => {
  const live = await startLive({flags: ['--record', '.']});
  const profiles = [], pages = [];
  for (let i = 0; i < tabs; i++) {
    profiles.push(await Profile.launch(`tab${i}`));
    const page = await profiles[i].open(live.invite, {record: true});
    await ready(page);
    await page.getByRole('link', {name: 'Settings', exact: true}).click(); // it renders no messages
    pages.push(page);
  }
  const everywhere = probe => async () => (await Promise.all(pages.map(probe))).every(Boolean);
  await until('all tabs are connected to each other', everywhere(async page => (await status(page)).peers >= tabs));
  const channel = await createChannel(pages[0], 'general');
  await until('all tabs have the channel', everywhere(page => texts(page, channel)));

  const before = await Promise.all(pages.map(traffic));
  const start = Date.now() + 1000;
  await Promise.all(pages.map((page, first) => sendShare(page, {channel, start, first, tabs, messages, interval})));
  await sleep(settle);
  const after = await Promise.all(pages.map(traffic));

  await until('all tabs have all messages', everywhere(async page => (await texts(page, channel)).length === messages));
  const [shown, ...others] = await Promise.all(pages.map(page => texts(page, channel)));
  others.forEach(other => assert.deepEqual(other, shown));
  for (const [i, page] of pages.entries()) {
    await recordingStored(page);
    await saveRecordings({profile: profiles[i], page}, ['running']);
  }
  await live.kill();

  const growth = count => sum(after.map(count)) - sum(before.map(count));
  console.log(JSON.stringify({
    roundTrips: after.flatMap(t => t.peers.map(peer => peer.roundTrip)),
    channelBytes: growth(t => t.channels.sent),
    transportBytes: growth(t => sum(t.peers.map(peer => peer.sent))),
  }));
});
