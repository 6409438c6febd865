// The page fits a phone, calls a private room by its title, counts only others' replies as new, and shows keys on request.
import assert from 'node:assert/strict';
import {startLive, test} from './harness.mjs';
import {addMember, createRoom} from './rooms.mjs';
import {make, makeDocument, narrow, node, openDocument, ownerAndMember, runSteps, visit, wide} from './team.mjs';

let live;

const shown = user => user.page.getByRole('main').innerText();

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
  await runSteps([roomTitles, ownReplies, keysOnRequest, phoneSections, phoneEditor], await ownerAndMember(live));
});
