// The page says "Saved" only for what a checkpoint covers. The only beacon loses its disk, and with it its votes: edits are then
// durable but not final, the page says so, and the owner ends the stall.
import assert from 'node:assert/strict';
import {rmSync} from 'node:fs';
import {startLive, test} from './harness.mjs';
import {User} from './user.mjs';

await test(async () => {
  const live = await startLive({flags: ['--sealed']});
  const ann = await User.open('ann', live.admin);
  const finality = () => ann.page.evaluate(() => globalThis.lgos.read('view_finality'));
  const saveState = words => ann.role('status', 'Save state').getByText(words, {exact: true}).waitFor();
  await ann.go('Documents');
  await ann.page.evaluate(async () => {
    const {body, final} = await globalThis.lgos.write('create_document', {title: 'Minutes', final: true});
    await final;
    location.hash = `#/documents/${body.op.toHex()}00`;
  });
  const before = await finality();
  assert.ok(before.height > 0, 'the reply final came without a checkpoint');
  await ann.type('Agreed on Monday.');
  const saved = await finality();
  assert.ok(saved.height > before.height && saved.pending === 0, `"Saved" came at ${JSON.stringify(saved)}`);

  await live.kill();
  rmSync('live/beacon.db');
  await live.restart();
  await ann.page.reload();
  await saveState('Saved');
  await ann.role('textbox', 'Document text').click();
  await ann.page.keyboard.press('Control+End');
  await ann.page.keyboard.insertText(' Changed on Tuesday.');
  await saveState('Not confirmed');
  await ann.role('status', 'Checkpoints').getByText('Checkpoints have stalled').waitFor();
  await ann.look('stalled');

  await ann.press('Force a checkpoint');
  await saveState('Saved');
  await ann.role('status', 'Checkpoints').waitFor({state: 'detached'});
  await ann.type(' And on Wednesday.');
  await ann.look('saved');
});
