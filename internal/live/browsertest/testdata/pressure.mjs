// Ann has Team open, and four closed spaces with a file each. The estimate and the refusal of a write are Chromium's own.
import assert from 'node:assert/strict';
import {randomBytes} from 'node:crypto';
import {setTimeout as sleep} from 'node:timers/promises';
import {assertAccessible} from './accessible.mjs';
import {chromiumArgs, startLive, test, until} from './harness.mjs';
import {askedAgain, foundWithChannel, hasDisk, switchTo} from './other-spaces.mjs';
import {isIn, settled} from './switcher.mjs';
import {attach, make, visit, wide} from './team.mjs';
import {User} from './user.mjs';

const fileBytes = 2_000_000;
const spaces = {}; // in the order in which they were closed
let live;

/** With these, Chromium reports the quota that it enforces. Otherwise the page would need 430 MB to see a shortage coming. */
const showingQuota = {args: [`${chromiumArgs.find(arg => arg.startsWith('--disable-features'))},StaticStorageQuota`]};

/** Chromium closes a site's store 2 s after its last connection, and frees deleted space when it next opens the store. */
const closingMs = 5_000;

const estimate = user => user.page.evaluate(() => navigator.storage.estimate());
const notice = (user, hasText) => user.role('status', 'Notice').filter({hasText});

/** Returns a function that sets the quota. That holds while the browser runs, since the session is that of a tab of its own. */
async function quotaSetter({profile: {context}, page}) {
  const devTools = await context.newCDPSession(await context.newPage());
  await page.bringToFront();
  return quotaSize => devTools.send('Storage.overrideQuotaForOrigin', {origin: live.url, quotaSize});
}

async function storedSpaces(user) {
  const has = await Promise.all(Object.values(spaces).map(space => hasDisk(user, space)));
  return Object.keys(spaces).filter((_, i) => has[i]);
}

/** Loads the page again, and lets it look at its storage several times. */
async function reloadAndLook(user, act) {
  await user.page.reload();
  await user.go('Settings');
  await act?.();
  for (let i = 0; i < 2; i++) await askedAgain(user);
}

/** An earlier release has noted no size, so the page has to measure the disk. */
const forgetSize = (user, space) => user.page.evaluate(async space => {
  const {profile} = globalThis.lgos.account, id = Uint8Array.fromHex(space).toBase64();
  const noted = JSON.parse(new TextDecoder().decode(await profile.wrapper.unwrap((await profile.space(id)).notes)));
  const notes = await profile.wrapper.wrap(new TextEncoder().encode(JSON.stringify({...noted, bytes: undefined})));
  await profile.updateSpace(id, stored => ({...stored, notes}));
}, space);

/** 40 % of the quota has room for three files and a half. Drafty has been closed for longest, but has a draft. */
async function estimateIsShort(ann) {
  const limit = 3.5 * fileBytes;
  await forgetSize(ann, spaces.Three);
  const setQuota = await quotaSetter(ann);
  await setQuota((await estimate(ann)).usageDetails.caches + limit / 0.4);
  await notice(ann, 'has dropped its copy of One.').waitFor();
  const holder = await ann.profile.context.newPage(); // it keeps the store open, as another tab of the page would
  await holder.goto(`${live.url}/app.css`);
  await holder.evaluate(() => new Promise(opened => { indexedDB.open('lgos-profile').onsuccess = event => opened(void (globalThis.held = event.target.result)); }));
  await ann.page.bringToFront();
  await reloadAndLook(ann);
  assert.deepEqual(await storedSpaces(ann), ['Drafty', 'Two', 'Three']);
  assert.ok((await estimate(ann)).usageDetails.indexedDB >= limit, 'the test needs an estimate that does not show the freed room yet');
}

/** Chromium hides its quota, as it does by default. It goes on for up to 30 s with the room that it has last seen. */
async function writeIsRefused(ann) {
  const channel = await make(ann, 'create_channel', {name: 'hall'});
  const setQuota = await quotaSetter(ann);
  const isRefused = () => ann.page.evaluate(channel => globalThis.lgos.write('send_message', {channel: Uint8Array.fromHex(channel), text: 'Room?'})
    .then(({durable}) => durable).then(() => false, ({code}) => code === 'storage'), channel);
  await until('the disk refuses a write', async () => {
    await setQuota((await estimate(ann)).usage); // which falls once Chromium has freed the space of the first drop
    await sleep(1000); // so that Team stays small
    return isRefused();
  });
  await notice(ann, /has dropped its copy of Two\..*close this site's tabs/).waitFor();
  await assertAccessible(ann, 'pressure-refused');
  await reloadAndLook(ann, isRefused);
  assert.deepEqual(await storedSpaces(ann), ['Drafty', 'Three']);

  await ann.page.close();
  await sleep(closingMs);
  ann.page = await ann.profile.context.newPage();
  await ann.page.goto(live.url);
  await isIn(ann, 'Team');
  await until('the disk takes a write', async () => !await isRefused());
  await visit(ann, `chat/${channel}`);
  await ann.say('There is room again');
}

await test(async () => {
  live = await startLive({flags: ['--sealed', '--name', 'Team', '--spaces-per-member', '4']});
  let ann = await User.open('ann', live.admin, showingQuota);
  await ann.page.setViewportSize(wide);
  await isIn(ann, 'Team');
  for (const name of ['Drafty', 'One', 'Two', 'Three']) {
    spaces[name] = (await foundWithChannel(ann, name)).space;
    await attach(ann, ['noise.bin', randomBytes(fileBytes)]);
    await ann.say('A file');
    await ann.role('button', 'Download noise.bin').waitFor();
    await settled(ann);
    if (name === 'Drafty') await ann.role('textbox', 'Message').fill('Keep me');
  }
  await switchTo(ann, 'Team');
  await estimateIsShort(ann);
  await ann.profile.context.close();
  ann = await User.open('ann', live.url);
  await isIn(ann, 'Team');
  await writeIsRefused(ann);
});
