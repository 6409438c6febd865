// Ann multiplies by weights that Bob and Cat keep. The Go test checks the recordings.
import assert from 'node:assert/strict';
import {createHash} from 'node:crypto';
import {becomes, inspect} from './forms.mjs';
import {ready, recordingStored, saveRecordings, startLive, test} from './harness.mjs';
import {all, User} from './user.mjs';

// The weights are too large for a task's input, and their side is too long for v0.7.
const [m, k, n] = [2, 768, 3072];
const weight = i => (i * 7) % 5 - 2;
const activation = (i, batch) => (i + batch) % 3 - 1;
const weights = Float32Array.from({length: k * n}, (_, i) => weight(i));
const hash = createHash('sha256').update(weights).digest('hex');

const status = user => user.page.evaluate(() => globalThis.lgos.read('compute_status'));
const jobs = user => user.role('list', 'Jobs on this device');

/** Returns the keys of the operands' records in a user's IndexedDB. */
const records = user => user.page.evaluate(async () => {
  const result = request => new Promise(resolve => request.onsuccess = () => resolve(request.result));
  const keys = [];
  for (const {name} of await indexedDB.databases()) {
    const db = await result(indexedDB.open(name));
    for (const store of db.objectStoreNames) keys.push(...await result(db.transaction(store).objectStore(store).getAllKeys()));
    db.close();
  }
  return keys.map(key => key instanceof ArrayBuffer ? new TextDecoder().decode(key) : String(key)).filter(key => key.includes('operand/')).length;
});

async function multiply(user, batch) {
  const a = Array.from({length: m * k}, (_, i) => activation(i, batch));
  const done = await user.page.evaluate(async ({sides, a, hash}) => {
    const input = new Uint8Array(await new Blob([Uint32Array.from(sides), Float32Array.from(a)]).arrayBuffer());
    let last;
    await globalThis.lgos.follow('run_task', {name: 'matmul.f32', input, operand: Uint8Array.fromHex(hash), lease: 120_000, deadline: 600_000},
      reply => (last = reply).state !== 'done');
    return {checked: last.checked, product: [...new Float32Array(last.output.slice().buffer)]};
  }, {sides: [m, k, n], a, hash});
  const want = Array.from({length: m * n}, (_, at) => {
    let sum = 0;
    for (let j = 0; j < k; j++) sum += a[Math.floor(at / n) * k + j] * weights[j * n + at % n];
    return sum;
  });
  assert.equal(done.checked, 'peers');
  assert.ok(done.product.length === want.length && done.product.every((x, i) => x === want[i]), `batch ${batch} has a wrong product`);
}

await test(async () => {
  const live = await startLive({flags: ['--record', 'beacon']});
  const users = await all([['ann', live.admin], ['bob', live.invite], ['cat', live.invite]],
    ([name, link]) => User.open(name, link, {record: true, webgpu: name === 'bob'}));
  const [ann, bob, cat] = users;
  await all(users, user => ready(user.page));
  await all([bob, cat], async user => {
    await user.go('Settings');
    await user.role('checkbox', 'Lend this device to the other members').check();
  });

  const added = await ann.page.evaluate(async ({length, formula}) => {
    const data = new Uint8Array(Float32Array.from({length}, (_, i) => formula[i % formula.length]).buffer);
    return (await globalThis.lgos.read('add_operand', {data})).operand.toHex();
  }, {length: k * n, formula: [0, 1, 2, 3, 4].map(weight)});
  assert.equal(added, hash);
  for (const batch of [0, 1, 2]) await multiply(ann, batch);
  await jobs(bob).getByText('3 jobs on WebGPU').waitFor();
  await jobs(cat).getByText('3 jobs on the CPU').waitFor();
  await bob.page.getByText('It keeps 9 MiB of their data').waitFor();
  await inspect(bob, 'operands-settings');

  const chunks = weights.byteLength / 16384;
  await all(users, user => becomes('the records of the weights', () => records(user), chunks + 2));
  await all([ann, cat], async user => {
    await recordingStored(user.page);
    await user.page.reload();
    await ready(user.page);
  });
  assert.equal((await status(cat)).operands_kept, weights.byteLength);
  await multiply(ann, 3);

  await bob.role('spinbutton', 'Keep their data up to, MiB').fill('8');
  await bob.press('Save limits');
  await becomes('the records beyond the limit', () => records(bob), 0);
  assert.deepEqual([(await status(bob)).operand_bytes, (await status(bob)).operands_kept], [8 << 20, 0]);

  await all(users, user => recordingStored(user.page));
  await all(users, user => saveRecordings(user, user === bob ? ['running'] : ['reloaded', 'running']));
});
