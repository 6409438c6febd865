// Visits a space three times, and counts where the tab verifies signatures. It prints Web Crypto's own verdicts on the edge
// cases, as JSON. Arguments: an invitation link, the newest message, the number of messages, and the file of edge cases.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {Profile, recordingStored, saveRecordings, test, unoptimized, until} from './harness.mjs';

const [link, newest, count, file] = process.argv.slice(2);
const messages = Number(count);
const {Bundle, Vectors} = JSON.parse(readFileSync(file, 'utf8'));

const counts = page => page.workers().at(-1).evaluate(() => globalThis.lgosNode.signatures());

/** Waits until the tab shows the space, and returns its counts. */
async function visited(page) {
  await page.getByText(newest, {exact: true}).waitFor();
  assert.equal(await page.evaluate(() => typeof globalThis.lgosNode), 'undefined', 'the node is on the main thread');
  return counts(page);
}

async function importEdgeCases(page) {
  await page.evaluate(bundle => globalThis.lgos.read('import_space', {bundle: Uint8Array.fromBase64(bundle)}), Bundle);
  await recordingStored(page);
}

const storedDigests = page => page.evaluate(async () => {
  const result = request => new Promise(done => { request.onsuccess = () => done(request.result); });
  const database = await result(indexedDB.open('lgos-signatures'));
  const chunks = await result(database.transaction('digests').objectStore('digests').getAll());
  database.close();
  return chunks.reduce((sum, chunk) => sum + chunk.length / 32, 0);
});

const askWebCrypto = page => page.evaluate(vectors => Promise.all(vectors.map(async ({Key, Signature, Message}) => {
  const key = await crypto.subtle.importKey('raw', Uint8Array.from(Key), 'Ed25519', false, ['verify']).catch(() => undefined);
  return key !== undefined && crypto.subtle.verify('Ed25519', key, Uint8Array.from(Signature), Uint8Array.fromBase64(Message));
})), Vectors);

await test(async () => {
  const profile = await Profile.launch('ann', unoptimized);
  const page = await profile.open(link, {record: true});
  const first = await visited(page);
  assert.ok(first.wasm === 0 && first.webCrypto > messages, `first visit: ${JSON.stringify(first)}`);
  await importEdgeCases(page);
  const imported = await counts(page);
  assert.ok(imported.webCrypto > first.webCrypto, 'Web Crypto vouched for none of the edge cases');
  await until('the digests are stored', async () => await storedDigests(page) >= imported.webCrypto);

  await page.reload();
  const second = await visited(page);
  const own = 10; // the page's read markers, which the tab has signed and verifies now for the first time
  assert.ok(second.wasm === 0 && second.webCrypto <= own && second.remembered > messages, `second visit: ${JSON.stringify(second)}`);
  await importEdgeCases(page);
  await saveRecordings({profile, page}, ['reloaded', 'open']);

  // A browser without Ed25519, which has also lost the digests and the node's disk. The first tab holds the store's lock
  // until the worker of the second has been changed.
  await page.goto(new URL('/app.css', link).href);
  await page.evaluate(async () => {
    for (const {name} of await indexedDB.databases()) {
      if (name === 'lgos-profile') continue;
      await new Promise(deleted => { indexedDB.deleteDatabase(name).onsuccess = deleted; });
      await new Promise(held => { navigator.locks.request(name, () => new Promise(() => held())); });
    }
  });
  const other = await profile.open(new URL(link).origin);
  await other.getByRole('button', {name: 'Use it here'}).waitFor();
  await other.workers()[0].evaluate(() => {
    crypto.subtle.importKey = () => Promise.reject(new DOMException('Unrecognized name', 'NotSupportedError'));
  });
  await page.close();
  const fallback = await visited(other);
  assert.ok(fallback.wasm > messages && fallback.webCrypto === 0, `without Ed25519: ${JSON.stringify(fallback)}`);

  console.log(JSON.stringify(await askWebCrypto(other)));
});
