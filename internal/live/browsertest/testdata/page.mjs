// Ann, an admin, and Bob, a member, use every section of the page. The argument is a folder with files to import.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {Profile, ready, setOffline, startLive, test, until} from './harness.mjs';

const find = (scope, role, name) => scope.getByRole(role, {name, exact: true});
const go = (page, section) => find(find(page, 'navigation', 'Sections'), 'link', section).click();
const editor = page => find(page, 'textbox', 'Document text');

async function enter(page, field, text) {
  await find(page, 'textbox', field).fill(text);
  await find(page, 'textbox', field).press('Enter');
}

/** Waits until all edits are saved and the editors agree, and returns the texts of their blocks. */
function agreed(...pages) {
  return until('the editors agree', async () => {
    const shown = [];
    for (const page of pages) {
      assert.equal(await find(page, 'status', 'Save state').getAttribute('data-state'), 'saved');
      shown.push(await editor(page).locator('> *').evaluateAll(blocks => blocks.map(b => `${b.localName}:${b.textContent}`)));
    }
    assert.deepEqual(shown[0], shown[1]);
    return shown[0];
  });
}

const markup = '<img src=x onerror=alert(1)><b>b</b>';

async function nameUsers(ann, bob) {
  for (const [page, name] of [[ann, 'Ann'], [bob, markup]]) {
    await go(page, 'Members');
    await enter(page, 'Your name', name);
  }
  await find(ann, 'list', 'Members').getByText(markup).waitFor();
  await find(bob, 'list', 'Members').getByText('Ann').waitFor();
  assert.equal(await bob.getByRole('combobox').count(), 0, 'a member can change roles');
}

async function chat(live, ann, bob) {
  await go(ann, 'Chat');
  await enter(ann, 'New channel', markup);
  await find(ann, 'heading', markup).waitFor();
  await go(ann, 'Hub');
  await go(bob, 'Chat');
  const text = `${markup} javascript:alert(1) https://example.org/a`;
  live.pause();
  await enter(bob, 'Message', text);
  await bob.locator('article[data-state=sent]').waitFor();
  live.resume();
  await bob.locator('article[data-state=durable]').waitFor();

  await find(ann, 'list', 'Notifications').getByText('wrote in').waitFor();
  assert.equal(await ann.locator('img, main b').count(), 0);
  await until('Ann has an unread message', async () => (await ann.title()).startsWith('(1) '));
  await go(ann, 'Chat');
  assert.equal(await ann.locator('.message-text').textContent(), text);
  assert.deepEqual(await ann.locator('.message-text a').evaluateAll(links => links.map(a => a.href)), ['https://example.org/a']);
  assert.equal(await ann.locator('img, main b').count(), 0);
  await until('Ann has read it', async () => (await ann.title()).startsWith('Chat'));
}

async function typeTogether(ann, bob) {
  await go(ann, 'Documents');
  await enter(ann, 'New document', 'Shared');
  await go(bob, 'Documents');
  for (const page of [ann, bob]) await editor(page).and(page.locator('[contenteditable=true]')).click();
  await ann.keyboard.type('[]');
  await editor(bob).getByText('[]').waitFor();
  for (const page of [ann, bob]) {
    await page.keyboard.press('End');
    await page.keyboard.press('ArrowLeft');
  }
  // At one place, and in the same two letters, so that only their identities tell them apart.
  const words = ['abbabaabbaababbabaababbaabbabaab', 'aaabbbaabbabaaaabbbbaabbababbbaa'];
  await Promise.all([ann, bob].map((page, i) => page.keyboard.type(words[i], {delay: 40})));
  const [merged] = await agreed(ann, bob);
  assert.ok([`p:[${words[0]}${words[1]}]`, `p:[${words[1]}${words[0]}]`].includes(merged), merged);

  // Bob's caret, and the text that his input method is composing, outlast Ann's change of the block.
  // The block wraps by now, and End and Home alone would stay on the line of the caret.
  await bob.keyboard.press('Control+End');
  const input = await bob.context().newCDPSession(bob);
  await input.send('Input.imeSetComposition', {text: 'に', selectionStart: 1, selectionEnd: 1});
  await ann.keyboard.press('Control+Home');
  await find(ann, 'button', 'Heading 2').click();
  await ann.keyboard.type('Title ');
  await until("Bob's node has Ann's edit", () => bob.evaluate(async () => {
    const [{document}] = (await globalThis.lgos.read('view_documents')).documents;
    return (await globalThis.lgos.read('view_document', {document})).blocks[0].text.startsWith('Title [');
  }));
  await input.send('Input.insertText', {text: '日'});
  await editor(bob).getByRole('heading').waitFor();
  await bob.keyboard.type(`!\n${markup}`);
  assert.deepEqual(await agreed(ann, bob), [`h2:Title ${merged.slice(2)}日!`, `p:${markup}`]);
  assert.equal(await editor(ann).locator('img, b, strong').count(), 0);

  // Another client can store any address in a link.
  await bob.evaluate(async () => {
    const [{document}] = (await globalThis.lgos.read('view_documents')).documents;
    const [{block}] = (await globalThis.lgos.read('view_document', {document})).blocks;
    await globalThis.lgos.write('apply_block_op', {document, block, op: 'annotate', length: 5, mark: 'link', href: 'javascript:alert(1)'});
  });
  assert.equal(await editor(ann).locator('a').getAttribute('href'), '');
}

async function board(ann, bob) {
  const task = (page, column) => find(find(page, 'region', column), 'listitem', markup);
  for (const page of [ann, bob]) await go(page, 'Goals');
  await enter(ann, 'New task', markup);
  await task(bob, 'To do').dragTo(find(bob, 'region', 'Done'), {sourcePosition: {x: 20, y: 15}});
  await task(ann, 'Done').press('ArrowLeft');
  await task(ann, 'In progress').waitFor();
  await ann.keyboard.press('ArrowLeft'); // the focus has followed the task
  await task(ann, 'To do').waitFor();
  await task(bob, 'To do').hover();
  assert.equal(await find(task(bob, 'To do'), 'button', 'Delete task').count(), 0);
}

async function importFiles(ann, bob) {
  const file = (name, buffer = readFileSync(join(process.argv[2], name))) => ({name, buffer, mimeType: 'application/octet-stream'});
  await go(ann, 'Import');
  await ann.getByLabel('Files to import').setInputFiles([
    file('page.html', Buffer.from('<html><p>From <b>HTML</b><script>alert(1)</script></p></html>')), file('letter.docx'), file('paper.pdf'),
    file('huge.pdf', Buffer.alloc((32 << 20) + 1)), file('plain.pdf', Buffer.from('plain text')),
  ]);
  await find(ann, 'list', 'Imports').getByText('Not imported: it is not HTML, DOCX or PDF').waitFor();
  await find(ann, 'list', 'Imports').getByText('Not imported: the file is larger than 32 MiB').waitFor();
  assert.equal(await find(ann, 'link', 'Open').count(), 3);
  await go(bob, 'Documents');
  for (const [title, text] of [['page', 'From HTML'], ['letter', 'From a DOCX'], ['paper', 'From a PDF']]) {
    await find(bob, 'link', title).click();
    await until(`Bob sees ${title}`, async () => await editor(bob).textContent() === text);
  }
}

/** Has a user write a document offline, and reconnects after something else has happened. */
async function writeOffline(page, title, text, meanwhile) {
  await go(page, 'Documents');
  await setOffline(page, true);
  await enter(page, 'New document', title);
  await until('the new document is open', async () => await editor(page).textContent() === '');
  await editor(page).and(page.locator('[contenteditable=true]')).click();
  await page.keyboard.type(text);
  await until('the node has the text', () => page.evaluate(async wanted => {
    const {documents} = await globalThis.lgos.read('view_documents');
    const {document} = documents.find(x => x.title === wanted.title);
    return (await globalThis.lgos.read('view_document', {document})).blocks[0].text === wanted.text;
  }, {title, text}));
  await meanwhile();
  await setOffline(page, false);
}

async function roles(ann, bob) {
  const assign = role => find(ann, 'combobox', `Role of ${markup}`).selectOption(role);
  await go(ann, 'Members');
  await assign('guest');
  await editor(bob).and(bob.locator('[contenteditable=false]')).getByText('From a PDF').waitFor();
  await assign('admin');
  await go(bob, 'Members');
  await find(bob, 'combobox', 'Role of Ann').waitFor();

  // Bob writes offline while Ann makes him a member, and again while she removes him.
  await writeOffline(bob, 'Kept', 'Allowed throughout', async () => {
    await assign('member');
    await until('Ann has demoted Bob', async () => await find(ann, 'combobox', `Role of ${markup}`).inputValue() === 'member');
  });
  await bob.locator('.me').getByText('member').waitFor();
  await go(ann, 'Documents');
  await find(ann, 'link', 'Kept').click();
  await editor(ann).getByText('Allowed throughout').waitFor();
  await go(ann, 'Members');
  await writeOffline(bob, 'Lost', 'Too late', async () => {
    await find(ann, 'button', `Remove ${markup}`).click();
    await find(ann, 'button', `Remove ${markup}`).waitFor({state: 'detached'});
  });
  await find(bob, 'heading', 'You were removed from LifeGraph').waitFor();
  assert.equal(await find(bob, 'textbox', 'Your text').inputValue(), 'Lost\nToo late');
  await ann.getByText('Bring back a former member').click();
  await enter(ann, 'Key of a removed member', await bob.locator('.key').textContent());
  await find(bob, 'link', 'See why, and copy your text').click();
  await find(bob, 'region', 'Undone changes').getByText('Ann took away the role').waitFor();
  await find(bob, 'textbox', 'Your name').waitFor();
}

await test(async () => {
  const live = await startLive();
  const pages = [];
  for (const [name, link] of [['ann', live.admin], ['bob', live.invite]]) {
    const profile = await Profile.launch(name);
    profile.context.on('dialog', dialog => {
      if (dialog.type() === 'alert') profile.problems.push(`${name}: a script in a user's text ran`);
      return dialog.accept();
    });
    pages.push(await profile.open(link));
  }
  for (const page of pages) await ready(page);
  await nameUsers(...pages);
  await chat(live, ...pages);
  await typeTogether(...pages);
  await board(...pages);
  await importFiles(...pages);
  await roles(...pages);
});
