// The last of some tabs closes, the others write messages, and it returns behind a slow link. The script leaves the recordings of
// that return, the other tabs and the beacon in its folder, and prints the link's one-way latency in milliseconds.
// Usage: catch-up.mjs TABS MESSAGES BYTES_EACH KBITS QUEUE_BYTES
import {randomBytes} from 'node:crypto';
import {createChannel, send, texts} from './chat.mjs';
import {allFinal, Profile, ready, recordingStored, saveRecordings, startLive, status, test, until} from './harness.mjs';
import {latencyMs, putBehindLink} from './shaping.mjs';

const [tabs, messages, size, kbits, queue] = process.argv.slice(2).map(Number);

await test(async () => {
  const live = await startLive({flags: ['--record', '.']});
  const profiles = [], pages = [];
  let link;
  for (let i = 0; i < tabs; i++) {
    const isSlow = i === tabs - 1;
    profiles.push(await Profile.launch(`tab${i}`));
    if (isSlow) link = await putBehindLink(profiles[i]);
    pages.push(await profiles[i].open(live.invite, {record: !isSlow}));
    await ready(pages[i]);
    await pages[i].getByRole('link', {name: 'Settings', exact: true}).click(); // it renders no messages
  }
  const writers = pages.slice(0, -1), slow = pages.at(-1), address = slow.url();
  const everywhere = (pages, probe) => async () => (await Promise.all(pages.map(probe))).every(Boolean);
  await until('all tabs are connected to each other', everywhere(pages, async page => (await status(page)).peers >= tabs));
  const channel = await createChannel(pages[0], 'general');
  await until('all tabs have the channel', everywhere(pages, page => texts(page, channel)));
  await slow.evaluate(() => globalThis.lgos.setRecording(true));
  await slow.goto('about:blank');

  await Promise.all(writers.map(async (page, first) => {
    for (let i = first; i < messages; i += writers.length) await send(page, channel, randomBytes(size).toString('base64').slice(0, size));
  }));
  const hasAll = page => page.evaluate(async messages => (await globalThis.lgos.read('query', {query: 'Message | count'})).total === messages, messages);
  await until('the writers have all messages', everywhere(writers, hasAll));
  await Promise.all(writers.map(allFinal));

  link.up.load = link.down.load = {kbits, queue};
  await slow.goto(address);
  await until('the slow tab has all messages', () => hasAll(slow));
  for (const [i, page] of pages.entries()) {
    await recordingStored(page);
    await saveRecordings({profile: profiles[i], page}, ['running']);
  }
  await live.kill();
  console.log(latencyMs);
});
