// The page says "Saved" only for what a checkpoint covers. The only server is restored, and so loses its votes: edits are then
// durable but not final, everyone is told, and the owner ends the stall.
import assert from 'node:assert/strict';
import {rmSync} from 'node:fs';
import {assertAccessible} from './accessible.mjs';
import {lgosSim, startLive, test, until} from './harness.mjs';
import {make} from './team.mjs';
import {User} from './user.mjs';

await test(async () => {
  const live = await startLive({flags: ['--sealed']});
  const ann = await User.open('ann', live.admin);
  const finality = () => ann.page.evaluate(() => globalThis.lgos.read('view_finality'));
  const saveState = words => ann.role('status', 'Save state').getByText(words, {exact: true}).waitFor();
  const banner = user => user.role('complementary', 'Server problem');
  await ann.enter('New channel', 'general');
  await ann.say('The newest message');
  const invitation = await ann.invite({note: 'For Bob'});
  await ann.go('Settings');
  await ann.press('Link a device');
  const phone = await User.open('phone', await ann.role('textbox', 'Link for the other device').inputValue());
  await ann.role('list', 'Devices').getByText('Linked').waitFor();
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

  const minutes = ann.page.url();
  const typeUnconfirmed = async text => {
    await ann.role('textbox', 'Document text').click();
    await ann.page.keyboard.press('Control+End');
    await ann.page.keyboard.insertText(text);
    await until('the edit has waited too long', async () => (await finality()).stalled);
  };
  lgosSim('backup', 'team.backup', '--data', 'live');

  // An edit that has waited for a server that was merely down causes no warning.
  await ann.page.evaluate(() => new MutationObserver(() => {
    globalThis.warned ||= document.querySelector('[aria-label="Dismiss the warning"]') !== null;
  }).observe(document.body, {childList: true, subtree: true}));
  await live.kill();
  await typeUnconfirmed(' Offline.');
  await live.restart();
  await saveState('Saved');
  assert.ok(!await ann.page.evaluate(() => globalThis.warned), 'a warning flashed');

  // After a restoration the warning comes before anyone has written, and covers nothing.
  await live.kill();
  rmSync('live', {recursive: true});
  assert.match(lgosSim('restore', 'team.backup', '--data', 'live').replace(/\s+/g, ' '), /will stall.*"Resume confirming"/);
  await live.restart();
  const stall = async () => (await (await fetch(`${live.url}/health`)).json()).stall;
  assert.match((await stall()).cure, /"Resume confirming"/);
  await Promise.all([ann.page.reload(), phone.page.reload()]);
  await saveState('Saved');
  await banner(phone).getByText('an owner must open the space').waitFor();
  await ann.go('Chat');
  await ann.page.getByRole('link', {name: 'general'}).click();
  await assertAccessible(ann, 'stalled', async () => {
    const [above, content] = await Promise.all([banner(ann).boundingBox(), ann.page.getByRole('main').boundingBox()]);
    assert.ok(above.y + above.height <= content.y + 1, 'the banner covers the content');
    assert.ok(content.y + content.height <= ann.page.viewportSize().height + 1, 'the banner pushes the content out');
  });
  const bob = await User.open('bob', invitation);
  await bob.heading('Waiting for the server');
  await assertAccessible(bob, 'stalled-invitation');
  await make(ann, 'delete_document', {}, {document: await make(ann, 'create_document', {title: 'Mistake'})});
  await ann.go('Trash');
  await ann.role('button', 'Erase now: Mistake').waitFor();

  // A removal that is not final deletes nothing.
  await ann.go('Settings');
  await ann.press('Remove Phone');
  await phone.page.getByText('as soon as the server has confirmed').waitFor();
  await assertAccessible(phone, 'unlinked');
  await ann.page.goto(minutes);
  await typeUnconfirmed(' Changed on Tuesday.');
  await saveState('Not confirmed');
  await ann.go('Chat');
  await ann.say('After the phone was lost');
  await until('the phone has all operations', async () => await phone.storage('operations') === await ann.storage('operations'));
  assert.deepEqual(await phone.canRead(['The newest message', 'After the phone was lost']), ['The newest message']);

  await ann.page.goto(minutes);
  await ann.press('Resume confirming');
  await saveState('Saved');
  await banner(ann).waitFor({state: 'detached'});
  assert.equal(await stall(), undefined);
  await bob.message('The newest message');
  await phone.page.getByText('It has deleted its copy').waitFor();
  await ann.type(' And on Wednesday.');
});
