// Bob switches the setting for slow connections on and off, and chats with Ann in each of his three boots.
import assert from 'node:assert/strict';
import {createChannel} from './chat.mjs';
import {ready, recordingStored, saveRecordings, startLive, test} from './harness.mjs';
import {User} from './user.mjs';

await test(async () => {
  const live = await startLive();
  const ann = await User.open('ann', live.admin), bob = await User.open('bob', live.invite, {record: true});
  await ready(ann.page);
  await ready(bob.page);
  await createChannel(ann.page, 'hall');
  const setting = bob.role('checkbox', 'Slow connection: fetch news instead of relaying it');
  const reload = bob.role('button', 'Reload now');

  async function openHall(user) {
    await user.go('Chat');
    await user.page.getByRole('link', {name: 'hall'}).click();
  }

  async function chat(when) {
    await bob.say(`Bob, ${when}`);
    await ann.message(`Bob, ${when}`);
    await ann.say(`Ann, ${when}`);
    await bob.message(`Ann, ${when}`);
  }

  /** Changes the setting while Bob has a draft, and applies it. */
  async function choose(on) {
    await bob.role('textbox', 'Message').fill('a draft');
    await bob.go('Settings');
    await setting.setChecked(on);
    await reload.waitFor();
    await setting.setChecked(!on);
    await reload.waitFor({state: 'detached'});
    await setting.setChecked(on);
    await reload.waitFor();
    for (const width of [390, 1100]) {
      await bob.page.setViewportSize({width, height: 700});
      await setting.evaluate(box => box.scrollIntoView({block: 'center'}));
      await bob.look(`slow-connection-${width}`);
    }
    await recordingStored(bob.page);
    await Promise.all([bob.page.waitForEvent('load'), reload.click()]);
    await ready(bob.page);
    assert.equal(await setting.isChecked(), on, 'the setting after the reload');
    assert.equal(await reload.count(), 0, 'offers to reload after the reload');
    await openHall(bob);
    assert.equal(await bob.role('textbox', 'Message').inputValue(), 'a draft');
  }

  await openHall(ann);
  await openHall(bob);
  await chat('in the mesh');
  await choose(true);
  await chat('as a leaf');
  await choose(false);
  await chat('in the mesh again');
  await recordingStored(bob.page);
  await saveRecordings(bob, ['reloaded', 'reloaded', 'running']);
});
