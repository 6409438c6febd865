// Ann, an admin, and Bob, a member, use Chat through the page. The Go test checks the recordings.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {annAndBob, becomes, focused, inspect, keepRecordings, makeGuest, markup} from './forms.mjs';
import {test, until} from './harness.mjs';
import {pressAndFocus, pressOnHover as act} from './user.mjs';

const log = (user, name = 'Messages') => user.role('log', name);
const message = (user, text, name) => log(user, name).locator('article').filter({hasText: text});
const button = (scope, name) => scope.getByRole('button', {name, exact: true});
const hits = user => user.role('list', 'Found messages').getByRole('link');

async function talk(ann, bob) {
  await ann.go('Chat');
  await ann.enter('New channel', 'launch');
  await ann.heading('No messages yet');
  await ann.say('Shall we move the release to Friday?');
  await bob.go('Chat');
  await bob.say(`The build fails on the server ${markup}`);
  await log(bob).getByRole('heading', {name: 'Today'}).waitFor();
  const written = await message(ann, 'The build fails').locator('time').getAttribute('datetime');
  assert.ok(Math.abs(Date.now() - Date.parse(written)) < 600_000, written);

  await act(message(bob, 'Shall we'), 'Add a reaction');
  await bob.press('👍');
  await button(message(ann, 'Shall we'), '👍 1').click();
  await bob.page.getByRole('button', {name: '👍 2', pressed: true}).click();
  await ann.page.getByRole('button', {name: '👍 1', pressed: true}).waitFor();
  await message(bob, 'Shall we').hover();
  assert.equal(await message(bob, 'Shall we').getByRole('button', {name: /Edit|Delete/}).count(), 0);

  // Bob edits by keyboard alone, and adds a mention.
  await bob.page.mouse.move(0, 0);
  await log(bob).focus();
  for (const key of ['ArrowUp', 'Tab', 'Tab', 'Tab']) await bob.page.keyboard.press(key);
  assert.equal(await focused(bob), 'Edit message');
  await bob.page.keyboard.press('Enter');
  await bob.role('textbox', 'Edited message').waitFor();
  await bob.page.keyboard.type(' since yesterday, @Ann\n');
  await log(ann).locator('article.mentioned').filter({hasText: 'since yesterday, @Ann (edited)'}).waitFor();
  assert.match(await focused(bob), /The build fails/);

  await bob.say('A slip');
  await act(message(bob, 'A slip'), 'Edit message');
  await bob.role('textbox', 'Edited message').fill('A mistake');
  await pressAndFocus(button(log(bob), 'Save'), bob.role('textbox', 'Message'));
  await bob.role('textbox', 'Edited message').waitFor({state: 'detached'});
  assert.equal(await focused(bob), 'Message', 'the saved edit took the focus');
  await act(message(ann, 'A mistake'), 'Delete message');
  await message(bob, 'A mistake').waitFor({state: 'detached'});

  // Bob finds his message in the trash. Ann undoes her deletion, and repeats it.
  await bob.go('Trash');
  await bob.role('list', 'Deleted things').getByText('message by Bob, deleted by Ann').waitFor();
  await inspect(bob, 'trash');
  await ann.press('Undo the deletion');
  await bob.heading('The trash is empty');
  await bob.go('Chat');
  await message(bob, 'A mistake').waitFor();
  await act(message(ann, 'A mistake'), 'Delete message');
  await message(bob, 'A mistake').waitFor({state: 'detached'});
}

async function threads(ann, bob) {
  await act(message(bob, 'Shall we'), 'Reply in a thread');
  await bob.enter('Title of the thread', 'Release date');
  await becomes('the field for a reply has the focus', () => focused(bob), 'Reply');
  await bob.enter('Reply', 'Friday works if the tests pass');
  await bob.enter('Reply', 'Otherwise Monday morning');
  const row = log(ann).getByRole('link', {name: /^Release date 2 replies 2 new/});
  await row.waitFor();
  assert.equal(await message(ann, 'Friday works').count(), 0, 'a reply is shown as a message of the channel');
  await row.click();
  await ann.role('complementary', 'Thread').getByRole('link', {name: 'Shall we move'}).waitFor();
  await ann.enter('Reply', 'Agreed, I will tell the customers');
  await message(bob, 'Agreed', 'Replies').waitFor();
  await act(message(bob, 'Agreed', 'Replies'), 'Add a reaction');
  await bob.press('🎉');
  await button(message(ann, 'Agreed', 'Replies'), '🎉 1').waitFor();

  // A message has one thread, and a thread needs no message.
  await bob.page.keyboard.press('Escape');
  await act(message(bob, 'Shall we'), 'Reply in a thread');
  await bob.heading('Release date');
  await bob.press('Threads');
  await bob.press('New thread');
  await bob.enter('Title of the thread', markup);
  await bob.heading('No replies yet');
  await bob.press('Close the panel');
  await ann.press('Threads');
  await ann.role('complementary', 'Threads').getByRole('link', {name: `${markup} 0 replies`}).waitFor();
  await inspect(ann, 'chat-threads');
  await ann.press('Close the panel');
}

async function attachments(ann, bob) {
  const picture = await ann.page.screenshot();
  const script = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" onload="console.error(1)"/>');
  const notes = Buffer.from(Array.from({length: 40_000}, (_, i) => i * 7));
  const choose = async files => {
    const [chooser] = await Promise.all([ann.page.waitForEvent('filechooser'), ann.press('Attach files')]);
    await chooser.setFiles(files.map(([name, mimeType, buffer]) => ({name, mimeType, buffer})));
  };
  await choose([['huge.bin', 'application/zip', Buffer.alloc(26_000_000)]]);
  assert.equal(await ann.page.getByRole('alert').textContent(), 'Could not attach huge.bin: it has 26.0 MB, and the limit is 25.0 MB.');
  await ann.press('Dismiss');
  await choose([['drawing.svg', 'image/svg+xml', script], ['disguised.png', 'image/png', script]]);
  await ann.press('Send');
  await button(log(bob), 'Download disguised.png').waitFor();
  await choose([['screen.png', 'image/png', picture], ['notes.bin', 'application/octet-stream', notes]]);
  await ann.say('Here is what I see');

  const shown = log(bob).getByRole('img', {name: 'screen.png'});
  await becomes('Bob sees the picture', () => shown.evaluate(image => image.naturalWidth), 1440);
  await becomes('only the picture has a preview', () => log(bob).locator('.attachment-preview').count(), 1);
  await shown.click();
  await button(bob.role('dialog', 'screen.png'), 'Close').click();
  for (const [name, content] of [['notes.bin', notes], ['drawing.svg', script]]) {
    const [download] = await Promise.all([bob.page.waitForEvent('download'), bob.press(`Download ${name}`)]);
    assert.equal(download.suggestedFilename(), name);
    assert.ok(readFileSync(await download.path()).equals(content), `${name} has other bytes`);
  }
  assert.equal(await bob.role('button', 'Remove notes.bin').count(), 0);
  await ann.press('Remove disguised.png');
  await button(log(bob), 'Download disguised.png').waitFor({state: 'detached'});
  await inspect(bob, 'chat-channel');
}

async function summaries(ann, bob) {
  await ann.press('Summarize');
  await bob.page.locator('.chat-hints .hints').waitFor();
  await log(bob).locator('article .hints').first().waitFor();
  await log(bob).getByRole('link', {name: /^Release date 3 replies/}).click();
  await button(bob.role('complementary', 'Thread'), 'Summarize').click();
  await bob.role('complementary', 'Thread').locator('.chat-hints .hints').waitFor();
  await inspect(bob, 'chat-thread');
  await bob.press('Close the panel');
}

async function search(user, text) {
  await user.role('searchbox', 'Search messages').fill(text);
  await user.press('By words');
}

async function history(ann, bob) {
  await bob.go('Settings');
  await ann.page.evaluate(async () => {
    const [{channel}] = (await globalThis.lgos.read('view_inbox')).channels;
    await Promise.all(Array.from({length: 170}, (_, i) => globalThis.lgos.write('send_message', {channel, text: `Заметка ${i}.`})));
  });
  await ann.say('The last one');
  await until('Bob has them all', async () => (await bob.canRead(['The last one'])).length === 1);
  await bob.go('Chat');
  await message(bob, 'The last one').waitFor();
  assert.equal((await bob.messages()).length, 50);

  // Earlier messages come in above, and what Bob is reading stays in its place.
  const first = log(bob).locator('article').filter({hasText: (await bob.messages())[0]});
  await bob.role('button', 'Show earlier messages').scrollIntoViewIfNeeded();
  const bottom = () => first.evaluate(row => Math.round(row.getBoundingClientRect().bottom));
  const before = await bottom();
  await bob.press('Show earlier messages');
  await becomes('Bob has earlier messages', async () => (await bob.messages()).length, 150);
  assert.ok(Math.abs(await bottom() - before) < 40, `the first message has moved from ${before} to ${await bottom()}`);

  await bob.press('Search');
  await search(bob, 'заметк');
  await bob.page.getByText('170 messages, newest first').waitFor();
  await bob.press('Show more');
  await becomes('Bob has more hits', () => hits(bob).count(), 40);
  await search(bob, '"( nowhere\\');
  await bob.page.getByText('No message was found').waitFor();
  await bob.press('By meaning');
  await button(bob.page.getByRole('dialog').filter({hasText: 'To search by meaning'}), 'Cancel').click();
  await search(bob, 'YESTERDAY build');
  await hits(bob).filter({hasText: 'The build fails'}).click();
  await until('the hit has the focus', async () => /The build fails/.test(await focused(bob)));
  await inspect(bob, 'chat-search');
  await act(message(bob, 'The build fails'), 'Add a reaction');
  await bob.press('👀');
  await button(message(bob, 'The build fails'), '👀 1').waitFor();
  await bob.press('Show later messages');
  await message(bob, 'The last one').waitFor();

  // On a phone, a hit in a thread of another channel.
  await ann.enter('New channel', 'random');
  await ann.heading('No messages yet');
  await ann.page.setViewportSize({width: 375, height: 720});
  await ann.press('Search');
  await search(ann, 'monday');
  await hits(ann).click();
  await log(ann, 'Replies').locator('article.target').filter({hasText: 'Monday morning'}).waitFor();
  await ann.press('Close the panel');
  await message(ann, 'The last one').waitFor();
}

async function guest(ann, bob) {
  await ann.press('More');
  await ann.look('chat-shell-phone');
  await ann.page.keyboard.press('Escape');
  await makeGuest(ann, 'Bob');
  await bob.page.getByText('As a guest you can read this channel').waitFor();
  await message(bob, 'The last one').hover();
  const actions = message(bob, 'The last one').getByRole('group', {name: 'Actions'});
  await actions.waitFor();
  assert.deepEqual(await actions.getByRole('button').evaluateAll(all => all.map(({title}) => title)), ['Copy link']);
  assert.equal(await bob.role('button', 'Summarize').count(), 0);
}

await test(async () => {
  const users = await annAndBob();
  for (const step of [talk, threads, attachments, summaries, history, guest]) await step(...users);
  await keepRecordings(users);
});
