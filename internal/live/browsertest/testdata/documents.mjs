// Ann and Bob take a document from its first draft to a course, with all that the section Documents offers.
import assert from 'node:assert/strict';
import {focused} from './forms.mjs';
import {ready, recordingStored, saveRecordings, startLive, test, until} from './harness.mjs';
import {all, pressAndFocus, User} from './user.mjs';

const text = user => user.role('textbox', 'Document text');
const shows = (user, words) => text(user).getByText(words).waitFor();
const saved = user => user.page.locator('.save[data-state=saved]').waitFor();
const press = (scope, name) => scope.getByRole('button', {name, exact: true}).click();
const equal = (what, read, want) => until(what, async () => assert.deepEqual(await read(), want) ?? true);
const marked = user => text(user).locator('mark').allTextContents();

async function panel(user, name) {
  const button = user.role('group', 'Panels').getByRole('button', {name});
  if (await button.getAttribute('aria-expanded') === 'false') await button.click();
  return user.role('complementary', name);
}

/** Selects the last occurrence of some words or, with `collapsed`, puts the caret behind it. */
const select = (user, words, collapsed = false) => text(user).evaluate((root, [words, collapsed]) => {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  let node;
  while (walker.nextNode()) if (walker.currentNode.data.includes(words)) node = walker.currentNode;
  const end = node.data.lastIndexOf(words) + words.length;
  root.focus();
  getSelection().setBaseAndExtent(node, collapsed ? end : end - words.length, node, end);
  document.dispatchEvent(new Event('selectionchange'));
}, [words, collapsed]);

async function typeAfter(user, words, typed) {
  await select(user, words, true);
  await user.page.keyboard.type(typed);
  await saved(user);
}

/** Returns the text of a block up to where another user's caret is drawn in it. */
const beforeCaret = (user, name) => user.page.locator('.caret', {hasText: name}).evaluate(caret => {
  const {left, top, height} = caret.getBoundingClientRect();
  const {offsetNode, offset} = document.caretPositionFromPoint(left + 1, top + height / 2);
  const range = new Range();
  range.setStart(offsetNode.parentElement.closest('.prose > *'), 0);
  range.setEnd(offsetNode, offset);
  return range.toString();
});

const selections = user => user.page.evaluate(() => [...CSS.highlights.values()].flatMap(ranges => [...ranges].map(String)));

/** Returns a PNG file of a width, in base64. */
const picture = (user, width) => user.page.evaluate(width => {
  const canvas = Object.assign(document.createElement('canvas'), {width, height: 90});
  const context = canvas.getContext('2d');
  for (let x = 0; x < width; x += 20) {
    context.fillStyle = `hsl(${x + width} 55% 60%)`;
    context.fillRect(x, (x * 7) % 60, 16, 90);
  }
  return canvas.toDataURL().split(',')[1];
}, width);

/** Pastes or drops a file at the start of the text. */
const transfer = (user, how, name, base64) => text(user).evaluate((root, [how, name, base64]) => {
  const data = new DataTransfer();
  data.items.add(new File([Uint8Array.fromBase64(base64)], name, {type: 'image/png'}));
  root.firstElementChild.scrollIntoView();
  const {left, top} = root.firstElementChild.getBoundingClientRect();
  const init = {bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data, clientX: left + 400, clientY: top + 8};
  root.dispatchEvent(how === 'paste' ? new ClipboardEvent(how, init) : new DragEvent(how, init));
}, [how, name, base64]);

/** Returns the widths of the images' content, by their descriptions. */
const images = user => text(user).evaluate(async root => {
  for (const figure of root.querySelectorAll('figure')) {
    figure.scrollIntoView();
    await new Promise(painted => requestAnimationFrame(() => setTimeout(painted)));
  }
  return Object.fromEntries([...root.querySelectorAll('figure img')].map(image => [image.alt, image.naturalWidth]));
});

async function refusal(user, words) {
  await user.page.getByRole('alert').filter({hasText: words}).waitFor();
  await user.page.locator('.toast').getByRole('button', {name: 'Dismiss'}).click();
}

async function lookOnAPhone(user, name) {
  const size = user.page.viewportSize();
  await user.page.setViewportSize({width: 375, height: 720});
  await equal('the section fits', () => user.page.evaluate(() => document.documentElement.scrollWidth), 375);
  await user.look(`editor-${name}-375`);
  await user.page.setViewportSize(size);
}

async function draft(ann, bob) {
  await ann.go('Documents');
  await ann.enter('New document', 'Field guide');
  await ann.page.locator('.prose[contenteditable=true]').click();
  const lines = ['# Route', 'We walk north and then north again.', 'Pack light for the long climb.', '## Gear', 'Bring a rope and a lamp.', 'Check the map.'];
  for (const [i, line] of lines.entries()) {
    const [, hashes = '', words] = /^(#+ )?(.*)/.exec(line);
    await ann.page.keyboard.type(`${i > 0 ? '\n' : ''}${hashes}`);
    await ann.page.keyboard.insertText(words);
  }
  await panel(ann, 'Versions');
  await ann.enter('New version', 'First draft');
  await bob.go('Documents');
  await shows(bob, 'Check the map.');

  const outline = await panel(bob, 'Outline');
  await press(outline, 'Gear');
  await equal('the caret is in the heading', () => bob.page.evaluate(() => getSelection().anchorNode.textContent), 'Gear');
  await press(outline, 'Claim “Gear”');
  await (await panel(ann, 'Outline')).getByText('Bob is working on this').waitFor();
}

async function carets(ann, bob) {
  await ann.role('img', 'Also here: Bob').waitFor();
  await saved(bob);
  const operations = await bob.storage('operations');
  assert.ok(operations > 0);
  await select(bob, 'Pack', true);
  await equal("Ann sees Bob's caret", () => beforeCaret(ann, 'Bob'), 'Pack');
  await select(bob, 'a rope');
  await equal("Ann sees Bob's selection", () => selections(ann), ['a rope']);
  assert.equal(await bob.storage('operations'), operations, 'the operations after moves of the caret');
  await typeAfter(ann, 'Bring', ' also');
  await equal("Bob's caret follows its text", () => beforeCaret(ann, 'Bob'), 'Bring also a rope');
  await ann.look('editor-outline');
}

async function comments(ann, bob) {
  await select(bob, 'north');
  await bob.press('Comment');
  await bob.enter('Your comment', 'Do you mean <b>east</b>?');
  await equal('Ann sees the highlight', () => marked(ann), ['north']);
  await typeAfter(ann, 'We walk', ' far');
  await typeAfter(ann, 'and then ', '\n');
  for (const user of [ann, bob]) {
    await equal('it stays on the second occurrence', () => text(user).locator('p:has(mark)').allTextContents(), ['north again.']);
  }
  await ann.page.keyboard.press('Backspace');
  await shows(bob, 'then north again.');
  await text(ann).locator('mark').click();
  const thread = ann.role('complementary', 'Comments').getByRole('article');
  await thread.getByText('Do you mean <b>east</b>?').waitFor();
  await press(thread, 'Reply');
  await ann.enter('Your reply', 'Yes, please suggest it.');
  const bobs = bob.role('complementary', 'Comments').getByRole('article');
  await equal('Bob sees one thread', () => bobs.locator('p').allTextContents(), ['Do you mean <b>east</b>?', 'Yes, please suggest it.']);
  assert.equal(await bobs.count(), 1);
  await bob.look('editor-comments');
  await lookOnAPhone(bob, 'comments');
  await press(bobs, 'Resolve');
  await equal('the highlight is gone', () => marked(ann), []);
}

async function suggestions(ann, bob) {
  for (const [before, after] of [['north', 'east'], ['lamp', 'piano']]) {
    await select(bob, before);
    await bob.press('Suggest a change');
    await bob.enter('New text, or none to delete it', after);
    await bob.page.locator('ins', {hasText: after}).waitFor();
  }
  const cards = (await panel(ann, 'Suggestions')).getByRole('article');
  await equal('Ann sees both', () => cards.locator('del, ins').allTextContents(), ['north', 'east', 'lamp', 'piano']);
  assert.doesNotMatch(await ann.document(), /east|piano/);
  await ann.look('editor-suggestions');
  await pressAndFocus(cards.filter({hasText: 'piano'}).getByRole('button', {name: 'Reject'}), text(ann));
  await all([ann, bob], user => user.page.getByText('Decided (1)').waitFor());
  assert.equal(await focused(ann), 'Document text', 'the saved rejection took the focus');
  await press(cards.filter({hasText: 'east'}), 'Accept');
  await shows(bob, 'We walk far north and then east again.');
  await shows(bob, 'a rope and a lamp.');
}

async function branches(ann, bob) {
  const bobs = (await panel(bob, 'Branches')).getByRole('article');
  await bob.enter('New branch', 'Winter');
  await bob.role('group', 'Shown branch').waitFor();
  await bob.page.locator('.prose[contenteditable=true]').waitFor();
  await typeAfter(bob, 'a lamp.', '\nWear boots.');
  await typeAfter(ann, 'the map', ' twice');
  await shows(bob, 'Check the map twice.');
  assert.doesNotMatch(await ann.document(), /boots/);
  assert.ok(await bobs.getByRole('button', {name: 'Merge'}).isDisabled());

  const anns = (await panel(ann, 'Branches')).getByRole('article');
  await press(anns, 'Changes');
  const added = () => ann.role('region', 'Comparison').locator('del, ins').allTextContents();
  await equal('Ann sees what the branch adds', added, ['Wear boots.']);
  await press(anns, 'Request changes');
  await ann.enter('What should change', 'Which boots?');
  await bobs.getByText('Which boots?').waitFor();
  await typeAfter(bob, 'Wear', ' warm');
  await equal('the comparison follows', added, ['Wear warm boots.']);
  await bob.look('editor-branch');
  await lookOnAPhone(bob, 'branch');
  await press(anns, 'Approve');
  await press(bobs, 'Merge');
  await bob.role('group', 'Shown branch').waitFor({state: 'detached'});
  await ann.press('Done');
  await all([ann, bob], user => shows(user, 'Wear warm boots.'));
}

async function versions(ann, bob) {
  await panel(ann, 'Versions');
  await ann.enter('New version', 'Reviewed');
  await ann.role('article', 'Reviewed').waitFor();
  await select(ann, 'Pack light for the long climb.');
  await ann.page.keyboard.type('Rest.');
  await shows(bob, 'Rest.');

  await panel(bob, 'Versions');
  await press(bob.role('article', 'First draft'), 'Compare');
  const changed = tag => () => bob.role('region', 'Comparison').locator(tag).allTextContents();
  await equal('Bob sees what is gone since the draft', changed('del'), ['north', 'Pack light for the long climb']);
  await bob.page.emulateMedia({colorScheme: 'dark'});
  await bob.look('editor-comparison');
  await bob.page.emulateMedia({colorScheme: 'light'});
  await lookOnAPhone(bob, 'comparison');
  await bob.role('combobox', 'Compare to').selectOption({label: 'Reviewed'});
  await equal('Bob compares two versions', changed('del'), ['north']);
  assert.deepEqual((await changed('ins')()).map(words => words.trim()), ['far', 'east', 'also', 'Wear warm boots.', 'twice']);
  await press(bob.role('article', 'First draft'), 'View');
  await shows(bob, 'We walk north and then north again.');
  assert.equal(await text(bob).getAttribute('contenteditable'), 'false');
  await bob.press('Main text');
}

async function pictures(ann, bob) {
  await select(ann, 'Rest.', true);
  const [chooser] = await Promise.all([ann.page.waitForEvent('filechooser'), ann.press('Insert image')]);
  await chooser.setFiles({name: 'chosen.png', mimeType: 'image/png', buffer: Buffer.from(await picture(ann, 300), 'base64')});
  await equal('Bob sees the chosen image', () => images(bob), {chosen: 300});
  await select(bob, 'twice.', true);
  await transfer(bob, 'paste', 'pasted.png', await picture(bob, 200));
  await transfer(ann, 'drop', 'dropped.png', await picture(ann, 1200));
  for (const user of [ann, bob]) await equal('both see all', () => images(user), {chosen: 300, pasted: 200, dropped: 1200});
  await transfer(bob, 'paste', 'drawing.png', btoa('<svg xmlns="http://www.w3.org/2000/svg"/>'));
  await refusal(bob, 'it is no PNG, JPEG, GIF or WebP file');
  await text(ann).getByRole('heading', {name: 'Route'}).scrollIntoViewIfNeeded();
  await ann.look('editor-images');
  await lookOnAPhone(ann, 'images');
}

async function agents(ann, bob) {
  await typeAfter(ann, 'warm boots.', '\nAgain check the');
  const assistant = await panel(ann, 'Assistant');
  await press(assistant, 'Continue writing');
  const offered = await ann.role('group', 'Offered text').locator('ins').textContent();
  assert.match(await ann.document(), /Again check the\n/);
  await ann.look('editor-assistant');
  await ann.press('Insert');
  await shows(bob, `Again check the${offered}`);
  await (await panel(bob, 'Assistant')).getByRole('note').filter({hasText: 'Gear'}).waitFor();
  await press(assistant, 'Suggest links');
  await bob.role('note', 'Suggested links').waitFor();
  await press(assistant, 'Make a course');
  await ann.page.waitForURL(/#\/[0-9a-f]{64}\/learn\/[0-9a-f]{66}$/);
  await bob.role('img', 'Also here: Ann').waitFor({state: 'detached'});
}

async function imported(ann, bob) {
  const svg = btoa('<svg xmlns="http://www.w3.org/2000/svg"><script>alert(1)</script></svg>');
  const html = `<title>Survey</title><h1>Survey</h1><img alt=sketch src="data:image/png;base64,${await picture(ann, 120)}">
    <img alt=disguised src="data:image/png;base64,${svg}">`;
  await ann.go('Import');
  await ann.page.getByLabel('Files to import').setInputFiles({name: 'survey.html', mimeType: 'text/html', buffer: Buffer.from(html)});
  await bob.role('navigation', 'Documents').getByRole('link', {name: 'Survey'}).click();
  await equal('Bob sees the imported image', () => images(bob), {sketch: 120});
  await shows(bob, 'disguised: This image is not shown');
}

await test(async () => {
  const live = await startLive({flags: ['--record', 'beacon']});
  const users = [await User.open('ann', live.admin, {record: true}), await User.open('bob', live.invite, {record: true})];
  await all(users, async user => {
    await user.page.setViewportSize({width: 1360, height: 760});
    await ready(user.page);
    await user.setName(user === users[0] ? 'Ann' : 'Bob');
  });
  for (const part of [draft, carets, comments, suggestions, branches, versions, pictures, agents, imported]) {
    await part(...users).catch(cause => {
      throw new Error(part.name, {cause});
    });
  }
  await all(users, user => recordingStored(user.page));
  for (const user of users) await saveRecordings(user, ['running']);
});
