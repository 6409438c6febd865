// Ann sends a password by mistake, deletes it, and has it erased. It leaves the beacon's file, and the other message stays.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {startLive, test, until} from './harness.mjs';
import {User} from './user.mjs';

await test(async () => {
  const live = await startLive();
  const ann = await User.open('ann', live.admin);
  const beaconHas = text => readFileSync('live/beacon.db').includes(text);
  const message = text => ann.role('log', 'Messages').locator('article').filter({hasText: text});
  await ann.go('Chat');
  await ann.enter('New channel', 'launch');
  await ann.heading('No messages yet');
  for (const text of ['We start on Friday', 'hunter2']) {
    await ann.page.evaluate(async text => {
      const channel = Uint8Array.fromHex(location.hash.split('/')[2]);
      await (await globalThis.lgos.write('send_message', {channel, text, final: true})).final;
    }, text);
  }
  await until('the beacon has the password', () => beaconHas('hunter2'));

  await message('hunter2').hover();
  await message('hunter2').getByRole('button', {name: 'Delete message'}).click();
  await ann.go('Trash');
  await ann.role('button', 'Erase now: hunter2').waitFor();
  await ann.look('trash');
  await ann.press('Erase now: hunter2');
  await ann.heading('The trash is empty');
  await ann.look('erased');
  await until('the beacon has erased the password', () => !beaconHas('hunter2'));

  await ann.page.reload();
  await ann.go('Chat');
  await message('We start on Friday').waitFor();
  assert.equal((await ann.page.evaluate(() => globalThis.lgos.read('view_trash'))).total, 0);
});
