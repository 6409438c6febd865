// Two profiles each go through ten recorded boots, which end while they are writing. No message that was accepted
// may be lost. The Go test replays the recordings.
import assert from 'node:assert/strict';
import {createChannel, send, texts} from './chat.mjs';
import {Profile, ready, recordingStored, saveRecordings, startLive, status, test, unoptimized, until} from './harness.mjs';

const endings = ['reloaded', 'killed-browser', 'closed', 'killed-renderer', 'taken-over'];

/** Writes without pause, and reports each message that is accepted. */
function writeOn(channel, prefix) {
  return (async () => {
    for (let i = 0; i < 40; i++) {
      await globalThis.lgos.write('send_message', {channel: Uint8Array.fromHex(channel), text: `${prefix}.${i}`});
      console.info(`accepted ${prefix}.${i}`);
    }
  })().catch(denial => { if (denial.code !== 'interrupted') throw denial; });
}

class User {
  saved = [];
  ended = [];

  async join(name, live) {
    this.url = live.url;
    this.profile = await Profile.launch(name, unoptimized);
    this.page = await this.profile.open(live.invite);
    await ready(this.page);
    await this.page.evaluate(() => globalThis.lgos.setRecording(true));
    await this.page.reload();
    await ready(this.page); // the grant may not have been on the disk yet
    return this;
  }

  async live(channel, ending, last) {
    const {page} = this, prefix = `${this.profile.name}-${this.ended.length}`;
    await until('the node runs', async () => (await status(page)).phase === 'running');
    assert.equal((await status(page)).recording, true);
    const found = await until('the channel is there', () => texts(page, channel));
    assert.deepEqual(this.saved.filter(text => !found.includes(text)), [], `lost before ${prefix}`);
    await send(page, channel, prefix);
    this.saved.push(prefix);
    await recordingStored(page);
    if (last) await page.evaluate(() => globalThis.lgos.setRecording(false));

    const note = message => message.text().startsWith(`accepted ${prefix}.`) && this.saved.push(message.text().slice(9));
    page.on('console', note);
    const writing = page.waitForEvent('console', message => message.text() === `accepted ${prefix}.2`);
    await page.evaluate(`void (${writeOn})(${JSON.stringify(channel)}, ${JSON.stringify(prefix)})`);
    await writing;
    await this.end(ending);
    page.off('console', note);
    this.ended.push(ending);
  }

  async end(how) {
    const {page} = this;
    if (how === 'reloaded') return page.reload();
    if (how === 'killed-browser') {
      await this.profile.kill();
      this.profile = await Profile.launch(this.profile.name, unoptimized);
    } else if (how === 'killed-renderer') {
      const crashed = page.waitForEvent('crash');
      for (const {type, id} of await this.profile.processes()) if (type === 'renderer') process.kill(id, 'SIGKILL');
      await crashed;
    }
    this.page = await this.profile.open(this.url);
    if (how === 'taken-over') {
      await this.page.getByRole('button', {name: 'Use it here'}).click();
      await page.getByRole('button', {name: 'Use it here'}).waitFor();
    }
    if (how !== 'killed-browser') await page.close();
  }
}

await test(async () => {
  const live = await startLive({flags: ['--record', 'beacon']});
  const users = await Promise.all(['ann', 'bob'].map(name => new User().join(name, live)));
  await ready(users[0].page);
  const channel = await createChannel(users[0].page, 'general');
  await Promise.all(users.map(async (user, offset) => {
    for (let i = 0; i < 10; i++) await user.live(channel, endings[(i + 2 * offset) % endings.length], i === 9);
  }));
  for (const user of users) {
    const {page} = user;
    await until('all that was saved has arrived', async () => {
      const found = await texts(page, channel);
      return users.every(({saved}) => saved.every(text => found.includes(text)));
    });
    await saveRecordings(user, user.ended);
    await page.evaluate(() => globalThis.lgos.deleteRecordings());
    assert.deepEqual(await page.evaluate(() => globalThis.lgos.recordings()), []);
  }
});
