// Prints, as JSON, the anonymous resident memory of a tab's process, which includes its node's worker.
// Arguments: the owner's link, the owner's seed in hexadecimal, and the newest message's text.
import {readFileSync} from 'node:fs';
import {setTimeout as sleep} from 'node:timers/promises';
import {Profile, test} from './harness.mjs';

const [link, seed, newest] = process.argv.slice(2);
const settle = 15_000; // in milliseconds, for Hub's first view and the node's caches

/** Gives a new profile the owner's identity, in the format of version 1. A sealed space lets nobody else in without an admin's tab. */
async function becomeOwner(profile) {
  const page = await profile.open(new URL('app.css', link).href);
  await page.evaluate(seed => new Promise((stored, failed) => {
    const seeds = {identity: Uint8Array.fromHex(seed), address: crypto.getRandomValues(new Uint8Array(32))};
    const request = indexedDB.open('lgos-profile', 1);
    request.onupgradeneeded = () => request.result.createObjectStore('entries').put(seeds, 'seeds');
    request.onsuccess = () => stored(request.result.close());
    request.onerror = () => failed(request.error);
  }), seed);
  await page.goto('about:blank');
}

const anonymousBytes = ({id}) => 1024 * Number(/^RssAnon:\s*(\d+) kB/m.exec(readFileSync(`/proc/${id}/status`, 'utf8'))[1]);

async function visit(url, prepare) {
  const profile = await Profile.launch('ann');
  await prepare?.(profile);
  const page = await profile.open(url);
  await page.locator('.message-text', {hasText: newest}).waitFor();
  await sleep(settle);
  const bytes = Math.max(...(await profile.processes()).filter(({type}) => type === 'renderer').map(anonymousBytes));
  const {operations} = await page.evaluate(() => globalThis.lgos.read('view_storage'));
  await profile.close();
  return {bytes, operations};
}

await test(async () => {
  const {origin} = new URL(link);
  const first = await visit(link, becomeOwner), second = await visit(origin), later = await visit(origin);
  console.log(JSON.stringify({operations: later.operations, bytes: {first: first.bytes, second: second.bytes, later: later.bytes}}));
});
