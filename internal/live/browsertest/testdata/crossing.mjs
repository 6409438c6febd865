// Ann and Bob are in Team, and in Garden, which Ann founds. Bob's phone is a linked device in Team. founder.mjs has the last steps.
import assert from 'node:assert/strict';
import {assertAccessible} from './accessible.mjs';
import {founderSteps} from './founder.mjs';
import {allFinal, startLive, test, until} from './harness.mjs';
import {addMember, createRoom, openRoom, participants} from './rooms.mjs';
import {babble, microphoneOf} from './sound.mjs';
import {found, isIn, open, pick, settled, spaceOf} from './switcher.mjs';
import {make, makeDocument, narrow, node, openDocument, ownerAndMember, routeOf, runSteps, visit} from './team.mjs';
import {User} from './user.mjs';

const plan = 'Moonflower plan', planText = 'Sow after the frost';
const ids = {};
let live, planLink;

const text = user => user.role('textbox', 'Document text');
const showsPlan = user => text(user).getByText(planText).waitFor();

async function openNotes(user) {
  await open(user, ids.team, `documents/${ids.notes}`);
  await text(user).getByText('Agenda').waitFor();
}

async function assertAtNotes(user) {
  await text(user).getByText('Agenda').waitFor();
  assert.deepEqual([await spaceOf(user), await routeOf(user)], [ids.team, `documents/${ids.notes}`]);
}

/** Runs in each page. It notes all that a screen shows, if only for a moment. */
function noteGlimpses() {
  globalThis.glimpses = new Set();
  new MutationObserver(() => {
    for (const shown of document.querySelectorAll('h1, h2, .banner strong, .me')) globalThis.glimpses.add(shown.textContent);
  }).observe(document, {childList: true, subtree: true, characterData: true});
}

/** Returns those of the loaded page. */
const glimpses = user => user.page.evaluate(() => [...globalThis.glimpses].join('\n'));

/** Keeps a user's node from all peers, though the server answers the page. It returns the function that ends that. */
async function isolateNode(user) {
  let isIsolated = true;
  await user.page.routeWebSocket('**/signal', socket => isIsolated ? socket.close() : socket.connectToServer());
  return () => { isIsolated = false; };
}

async function prepare(ann) {
  ids.team = await spaceOf(ann);
  const marked = {type: 'text', text: 'the archive', marks: [{type: 'link', attrs: {href: `${live.url}/#/${ids.team}/trash`}}]};
  ids.notes = await makeDocument(ann, 'Notes', node('paragraph', 'See ', marked, ' first'), node('paragraph', 'Agenda: '));
  await found(ann, 'Garden');
  await isIn(ann, 'Garden');
  ids.garden = await spaceOf(ann);
}

async function carriedName(ann) {
  await ann.page.locator('.me').waitFor();
  assert.match(await ann.page.locator('.me').innerText(), /Ann Lee/);
  assert.doesNotMatch(await glimpses(ann), /What is your name|User [0-9a-f]{6}/);
}

async function fillGarden(ann, bob) {
  await bob.page.goto(await ann.invite({note: 'Bob'}));
  await isIn(bob, 'Garden');
  await bob.setName('Bob Stone');
  ids.seeds = await make(ann, 'create_channel', {name: 'seeds'});
  ids.plan = await makeDocument(ann, plan, node('paragraph', planText));
  await openDocument(ann, ids.plan, planText);
  await ann.press('Copy link');
  await ann.role('button', 'Link copied').waitFor();
  planLink = await ann.page.evaluate(() => navigator.clipboard.readText());
  await settled(ann);
}

const storedNotes = user => user.page.evaluate(async id => {
  const view = await globalThis.lgos.read('view_document', {document: Uint8Array.fromHex(id)});
  return JSON.stringify(view, (_, value) => typeof value === 'bigint' ? 0 : value);
}, ids.notes);

async function linkInDocument(ann) {
  const {keyboard} = ann.page, title = text(ann).getByRole('link', {name: `${plan} in Garden`});
  const address = text(ann).getByText(planLink, {exact: true});
  const widthOfAddress = async () => (await address.boundingBox()).width;
  await openNotes(ann);
  await text(ann).getByText('Agenda').click();
  await keyboard.press('Control+End');
  await keyboard.press('Control+V');
  await keyboard.type(' and more');
  await title.waitFor();
  assert.ok(await widthOfAddress() < 1, 'the address takes no room');

  // The title goes as a whole, and the caret reaches the address.
  for (let i = 0; i < ' and more'.length; i++) await keyboard.press('ArrowLeft');
  await until('the caret has moved', () => ann.page.evaluate(() => document.querySelector('.prose').editor.state.selection.$head.nodeAfter?.text === ' and more'));
  await keyboard.press('Backspace');
  await text(ann).getByText('Agenda: and more').waitFor();
  await keyboard.press('Control+V');
  await title.waitFor();
  await keyboard.press('ArrowLeft');
  await until('the address shows', async () => await widthOfAddress() > 100 && await title.count() === 0);
  await keyboard.press('Control+End');
  await title.waitFor();
  await until('the node has the text', async () => (await storedNotes(ann)).includes(' and more') && await ann.role('status', 'Save state').innerText() === 'Saved');
  assert.doesNotMatch(await storedNotes(ann), /Moonflower|Garden/, 'the document holds nothing but the address');
  await assertAccessible(ann, 'crossing-document');

  await title.click();
  await showsPlan(ann);
  await ann.page.goBack();
  await assertAtNotes(ann);
  await text(ann).getByText('the archive').click();
  await ann.heading('The trash is empty');
}

/** A link within the space, which fills a paragraph. What is typed on either side of it leaves its address whole. */
async function typingBesideLink(ann) {
  const {keyboard} = ann.page, address = `${live.url}/#/${ids.team}/open/${ids.notes}`;
  const title = text(ann).getByRole('link', {name: 'Notes', exact: true});
  const content = () => ann.page.evaluate(() => document.querySelector('.prose').editor.getText({blockSeparator: '|'}));
  await open(ann, ids.team, 'trash');
  await openDocument(ann, await makeDocument(ann, 'Index', node('paragraph', address), node('paragraph', 'End')), 'End');
  await title.waitFor();
  await text(ann).getByText('End').click();
  await until('the caret is at the start', async () => {
    await keyboard.press('Control+Home'); // just after it gets the focus, ProseMirror takes such a move back
    return ann.page.evaluate(() => document.querySelector('.prose').editor.state.selection.head === 1);
  });
  await keyboard.type('See ');
  await keyboard.press('End');
  await keyboard.type(', too');
  await until('the text is on both sides', async () => { assert.equal(await content(), `See ${address}, too|End`); return true; });
  await title.click();
  await assertAtNotes(ann);
}

/** The phone is no member of Garden, until it follows the screen's advice. */
async function linkByTouch(ann, bob, phone) {
  const tapLink = () => text(phone).getByRole('link', {name: 'Something in another space'}).tap();
  await openNotes(phone);
  await text(phone).getByRole('link', {name: 'Something in another space'}).waitFor();
  await phone.look('crossing-document-touch');
  await tapLink();
  await phone.heading('You are not a member of that space');
  await phone.page.reload();
  await phone.role('button', 'Back to Team').tap();
  await assertAtNotes(phone);

  await tapLink();
  await phone.page.getByText('I am a member in another browser').tap();
  await phone.page.getByText('save a new recovery file').waitFor();
  await assertAccessible(phone, 'crossing-no-member');
  await phone.page.setViewportSize(narrow);
  await phone.restore(await bob.saveRecovery('correct horse battery'), 'correct horse battery');
  await phone.press('Open them'); // in Team it stays a linked device
  await showsPlan(phone);
  await openNotes(phone);
  await text(phone).getByRole('link', {name: `${plan} in Garden`}).tap();
  await showsPlan(phone);
}

async function backToDocument(ann) {
  await openNotes(ann);
  await visit(ann, `${'ab'.repeat(32)}/open/${ids.plan}`);
  await ann.press('Back to Team');
  await assertAtNotes(ann);
}

async function cutLink(ann) {
  await openNotes(ann);
  const idStart = planLink.indexOf(ids.garden);
  for (const length of [idStart + 3, idStart + 40, idStart + 67, planLink.length - 5]) {
    await ann.page.goto(planLink.slice(0, length));
    await ann.heading('This link is incomplete');
    await ann.press('Back to Team');
    await assertAtNotes(ann);
  }
  await ann.page.goto('about:blank');
  await ann.page.goto(planLink.slice(0, idStart + 40));
  await ann.heading('This link is incomplete');
  await assertAccessible(ann, 'crossing-cut-link');
}

/** The user goes elsewhere just when Documents is about to put its last document into the address. */
async function lateRedirect(ann) {
  await open(ann, ids.team, 'trash');
  await ann.heading('The trash is empty');
  await ann.page.evaluate(() => {
    const {setItem} = Storage.prototype;
    Storage.prototype.setItem = function (key, value) {
      if (key.endsWith('opened documents')) {
        Storage.prototype.setItem = setItem;
        location.hash = '#/settings';
      }
      setItem.call(this, key, value);
    };
  });
  await ann.go('Documents');
  await ann.heading('Settings');
}

async function unsavedEdits(ann) {
  const refuseWrites = () => ann.page.evaluate(() => { globalThis.lgos.write = () => Promise.reject(new Error('the disk is full')); });
  const typeUnsaved = async words => {
    await refuseWrites();
    await text(ann).getByText('Agenda').click({position: {x: 2, y: 8}});
    await ann.page.keyboard.press('Control+End');
    await ann.page.keyboard.insertText(words);
    await ann.page.getByText('Your latest changes are not saved').waitFor();
    await pick(ann, 'Garden');
    await ann.heading('Some of your changes are not saved');
  };
  await openNotes(ann);
  await typeUnsaved(' kept');
  await assertAccessible(ann, 'crossing-unsaved');
  await ann.press('Stay in Team');
  await assertAtNotes(ann);
  await ann.page.evaluate(() => delete globalThis.lgos.write);
  await ann.press('Try again');
  await until('the edit is saved', async () => (await storedNotes(ann)).includes(' kept'));

  await typeUnsaved(' lost');
  await ann.press('Discard them and open Garden');
  await isIn(ann, 'Garden');
}

async function duringCall(ann, bob) {
  await open(ann, ids.team, 'messenger');
  await open(bob, ids.team, 'messenger');
  await createRoom(ann, 'Standup', 'Team');
  await addMember(ann, 'Bób Stone');
  await openRoom(bob, 'Standup');
  await ann.press('Call');
  await bob.press('Join');
  await participants(ann, 2);
  await pick(bob, 'Garden');
  await bob.heading('Leave your call?');
  await assertAccessible(bob, 'crossing-call');
  await bob.press('Stay in the call');
  await participants(bob, 2);

  await pick(bob, 'Garden');
  await bob.press('Leave it and open Garden');
  await isIn(bob, 'Garden');
  await participants(ann, 1);
  await ann.press('Leave');
}

/** The founder has a role from the start. */
async function droppedSpace(ann) {
  await open(ann, ids.garden, 'trash');
  await settled(ann);
  await open(ann, ids.team, 'settings');
  await ann.press('Drop the copy of Garden');
  await ann.page.getByText('Dropped from this browser').waitFor();
  const reconnect = await isolateNode(ann);
  try {
    await ann.press('Open Garden');
    await ann.heading('Fetching Garden');
    await ann.page.reload();
    await ann.page.getByText(/This browser has 1 of \d+ changes/).waitFor();
    await assertAccessible(ann, 'crossing-fetching');
  } finally {
    reconnect();
  }
  await ann.role('navigation', 'Channels').getByText('seeds').waitFor();
  assert.doesNotMatch(await glimpses(ann), /No channels yet|What is your name/);
}

async function afterRemoval(ann, bob) {
  const key = await bob.identity();
  const changeRole = async (request, fields) => {
    await ann.page.evaluate(([request, key, fields]) => globalThis.lgos.write(request, {who: [Uint8Array.fromHex(key)], ...fields}), [request, key, fields]);
    await allFinal(ann.page);
  };
  await openNotes(bob);
  await open(ann, ids.garden, 'members');
  await changeRole('revoke');
  const reconnect = await isolateNode(bob);
  try {
    await bob.page.goto(planLink);
    await bob.heading('You are no longer in Garden');
    await bob.press('Back to Team');
    await assertAtNotes(bob);
    await bob.page.goto(planLink);
    await bob.heading('You are no longer in Garden');
    await bob.page.goto(live.url);
    await bob.heading('You are no longer in Garden');
  } finally {
    reconnect();
  }
  await bob.heading('You were removed from Garden');
  await bob.role('button', 'Back to Team').waitFor();
  assert.doesNotMatch(await glimpses(bob), /Bob Stone/, 'the space has not shown');
  await assertAccessible(bob, 'crossing-removed');
  await changeRole('grant', {role: 2});
  await isIn(bob, 'Garden');
}

await test(async () => {
  live = await startLive({flags: ['--sealed', '--name', 'Team', '--spaces-per-member', '2']});
  const [ann, bob] = await ownerAndMember(live, microphoneOf(babble(), 1));
  await ann.profile.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  for (const user of [ann, bob]) await user.profile.context.addInitScript(noteGlimpses);
  await bob.go('Settings');
  await bob.press('Link a device');
  const phone = await User.open('phone', await bob.role('textbox', 'Link for the other device').inputValue(), {hasTouch: true});
  await phone.page.setViewportSize(narrow);
  await isIn(phone, 'Team');
  const closePhone = () => phone.page.goto('about:blank');
  const crossings = [backToDocument, cutLink, lateRedirect, unsavedEdits, duringCall, droppedSpace, afterRemoval];
  await runSteps([prepare, carriedName, fillGarden, linkInDocument, typingBesideLink, linkByTouch, closePhone, ...crossings, ...founderSteps(live, ids)], [ann, bob, phone]);
});
