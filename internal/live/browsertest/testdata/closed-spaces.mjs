// Ann and Bob are in Team, and in Garden, which Ann founds. Each step begins and ends with Ann in Team and Bob in Garden, except the last.
import assert from 'node:assert/strict';
import {assertAccessible} from './accessible.mjs';
import {startLive, status, test, until} from './harness.mjs';
import {askedAgain, bringIn, foundWithChannel, hasDisk, isMarked, needed, news, switchTo} from './other-spaces.mjs';
import {createRoom} from './rooms.mjs';
import {brand, isIn, settled} from './switcher.mjs';
import {attach, make, makeDocument, node, openDocument, ownerAndMember, routeOf, runSteps, visit} from './team.mjs';
import {User} from './user.mjs';

const passphrase = 'a long passphrase';
let live, garden, earlyFile;

const card = user => user.role('region', 'Garden');
const isConnected = async user => (await status(user.page)).quorum;
const unreadOf = user => user.page.evaluate(async () => (await globalThis.lgos.read('view_inbox', {})).channels.reduce((sum, {unread}) => sum + unread, 0));
const hasOperationsOf = (user, other) => until('a tab has caught up', async () => await user.storage('operations') === await other.storage('operations'));

async function openChannel(user, channel = garden.channel) {
  await user.page.goto(`${live.url}/#/${garden.space}/chat/${channel}`);
  await isIn(user, 'Garden');
  await user.role('textbox', 'Message').waitFor();
  await until('the tab is connected', () => isConnected(user));
}

async function toHubOfTeam(user) {
  await switchTo(user, 'Team');
  await user.go('Hub');
}

/** Has Ann read all that Garden has. */
async function catchUp(ann, bob) {
  await settled(bob);
  await openChannel(ann);
  await hasOperationsOf(ann, bob);
  await until('Ann has read the channel', async () => await unreadOf(ann) === 0);
  await settled(ann);
  await toHubOfTeam(ann);
}

async function recoveryFile(ann) {
  await ann.go('Settings');
  const warning = ann.page.getByRole('note').filter({hasText: 'No recovery file has Garden yet'});
  await warning.waitFor();
  await ann.page.getByText('You have saved a recovery file for Team.').waitFor();
  await assertAccessible(ann, 'closed-recovery', () => warning.scrollIntoViewIfNeeded());
  await ann.saveRecovery(passphrase);
  await ann.page.getByText('You have saved a recovery file for Team and Garden.').waitFor();
  assert.equal(await warning.count(), 0);
}

async function olderFileRestoresAll() {
  const restored = await User.open('restored', live.url);
  try {
    await restored.restore(earlyFile, passphrase);
    await isIn(restored, 'Team');
    await switchTo(restored, 'Garden');
    await restored.page.locator('.me').getByText('owner').waitFor();
  } finally {
    await restored.profile.context.close();
  }
}

async function readingIsNoNews(ann, bob) {
  await createRoom(bob, 'Salaries', 'Private');
  const room = await routeOf(bob);
  const plan = await makeDocument(bob, 'Plan', node('paragraph', 'Sow'));
  await openChannel(ann);
  await ann.say('For Bob');
  await catchUp(ann, bob);

  await until('Bob has the message', async () => await unreadOf(bob) === 1);
  await visit(bob, `chat/${garden.channel}`);
  await until('Bob has read it', async () => await unreadOf(bob) === 0);
  await visit(bob, room);
  await bob.say('Not for Ann');
  await askedAgain(ann);
  assert.match(await card(ann).innerText(), /Nothing new, checked just now/);
  await isMarked(ann);

  await openDocument(bob, plan, 'Sow');
  await bob.type(' after the frost');
  await card(ann).getByText('Something new, checked just now').waitFor();
  assert.doesNotMatch(await card(ann).innerText(), /\d/);
  await isMarked(ann, news);
  await assertAccessible(ann, 'closed-news');
}

/** Back comes before the node runs, as soon as the space shows, once it has the mention, and once the sidebar shows that. */
async function mentionOutlastsBack(ann, bob) {
  await catchUp(ann, bob);
  await openChannel(bob);
  await bob.say('@Ann Lee the frost is over');
  const badge = ann.role('navigation', 'Sections').getByRole('link', {name: 'Hub'}).locator('.badge');
  const shown = () => isIn(ann, 'Garden');
  for (const stay of [async () => {}, shown, () => shown().then(() => hasOperationsOf(ann, bob)), () => shown().then(() => badge.waitFor())]) {
    await isMarked(ann, news);
    await Promise.all([ann.page.waitForEvent('load'), visit(ann, `${garden.space}/goals`)]);
    await stay();
    await ann.page.goBack();
    await card(ann).getByText('checked just now').waitFor();
    const text = await card(ann).innerText();
    assert.match(text, /Something new|1 unread/);
    assert.doesNotMatch(text, /Nothing unread[^]*wrote in/);
  }
  await card(ann).getByText('1 unread when last open').waitFor();
  await catchUp(ann, bob);
  await card(ann).getByText('Nothing new').waitFor();
  await isMarked(ann);
}

async function unsentWriteMarks(ann, bob) {
  await openChannel(ann);
  await bob.page.goto('about:blank'); // or his tab would pass the message on
  await live.kill();
  try {
    await ann.say('Only here', 'sent');
    await toHubOfTeam(ann);
  } finally {
    await live.restart();
  }
  await until('the tab is connected', () => isConnected(ann));
  await openChannel(bob);
  await askedAgain(ann);
  assert.doesNotMatch(await card(ann).innerText(), /Nothing new/);
  await isMarked(ann, needed);
  await brand(ann).click();
  await ann.role('list', 'Your spaces').getByText('Open it to send your last changes').waitFor();
  await assertAccessible(ann, 'closed-unsent');
  await ann.press('Close');
  await catchUp(ann, bob);
  await bob.message('Only here');
  await card(ann).getByText('Nothing new').waitFor();
  await isMarked(ann);
}

async function applicantMarks(ann, bob) {
  await openChannel(ann);
  const link = await ann.invite({note: 'Cy'});
  await catchUp(ann, bob);
  const cy = await User.open('cy', link);
  try {
    await card(ann).getByText('Open it to let in 1 invited user').waitFor();
    await isMarked(ann, needed);
    assert.doesNotMatch(await card(ann).innerText(), /Nothing new/);
    await assertAccessible(ann, 'closed-applicant');
    await switchTo(ann, 'Garden');
    await isIn(cy, 'Garden');
  } finally {
    await cy.profile.context.close();
  }
  await catchUp(ann, bob);
  await card(ann).getByText('Nothing new').waitFor();
}

async function unreachableDrafts(ann) {
  const draft = '<b>Half</b> a thought';
  await openChannel(ann);
  const doomed = await make(ann, 'create_channel', {name: 'doomed'});
  await openChannel(ann, doomed);
  await ann.role('textbox', 'Message').fill(draft);
  await attach(ann, ['sketch.bin', Buffer.from('sketch')]);
  await ann.role('button', 'Do not send sketch.bin').waitFor();
  await make(ann, 'graph_delete', {}, {element: doomed});
  await settled(ann);
  await switchTo(ann, 'Team');
  await ann.go('Settings');
  await ann.press('Drop the copy of Garden');
  for (const text of [draft, 'sketch.bin']) await ann.role('list', 'Drafts').getByText(text, {exact: true}).waitFor();
  await assertAccessible(ann, 'closed-drafts');

  // A draft that the dialog has not shown is not discarded.
  await ann.page.evaluate(space => localStorage.setItem(`lgos-draft ${Uint8Array.fromHex(space).toBase64()} message 00`, `${Date.now()} From another tab`), garden.space);
  await ann.press('Discard them and drop it');
  await ann.role('list', 'Drafts').getByText('From another tab').waitFor();
  assert.equal(await hasDisk(ann, garden.space), true);
  await ann.press('Discard them and drop it');
  await ann.page.getByText('Dropped from this browser').waitFor();
  assert.equal(await hasDisk(ann, garden.space), false);
  assert.doesNotMatch(await ann.page.evaluate(() => JSON.stringify({...localStorage})), /a thought|another tab/);
}

async function removalEndsNews(ann, bob) {
  await bob.go('Goals');
  await openChannel(ann);
  await ann.say('@Bób Stone goodbye');
  await bob.role('navigation', 'Sections').getByRole('link', {name: 'Hub'}).locator('.badge').waitFor();
  await toHubOfTeam(bob);
  await isMarked(bob, news);
  await ann.go('Members');
  await ann.press('Remove Bób Stone');
  await card(bob).getByText('Its server no longer admits you').waitFor();
  await isMarked(bob);
  assert.doesNotMatch(await card(bob).innerText(), /unread|wrote in/);
  await assertAccessible(bob, 'closed-removed');

  await bob.page.route('**/activity', route => route.abort());
  await bob.page.reload();
  await card(bob).getByText('Its server did not admit you when last asked').waitFor();
  await isMarked(bob);
}

await test(async () => {
  live = await startLive({flags: ['--sealed', '--name', 'Team']});
  const [ann, bob] = await ownerAndMember(live);
  earlyFile = await ann.saveRecovery(passphrase);
  garden = await foundWithChannel(ann, 'Garden');
  await ann.setName('Ann Lee');
  await bringIn(ann, bob, 'Garden');
  await bob.setName('Bób Stone');
  await toHubOfTeam(ann);
  await runSteps([recoveryFile, olderFileRestoresAll, readingIsNoNews, mentionOutlastsBack, unsentWriteMarks, applicantMarks, unreachableDrafts, removalEndsNews], [ann, bob]);
});
