// The page fits a phone, calls a private room by its title, counts each piece of news once, shows keys on request, offers only what
// the user may do, and says when it lacks a part of the space.
import assert from 'node:assert/strict';
import {startLive, test, until} from './harness.mjs';
import {addMember, createRoom} from './rooms.mjs';
import {hasValue, make, makeDocument, narrow, node, openDocument, runSteps, visit, wide} from './team.mjs';
import {setDownlink, setOffline} from './traffic.mjs';
import {User} from './user.mjs';

let live;

const shown = user => user.page.getByRole('main').innerText();

const section = (user, name) => user.role('navigation', 'Sections').getByRole('link', {name});

async function lookAtBothWidths(user, name) {
  const before = user.page.viewportSize();
  for (const size of [wide, narrow]) {
    await user.page.setViewportSize(size);
    await user.look(`${name}-${size.width}`);
  }
  await user.page.setViewportSize(before);
}

/** A history of messages that are large enough to take some seconds on the slow link. */
const history = {messages: 200, bytes: 3000}, slowLink = 80_000;

/** Ann founds a space with a history. Bob opens his invitation on a phone, and has to catch up before he has a role. */
async function join() {
  const ann = await User.open('ann', live.admin);
  await ann.page.setViewportSize(wide);
  await ann.setName('Ann Lee');
  await ann.page.evaluate(async ({messages, bytes}) => {
    const write = async (request, fields) => Uint8Array.of(...(await globalThis.lgos.write(request, fields)).body.op, 0);
    const channel = await write('create_channel', {name: 'minutes'});
    const text = () => crypto.getRandomValues(new Uint8Array(bytes / 2)).toHex();
    await Promise.all(Array.from({length: messages}, () => write('send_message', {channel, text: text()})));
  }, history);
  const invitation = await ann.invite({note: 'Bob'});
  const bob = await User.open('bob', `${live.url}/app.css`);
  await bob.page.setViewportSize(narrow);
  await setDownlink(bob.page, slowLink);
  await bob.page.goto(invitation);
  await bob.page.getByRole('heading', {name: 'Catching up with'}).waitFor();
  assert.match(await shown(bob), /This browser has \d+ of 2\d\d changes/);
  await lookAtBothWidths(bob, 'newcomer');
  await setDownlink(bob.page, 0);

  const question = bob.role('complementary', 'Welcome');
  await question.getByText(/Others see you as User \w+/).waitFor();
  await lookAtBothWidths(bob, 'name');
  await bob.enter('What is your name?', 'Bób Stone');
  await question.waitFor({state: 'detached'});
  await ann.role('list', 'Members').getByText('Bób Stone').waitFor();
  await bob.page.setViewportSize(wide);
  await bob.go('Chat');
  await hasUnread(bob, {});
  return [ann, bob];
}

/** Waits for the counts on Chat, on Hub and in the title. */
const hasUnread = (user, {chat = 0, hub = 0, title = 0}) => until(`${user.profile.name} has ${title} unread`, async () => {
  const countOn = async name => Number(await section(user, name).locator('.badge').allTextContents());
  const inTitle = Number(/^\((\d+)\)/.exec(await user.page.title())?.[1] ?? 0);
  assert.deepEqual({chat: await countOn('Chat'), hub: await countOn('Hub'), title: inTitle}, {chat, hub, title});
  return true;
});

async function hubCount(ann, bob) {
  await bob.go('Documents');
  await make(ann, 'assign_member', {}, {task: await make(ann, 'create_task', {title: 'Order the beans'}), user: await bob.identity()});
  await hasUnread(bob, {hub: 1, title: 1});
  await openDocument(ann, await makeDocument(ann, 'Prices', node('paragraph', 'Espresso')), 'Espresso');
  await ann.role('textbox', 'Document text').press('Control+a');
  await ann.press('Comment');
  await ann.enter('Your comment', '@Bób Stone, too cheap?');
  await hasUnread(bob, {hub: 2, title: 2});
  await lookAtBothWidths(bob, 'hub-count');
  await bob.go('Hub');
  await bob.press('Mark all as read');
  await hasUnread(bob, {});
}

async function oneItemForAReply(ann, bob) {
  const channel = await make(bob, 'create_channel', {name: 'roasting'});
  await visit(ann, `chat/${channel}`);
  await ann.heading('roasting'); // her node denies a message to a channel that it does not have yet
  const message = await make(ann, 'send_message', {text: 'Light or dark?'}, {channel});
  await hasUnread(bob, {chat: 1, hub: 1, title: 1});
  await visit(bob, `chat/${channel}`);
  await hasUnread(bob, {});
  await bob.go('Hub');
  const thread = await make(ann, 'create_thread', {title: 'Replies'}, {channel});
  await make(ann, 'add_link', {label: 'started from'}, {from: thread, to: message});
  await make(ann, 'send_message', {text: 'Dark, I think'}, {channel, thread});
  const items = bob.role('list', 'Notifications').getByRole('listitem');
  await items.getByText('Dark, I think').waitFor();
  assert.equal(await items.count(), 1);
  await hasUnread(bob, {chat: 1, hub: 1, title: 1});
  await lookAtBothWidths(bob, 'one-item');
  await items.getByText('Dark, I think').click();
  await hasUnread(bob, {});
}

async function lastChannel(ann, bob) {
  const first = await make(ann, 'create_channel', {name: 'announcements'});
  await visit(bob, `chat/${await make(ann, 'create_channel', {name: 'tasting'})}`);
  await bob.heading('tasting');
  await bob.go('Goals');
  await make(ann, 'send_message', {text: 'We open on Monday'}, {channel: first});
  await hasUnread(bob, {chat: 1, title: 1});
  await bob.go('Chat');
  await bob.heading('tasting');
  await lookAtBothWidths(bob, 'last-channel');
  await bob.page.goto(live.url);
  await bob.heading('tasting');
  await hasUnread(bob, {chat: 1, title: 1});
}

async function twoLinesOnAPhone(_, bob) {
  const device = await bob.profile.context.newCDPSession(bob.page);
  await device.send('Emulation.setTouchEmulationEnabled', {enabled: true});
  await bob.page.setViewportSize(narrow);
  await visit(bob, `chat/${await make(bob, 'create_channel', {name: 'shopping'})}`);
  await bob.heading('shopping');
  const field = bob.role('textbox', 'Message');
  await field.pressSequentially('Milk\nSugar');
  await hasValue(field, 'Milk\nSugar');
  await lookAtBothWidths(bob, 'two-lines');
  await bob.press('Send');
  await until('both lines are one message', async () => String(await bob.messages()) === 'Milk\nSugar');
  assert.ok(await field.evaluate(element => element.matches(':focus')), 'sending closes the keyboard');
  await device.send('Emulation.setTouchEmulationEnabled', {enabled: false});
  await bob.page.setViewportSize(wide);
  await bob.say('With a keyboard, Enter sends');
}

async function othersTasks(ann, bob) {
  await make(ann, 'create_task', {title: 'Sign the lease'});
  await make(bob, 'create_task', {title: 'Buy cups'});
  const buttons = async (user, title) => {
    await visit(user, 'goals/all');
    await user.role('listitem', title).click({position: {x: 20, y: 15}});
    await hasValue(user.role('textbox', 'Title'), title);
    await lookAtBothWidths(user, `task-${user.profile.name}-${title.split(' ')[0]}`);
    const count = await user.page.locator(`.task.opened [aria-label="Delete task"], .record-delete`).count();
    await user.press('Close details');
    return count;
  };
  assert.deepEqual([await buttons(bob, 'Sign the lease'), await buttons(bob, 'Buy cups'), await buttons(ann, 'Buy cups')], [0, 2, 2]);
  await bob.role('listitem', 'Sign the lease').hover();
  await lookAtBothWidths(bob, 'board');
}

/** Bob's disk loses the history, as to an eviction, so that his own work waits beyond a gap. */
async function partOfTheSpace(_, bob) {
  const channel = await make(bob, 'create_channel', {name: 'mine'});
  await bob.page.goto(`${live.url}/app.css`);
  await bob.page.evaluate(async least => {
    const {name} = (await indexedDB.databases()).find(({name}) => name.startsWith('lgos-node-'));
    const database = await new Promise(opened => { indexedDB.open(name).onsuccess = ({target}) => opened(target.result); });
    const transaction = database.transaction('records', 'readwrite');
    transaction.objectStore('records').openCursor().onsuccess = ({target: {result: cursor}}) => {
      if (cursor?.value.byteLength >= least) cursor.delete();
      cursor?.continue();
    };
    await new Promise(done => { transaction.oncomplete = done; });
    database.close();
  }, history.bytes);
  await setOffline(bob.page, true);
  await setDownlink(bob.page, slowLink);
  await bob.page.goto(`${live.url}/#/chat/${channel}`);
  const banner = bob.role('complementary', 'Incomplete space');
  await banner.getByText('You see only a part of this space.').waitFor();
  await bob.heading('mine');
  await lookAtBothWidths(bob, 'partial');
  await setOffline(bob.page, false);
  await banner.getByText('Catching up.').waitFor();
  await lookAtBothWidths(bob, 'catching-up');
  await setDownlink(bob.page, 0);
  await banner.waitFor({state: 'detached'});
  await bob.role('navigation', 'Channels').getByRole('link', {name: 'minutes'}).waitFor();
}

async function roomTitles(ann, bob) {
  await createRoom(ann, 'Board', 'Private');
  await addMember(ann, 'Bób Stone');
  await ann.enter('Message', 'The rent is due');
  await bob.go('Hub');
  await bob.role('list', 'Activity').getByText('The rent is due').waitFor();
  assert.match(await shown(bob), /wrote in Board/);
  assert.doesNotMatch(await shown(bob), /Private room|#Board/);
  await bob.go('Find');
  await bob.role('searchbox', 'Words to find').fill('rent');
  await bob.press('Find');
  await bob.role('region', 'Messages').getByText('in Board').waitFor();
}

/** The replies arrive while the thread is closed, as when the user closes it at once. */
async function ownReplies(ann, bob) {
  const channel = await make(ann, 'create_channel', {name: 'hall'});
  const thread = await make(ann, 'create_thread', {title: 'Opening day'}, {channel});
  await make(ann, 'send_message', {text: 'When?'}, {channel, thread});
  for (const user of [ann, bob]) {
    await visit(user, `chat/${channel}`);
    await user.page.locator('.thread-row').getByText('When?').waitFor();
  }
  const row = ann.page.locator('.thread-row');
  for (const [author, text, want] of [[ann, 'Friday?', []], [bob, 'Monday', ['1 new']], [ann, 'Or Sunday', ['1 new']]]) {
    await make(author, 'send_message', {text}, {channel, thread});
    await row.getByText(text).waitFor();
    assert.deepEqual(await row.locator('.badge').allInnerTexts(), want, `after ${text}`);
  }
}

async function keysOnRequest(ann, bob) {
  for (const [section, control, user] of [['Members', 'Show keys', bob], ['Settings', 'Show my public key', ann]]) {
    const key = await user.identity();
    await ann.go(section);
    await ann.heading(section);
    assert.ok(!(await shown(ann)).includes(key.slice(0, 8)), `${section} shows a key`);
    await ann.page.getByText(control).click();
    await ann.page.getByText(key).waitFor();
  }
}

/** The height of a header, and of one with tabs, in pixels. */
const header = 56, tabbed = 90;

async function phoneSections(ann) {
  await makeDocument(ann, 'Menu', node('paragraph', 'Soup'));
  await make(ann, 'create_goal', {title: 'Open the café'});
  await make(ann, 'create_course', {title: 'Brewing'});
  const sections = [
    ['Chat', 'Channels', 'hall', '.messages', header], ['Messenger', 'Rooms', 'Board', '.messages', tabbed],
    ['Documents', 'Documents', 'Menu', '.paper', header],
    ['Goals', 'Goals', 'All tasks', '.board', tabbed], ['Goals', 'Goals', 'Open the café', '.board', tabbed],
    ['Learn', 'Courses', 'All courses', '.record-page', header], ['Learn', 'Courses', 'Brewing', '.record-page', tabbed],
  ];
  await ann.page.setViewportSize(narrow);
  for (const [section, list, name, content, most] of sections) {
    await ann.go(section);
    const link = ann.role('navigation', list).getByRole('link', {name});
    await link.waitFor();
    const {width, height} = await link.boundingBox();
    assert.ok(width > 0.9 * narrow.width && height >= 44, `the link to ${name} has ${width} by ${height} px`);
    await ann.look(`list-${section}`);
    await link.click();
    await link.waitFor({state: 'hidden'});
    await ann.page.locator(content).waitFor();
    const {y} = await ann.page.locator(content).boundingBox();
    assert.ok(y <= most, `the content of ${name} begins at ${y} px`);
    await ann.role('link', 'Back to the list').click();
    await link.click();
    await ann.page.goBack();
    await link.waitFor();
  }
  await ann.go('Messenger');
  await ann.role('link', 'New room').click();
  await ann.role('link', 'Back to the list').click();
  await ann.page.setViewportSize(wide);
  await ann.heading('Board');
}

async function phoneEditor(ann) {
  await ann.page.setViewportSize(narrow);
  await openDocument(ann, await makeDocument(ann, 'Notes', node('paragraph', 'Bread')), 'Bread');
  const editor = ann.role('textbox', 'Document text');
  await editor.press('Control+a');
  await ann.press('Format');
  await ann.press('Bold');
  await editor.locator('strong').waitFor();
  await ann.look('phone-format');
  await ann.press('Format');
  await ann.press('Document menu');
  await ann.look('phone-menu');
  await ann.press('Versions');
  await ann.role('complementary', 'Versions').getByRole('button', {name: 'Close the panel'}).click();
  await ann.role('button', 'Document menu').and(ann.page.locator(':focus')).waitFor();

  assert.ok(await ann.role('status', 'Connection').isHidden());
  await live.kill();
  await ann.role('status', 'Connection').waitFor();
  await ann.look('phone-offline');
}

await test(async () => {
  live = await startLive({flags: ['--sealed']});
  const newcomersDay = [hubCount, oneItemForAReply, lastChannel, twoLinesOnAPhone, othersTasks, partOfTheSpace];
  await runSteps([...newcomersDay, roomTitles, ownReplies, keysOnRequest, phoneSections, phoneEditor], await join());
});
