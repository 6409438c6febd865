// Ann and Bob put a word of its own into every text field whose text a space stores, and delete and erase all that the page lets
// them. Then no screen, export, file of the server or new backup may have a word, unless the page has said that it stays.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {assertAccessible} from './accessible.mjs';
import {allFinal, lgosSim, startLive, test, until} from './harness.mjs';
import {addMember, createRoom, openRoom} from './rooms.mjs';
import {attach, download, pinned, routeOf, runSteps, visit, wide} from './team.mjs';
import {all, pressOnHover, User} from './user.mjs';
import {listsOf, shows, typed, word, wordsFound, wordsIn, wordsOn, wordsUnder} from './words.mjs';

const {unzipSync} = pinned('fflate');

const stored = new Set();

/** Those of closed rooms and coursework, which only their readers' nodes can find. */
const isEncrypted = name => name.startsWith('room') || name === 'answer' || name === 'feedback';

/** What the page says that it cannot delete, and so still shows. */
const undeletable = ['invitation', 'profile', 'roomsearch'];

/** What it says that it cannot erase. */
const unerasable = ['address', 'description', 'rule'];

const notice = (user, text) => user.role('status', 'Deletion').filter({hasText: text}).waitFor();
const message = (user, text) => user.page.locator('article.message').filter({hasText: text}).first();
const pressFirst = (user, name) => user.page.getByRole('main').getByRole('button', {name: new RegExp(`^${name}`)}).first().click();

/** The addresses of what the users have made. */
const places = [];

const act = (user, text, name) => pressOnHover(message(user, text), name);

async function create(user, field, name) {
  await user.enter(field, word(name));
  await shows(user, word(name));
}

/** Erases with a button, after checking what its question says. It first notes which words the server has. */
async function erase(user, {button = 'Erase now', says = [], look} = {}) {
  await allFinal(user.page);
  for (const name of wordsUnder('live')) stored.add(name);
  await user.press(button);
  const question = await user.page.getByRole('dialog').innerText();
  for (const part of [/cannot be undone/, /Earlier backups/, /Traces in each browser's files/, ...says]) assert.match(question, part);
  if (look) await assertAccessible(user, look);
  await user.press('Erase');
  await notice(user, 'Your text is erased');
}

async function deleteAndErase(user, button) {
  await user.press(button);
  await erase(user);
}

async function messages(ann, bob) {
  await ann.go('Chat');
  await ann.enter('New channel', 'hall');
  await ann.heading('No messages yet');
  const hall = await routeOf(ann);
  await visit(bob, hall);
  await attach(bob, [word('attachment'), Buffer.from('a file')]);
  await bob.say(word('message'));
  await act(ann, word('message'), 'Reply in a thread');
  await assertAccessible(ann, 'new-thread');
  await ann.press('Start the thread');
  await ann.heading(word('message'));
  await ann.enter('Reply', 'Is that a password?');
  const thread = await routeOf(ann);
  places.push(hall, thread);
  await act(bob, word('message'), 'Edit message');
  await bob.role('textbox', 'Edited message').fill(word('edit'));
  await bob.page.keyboard.press('Enter');
  await ann.heading(word('edit'));
  await listsOf(ann, true, 'attachment', 'edit');

  bob.questions.length = 0;
  await act(bob, word('edit'), 'Delete message');
  await notice(bob, 'You and admins with access can read it in Trash for 30 days');
  assert.deepEqual(bob.questions, [], 'the page asked about what can be undone');
  await assertAccessible(bob, 'deletion-notice');
  await bob.press('Undo the deletion');
  await ann.go('Hub');
  await shows(ann, 'restored the message');
  await act(bob, word('edit'), 'Delete message');
  await listsOf(ann, false, 'attachment', 'edit');
  await erase(bob, {look: 'erase-message'});
  await visit(ann, thread);
  await ann.heading('Replies to a deleted message');

  await ann.press('Close the panel');
  await ann.press('Threads');
  await ann.press('New thread');
  await create(ann, 'Title of the thread', 'thread');
  await create(ann, 'Reply', 'reply');
  await act(ann, word('reply'), 'Delete message');
  await erase(ann);
  await ann.press('Rename or delete the thread');
  await assertAccessible(ann, 'thread-settings');
  await create(ann, 'Title of the thread', 'threadrenamed');
  await ann.press('Rename or delete the thread');
  await deleteAndErase(ann, 'Delete the thread');

  await attach(bob, [word('onlyfile'), Buffer.from('another file')]);
  await bob.enter('Message', '');
  await bob.role('button', `Download ${word('onlyfile')}`).hover();
  await deleteAndErase(bob, `Remove ${word('onlyfile')}`);

  await bob.say(word('moderated'));
  await act(ann, word('moderated'), 'Delete message');
  await notice(ann, 'Its author and admins');
  assert.equal(await ann.role('button', 'Erase now').count(), 0);
  await bob.go('Trash');
  await shows(bob, 'Only an admin can restore it');
  assert.equal(await bob.page.getByRole('button', {name: 'Restore'}).count(), 0);
  await erase(bob, {button: `Erase now: ${word('moderated')}`});
  await bob.heading('The trash is empty');

  await ann.enter('New channel', word('channel'));
  await ann.heading(word('channel'));
  await ann.press('Channel settings');
  await assertAccessible(ann, 'channel-settings');
  await create(ann, 'Name of the channel', 'channelrenamed');
  await ann.press('Channel settings');
  await deleteAndErase(ann, 'Delete the channel');
}

async function rooms(ann, bob) {
  await createRoom(bob, word('roomtitle'), 'Private');
  const room = await routeOf(bob);
  await addMember(bob, word('profile'));
  await bob.say(word('roommessage'));
  await openRoom(ann, word('roomtitle'));
  await ann.say(word('roomreply'));
  await bob.press('Files');
  await bob.page.getByLabel('Share a file').setInputFiles({name: word('roomfile'), mimeType: 'text/plain', buffer: Buffer.from('a file')});
  await shows(bob, word('roomfile'));
  await bob.press('Members');
  await create(bob, 'Title of the room', 'roomrenamed');
  await listsOf(ann, true, 'roommessage', 'roomreply');
  await bob.press('Delete the room');
  await notice(bob, 'Its messages, calls and files go with it');
  await listsOf(ann, false, 'roommessage', 'roomreply', 'roomrenamed');
  await erase(bob, {says: [/What others wrote in it, for 30 days/], look: 'erase-room'});

  // A restoration brings back only what Ann wrote, which she then erases too.
  await bob.go('Trash');
  await bob.press('Restore Erased room');
  await visit(bob, room);
  await bob.message(word('roomreply'));
  assert.deepEqual(await bob.messages(), ['Erased', word('roomreply')]);
  assert.deepEqual(await wordsOn(bob, room), ['profile', 'roomreply']);
  await bob.press('Members');
  await bob.press('Delete the room');
  await allFinal(bob.page);
  await ann.go('Trash');
  await erase(ann, {button: 'Erase now: Private or erased room'});
  places.push(room);

  await createRoom(bob, word('team'), 'Team');
  await bob.press('Members');
  await deleteAndErase(bob, 'Delete the room');
  await visit(bob, 'messenger/devices');
  await create(bob, 'Name of this browser', 'device');
  await deleteAndErase(bob, `Remove ${word('device')}`);
  assert.match(bob.questions.at(-1), /You cannot undo that/);
  await visit(bob, 'messenger/search');
  await shows(bob, 'cannot be erased');
  await create(bob, 'Words to find', 'roomsearch');
}

async function selectLine(user) {
  await user.role('textbox', 'Document text').focus();
  await user.page.keyboard.press('Control+End');
  await user.page.keyboard.press('Shift+Home');
}

async function answerPrompt(user, button, answer) {
  user.answer = answer;
  await user.press(button);
  assert.match(user.questions.at(-1), /cannot be erased/);
}

async function passages(ann) {
  await ann.go('Documents');
  await ann.enter('New document', 'Minutes');
  await ann.type('This stays.');
  await ann.page.keyboard.press('Enter');
  await ann.type(word('passage'));
  await selectLine(ann);
  await pressFirst(ann, 'Suggestions');
  await ann.press('Suggest a change to the selection');
  await ann.enter('New text, or none to delete it', 'Something else');
  await ann.press('Reject');
  await selectLine(ann);
  await ann.page.keyboard.press('Backspace');
  await pressFirst(ann, 'Suggestions');
  await ann.press('Deleted blocks');
  await shows(ann, 'keeps deleted text for at least 30 days');
  await assertAccessible(ann, 'deleted-text');
  await erase(ann, {button: 'Erase now: your deleted text', says: [/in one go/, /saved versions/], look: 'erase-text'});
  assert.equal((await ann.document()).trim(), 'This stays.');
  places.push(await routeOf(ann));
}

async function documents(ann, bob) {
  await ann.go('Documents');
  await ann.enter('New document', word('document'));
  await until('the document is open', async () => await ann.role('textbox', 'Document title').inputValue() === word('document'));
  await create(ann, 'Document title', 'documentrenamed');
  places.push(await routeOf(ann));
  await ann.type(word('heading'));
  await ann.press('Heading 1');
  await ann.page.keyboard.press('Enter');
  await ann.type(word('paragraph'));
  await selectLine(ann);
  await answerPrompt(ann, 'Link', `https://example.org/?token=${word('address')}`);
  await pressFirst(ann, 'Comments');
  await selectLine(ann);
  await ann.press('Comment on the selection');
  await ann.enter('Your comment', word('comment'));
  await ann.press('Reply');
  await create(ann, 'Your reply', 'commentreply');
  await pressFirst(ann, 'Suggestions');
  await selectLine(ann);
  await ann.press('Suggest a change to the selection');
  await create(ann, 'New text, or none to delete it', 'suggestion');
  await ann.type(' ');
  const picture = await ann.page.screenshot({clip: {x: 0, y: 0, width: 40, height: 40}});
  const [chooser] = await Promise.all([ann.page.waitForEvent('filechooser'), ann.press('Insert image')]);
  await chooser.setFiles({name: 'picture.png', mimeType: 'image/png', buffer: picture});
  await ann.role('textbox', 'Document text').locator('img[src]').click();
  await answerPrompt(ann, 'Describe image', word('description'));
  await pressFirst(ann, 'Versions');
  await create(ann, 'New version', 'version');
  await pressFirst(ann, 'Branches');
  await create(ann, 'New branch', 'branch');

  // Bob's branch is not Ann's to erase, so it stays for the retention.
  await visit(bob, places.at(-1));
  await pressFirst(bob, 'Branches');
  await create(bob, 'New branch', 'others');
  await ann.press('Request changes');
  await create(ann, 'What should change', 'review');
  await ann.press('Delete document');
  await listsOf(bob, false, 'comment', 'commentreply', 'heading', 'suggestion');
  await ann.go('Trash');
  await ann.page.getByText('What stays after erasing').click();
  await assertAccessible(ann, 'trash');
  await erase(ann, {button: `Erase now: ${word('documentrenamed')}`, says: [/addresses of a document's links/, /What others wrote/], look: 'erase-document'});
  const row = ann.role('list', 'Deleted things').getByRole('listitem').filter({hasText: 'Erased document'});
  assert.match(await row.innerText(), /Your text is erased/);
  assert.equal(await row.getByRole('button', {name: 'Erase now'}).count(), 0);
}

async function goals(ann) {
  await ann.go('Goals');
  await ann.enter('New goal', word('goal'));
  await ann.heading(word('goal'));
  const renameAndErase = async kind => {
    await create(ann, kind === 'resource' ? 'Name' : 'Title', `${kind}renamed`);
    await deleteAndErase(ann, `Delete the ${kind}`);
  };
  for (const kind of ['task', 'milestone', 'event', 'resource']) {
    await create(ann, `New ${kind}`, kind);
    if (kind === 'task') await ann.role('listitem', word(kind)).press('Enter'); // the others open by themselves
    await renameAndErase(kind);
    await ann.press('Dashboard');
  }
  await ann.press('Open goal');
  await renameAndErase('goal');

  await visit(ann, 'hub/feeds');
  await ann.press('New feed');
  await create(ann, 'Name of the feed', 'feed');
  await deleteAndErase(ann, 'Delete the feed');
}

async function courses(ann, bob) {
  await bob.go('Learn');
  await bob.enter('New course', word('course'));
  await bob.enter('New module', word('module'));
  await create(bob, 'New lesson', 'lesson');
  const course = await routeOf(bob);
  await bob.enter('Course title', word('courserenamed'));
  await bob.enter('Module title', word('modulerenamed'));
  await bob.page.getByRole('main').getByRole('link', {name: word('lesson')}).first().click();
  await bob.enter('Lesson title', word('lessonrenamed'));
  await bob.enter('New assignment', word('assignment'));
  await bob.enter('Question or task', word('question'));
  places.push(course, await routeOf(bob));
  await visit(ann, places.at(-1));
  await ann.role('textbox', 'Your answer').fill(word('answer'));
  await ann.press('Submit the answer');
  await visit(bob, course);
  await pressFirst(bob, 'Learners');
  await bob.role('textbox', 'Feedback').fill(word('feedback'));
  await bob.page.getByLabel('Score, 0 to 100').fill('90');
  await bob.page.keyboard.press('Enter');
  await shows(ann, word('feedback'));
  await deleteAndErase(bob, 'Delete course');
  await ann.go('Trash');
  await erase(ann, {button: 'Erase now: Erased course'});
}

async function access(ann) {
  await visit(ann, 'members/roles');
  await ann.press('New policy');
  await ann.page.locator('form summary').click();
  await ann.page.locator('form details input').first().fill(word('rule'));
  await create(ann, 'Name of the policy', 'policy');
  await ann.press('New role');
  await create(ann, 'Name of the role', 'role');
  await visit(ann, 'members/plans');
  await ann.press('New plan');
  await ann.role('spinbutton', 'Price').fill('9');
  await create(ann, 'Name of the plan', 'plan');
  await pressFirst(ann, 'Retire');
  await erase(ann);
  await visit(ann, 'members/roles');
  await deleteAndErase(ann, `Delete the role ${word('role')}`);
  await deleteAndErase(ann, `Delete the policy ${word('policy')}`);
}

async function search(ann, bob) {
  assert.deepEqual([...typed].filter(name => !stored.has(name) && !isEncrypted(name)), [], 'these words never reached the server');
  const assertGone = (where, names) => assert.deepEqual(names.filter(name => !undeletable.includes(name)), [], where);
  const screens = ['chat', 'messenger', 'messenger/search', 'messenger/devices', 'documents', 'goals', 'hub', 'hub/feeds', 'learn', 'members',
    'members/roles', 'members/access', 'members/plans', 'import', 'trash', ...places, 'settings'];
  await until('both have erased as much', async () => await ann.storage('erased') === await bob.storage('erased'));
  await all([ann, bob], async user => {
    assertGone('Find', await wordsFound(user));
    for (const address of screens) assertGone(address, await wordsOn(user, address));
    const files = Object.entries(unzipSync(await download(user, 'Export the space'))).map(([path, bytes]) => path + Buffer.from(bytes));
    assert.ok(wordsIn(...files).includes('profile'));
    assertGone('the export', wordsIn(...files));
    for (const part of ['Message[text', 'SharedFile[name', 'ProgressRecord[answer', 'ProgressRecord[feedback']) {
      assert.equal(await user.page.evaluate(async query => (await globalThis.lgos.read('query', {query})).total, `${part}~"zqx"] | count`), 0, part);
    }
  });

  const left = [...undeletable, ...unerasable, 'others'].filter(name => stored.has(name)).sort();
  await until('the server has scrubbed its files', () => assert.deepEqual(wordsUnder('live'), left) ?? true);
  lgosSim('backup', 'new.backup', '--data', 'live');
  lgosSim('restore', 'new.backup', '--data', 'restored');
  assert.deepEqual(wordsUnder('restored'), left);
  assert.deepEqual(wordsIn(readFileSync('new.backup', 'latin1')).filter(name => !left.includes(name)), []);
}

async function open(name, url, shownName) {
  const user = Object.assign(await User.open(name, url), {questions: []});
  user.page.removeAllListeners('dialog').on('dialog', dialog => user.questions.push(dialog.message()) && dialog.accept(user.answer));
  await user.page.setViewportSize(wide);
  await user.setName(shownName);
  return user;
}

await test(async () => {
  const ann = await open('ann', (await startLive()).admin, word('profile'));
  const bob = await open('bob', await ann.invite({note: word('invitation')}), 'Bob');
  await runSteps([messages, rooms, passages, documents, goals, courses, access, search], [ann, bob]);
});
