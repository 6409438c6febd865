// Ann and Bob edit documents together, each case in a new one. The arguments, if any, name the cases to run.
import assert from 'node:assert/strict';
import {Profile, ready, setOffline, startLive, test, unoptimized, until} from './harness.mjs';

const find = (scope, role, name) => scope.getByRole(role, {name, exact: true});
const go = (page, section) => find(find(page, 'navigation', 'Sections'), 'link', section).click();
const editor = page => page.locator('.prose[contenteditable=true]');
const saveState = page => page.locator('.save').textContent();
const saved = (page, words = 'Saved') => until(`the page says "${words}"`, async () => await saveState(page) === words);
const tool = (page, label) => page.locator(`.toolbar button[aria-label="${label}"]`).click();

const node = type => (...content) => ({type, content: content.map(c => (typeof c === 'string' ? p(c) : c))});
const p = text => ({type: 'paragraph', content: text ? [{type: 'text', text}] : []});
const bullets = (...items) => node('bulletList')(...items.map(item => node('listItem')(...[item].flat())));
const table = (...rows) => node('table')(...rows.map(row => node('tableRow')(...row.map(text => node('tableCell')(text)))));
const fruit = () => bullets('apple', 'banana', 'cherry', 'date');

/** Abbreviates what an editor shows. A paragraph is its text, or _ if it has none. */
const sketch = page => editor(page).evaluate(root => {
  const of = element => {
    if (element.nodeType === Node.TEXT_NODE) return element.data;
    const parts = [...(element.tBodies?.[0] ?? element).childNodes].filter(child => child.localName !== 'br').map(of);
    if (element.localName === 'p') return parts.join('') || '_';
    return ['div', 'td', 'th', 'li'].includes(element.localName) ? parts.join(' ') : `${element.localName}(${parts.join('|')})`;
  };
  return of(root);
});

/** Puts the caret behind a text, or `length` characters into it. */
const caret = (page, text, length = text.length) => editor(page).evaluate((root, [text, length]) => {
  const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (!texts.nextNode().data.includes(text));
  root.focus();
  getSelection().collapse(texts.currentNode, texts.currentNode.data.indexOf(text) + length);
  document.dispatchEvent(new Event('selectionchange'));
}, [text, length]);

const paste = (page, html) => editor(page).evaluate((root, html) => {
  const clipboardData = new DataTransfer();
  clipboardData.setData('text/html', html);
  root.dispatchEvent(new ClipboardEvent('paste', {clipboardData, bubbles: true, cancelable: true}));
}, html);

let ann, bob, title;

async function open(...blocks) {
  const id = await ann.evaluate(async fields => {
    const {body} = await globalThis.lgos.write('create_document', fields);
    return `${body.op.toHex()}00`;
  }, {title, content: JSON.stringify(node('doc')(...blocks))});
  for (const page of [ann, bob]) await page.evaluate(id => { location.hash = `#/documents/${id}`; }, id);
  for (const page of [ann, bob]) {
    await until('the document is open', async () => await page.locator('input.title').inputValue() === title);
    await saved(page);
  }
}

async function leaveAndReturn(page) {
  await go(page, 'Goals');
  await editor(page).waitFor({state: 'detached'});
  await page.goBack();
  await editor(page).waitFor();
}

/** Waits until both pages say "Saved" and show the same, which must be one of `wanted`. */
async function expect(...wanted) {
  let same = 0;
  const shown = await until('the editors agree', async () => {
    const states = await Promise.all([ann, bob].map(async page => [await saveState(page), await sketch(page)]));
    same = states.every(([save, text]) => save === 'Saved' && text === states[0][1]) ? same + 1 : 0;
    return (wanted.includes(states[0][1]) ? same > 0 : same > 20) && states[0][1]; // an operation may be on its way
  });
  assert.ok(wanted.includes(shown), `want ${wanted.join(' or ')}, got ${shown}`);
}

/** Lets both users act without hearing of each other. */
async function apart(byAnn, byBob) {
  await setOffline(bob, true);
  await byAnn();
  await byBob();
  await saved(ann);
  await saved(bob, 'Saved in this browser');
  await setOffline(bob, false);
}

async function at(page, text, ...keys) {
  await caret(page, text);
  for (const key of keys) await page.keyboard.press(key);
}

async function typeAt(page, text, typed) {
  await caret(page, text);
  await page.keyboard.type(typed);
}

async function toolAt(page, text, label) {
  await caret(page, text);
  await tool(page, label);
}

const cases = {
  async caretOutlastsChangesOfAList() {
    await open(fruit());
    await typeAt(bob, 'banana', '1');
    await expect('ul(apple|banana1|cherry|date)');
    await toolAt(ann, 'apple', 'Numbered list');
    await expect('ol(apple|banana1|cherry|date)');
    await bob.keyboard.type('2');
    await at(ann, 'ban', 'Tab');
    await expect('ol(apple ol(banana12)|cherry|date)');
    await bob.keyboard.type('3');
    await at(ann, 'ban', 'Shift+Tab');
    await expect('ol(apple|banana123|cherry|date)');
    await typeAt(bob, 'cherry', '4');
    await at(ann, 'apple', 'Enter', 'Enter');
    await expect('ol(apple) _ ol(banana123|cherry4|date)');
    await bob.keyboard.type('5');
    await expect('ol(apple) _ ol(banana123|cherry45|date)');
  },

  async typingStaysInItsItem() {
    await open(fruit());
    await apart(() => toolAt(ann, 'apple', 'Numbered list'), async () => {
      await typeAt(bob, 'banana', ' 5kg');
      await typeAt(bob, 'cherry', ' NO');
    });
    await expect('ol(apple|banana 5kg|cherry NO|date)');
  },

  async sameChangeTwice() {
    await open(fruit(), 'Title');
    const change = (page, heading) => async () => {
      await toolAt(page, 'apple', 'Numbered list');
      await toolAt(page, 'Title', heading);
    };
    await apart(change(ann, 'Heading 1'), change(bob, 'Heading 2'));
    await expect('ol(apple|banana|cherry|date) h1(Title)', 'ol(apple|banana|cherry|date) h2(Title)');
  },

  async rowAndColumn() {
    await open(table(['item', 'price'], ['tea', '3']));
    await apart(async () => {
      await toolAt(ann, 'item', 'Add column');
      await ann.keyboard.press('Tab');
      await ann.keyboard.type('qty');
    }, async () => {
      await toolAt(bob, '3', 'Add row');
      for (const text of ['jam', '5']) {
        await bob.keyboard.press('Tab');
        await bob.keyboard.type(text);
      }
    });
    await expect('table(tr(item|qty|price)|tr(tea|_|3)|tr(jam|_|5))');
  },

  async undoKeepsOthersText() {
    await open('start');
    await at(ann, 'start', 'Enter');
    await paste(ann, 'pasted phrase');
    await expect('start pasted phrase');
    await typeAt(bob, 'pasted', 'BOB');
    await expect('start pastedBOB phrase');
    await ann.keyboard.press('Control+z');
    await expect('start BOB');
    await ann.keyboard.press('Control+Shift+z');
    await expect('start pastedBOB phrase');

    await toolAt(ann, 'phrase', 'Insert table');
    await editor(bob).locator('td').first().click();
    await bob.keyboard.type('cell');
    await editor(ann).getByText('cell').waitFor();
    await leaveAndReturn(ann);
    await tool(ann, 'Undo');
    await tool(ann, 'Undo');
    await until('the paste is undone', async () => (await sketch(bob)).startsWith('start BOB '));
    assert.match(await sketch(bob), /table\(.*cell/);
  },

  async refusedEditsBlockNothing() {
    const nested = depth => (depth === 1 ? bullets('last but one', 'deepest') : bullets([`level${depth}`, nested(depth - 1)]));
    await open('first', nested(10), 'other');
    const before = await sketch(ann);
    await at(ann, 'deepest', 'Tab');
    await ann.keyboard.type('!');
    await ann.getByRole('alert').getByText(/^Could not indent.* nested/).waitFor();
    await caret(ann, 'first');
    await paste(ann, `<a href="https://example.org/${'x'.repeat(2048)}">link</a>`);
    await typeAt(ann, 'other', ' text');
    await ann.getByRole('alert').getByText(/^Could not add the link: its address/).waitFor();
    await find(ann, 'button', 'Dismiss').click();
    await leaveAndReturn(ann);
    await expect(before.replace('first', 'firstlink').replace('deepest', 'deepest!').replace('other', 'other text'));
  },

  async unsavedEditsOutlastLeaving() {
    await open('text');
    await ann.evaluate(() => { // as if the disk were full
      globalThis.lgos.write = () => Promise.reject(new Error('no space'));
    });
    await typeAt(ann, 'text', ' kept');
    await saved(ann, 'Not saved');
    await leaveAndReturn(ann);
    assert.deepEqual([await saveState(ann), await sketch(ann)], ['Not saved', 'text kept']);
    await ann.evaluate(() => delete globalThis.lgos.write);
    await typeAt(ann, 'kept', '!');
    await expect('text kept!');
    await find(ann, 'button', 'Dismiss').click();
  },

  async stylesOfAPaste() {
    await open('');
    await editor(ann).click();
    await paste(ann, '<style>.gone{text-decoration:line-through}</style><b style="font-weight:normal"><p><span style="font-weight:400">plain</span>' +
      '<span style="font-style:italic">slanted</span><span style="font-weight:700">heavy</span><span class="gone">old</span></p></b>' +
      '<script>alert(1)</script>');
    await expect('plainem(slanted)strong(heavy)s(old)');
    const {problems} = ann.profile;
    const ran = await ann.evaluate(() => {
      document.head.append(Object.assign(document.createElement('script'), {text: 'globalThis.ran = true'}));
      return globalThis.ran;
    });
    assert.equal(ran, undefined, 'an inline script ran');
    await until("the server's policy and the page's have refused the script", () => problems.length === 2);
    for (const problem of problems.splice(0)) assert.match(problem, /script-src/);
  },

  async deletedBlocksComeBack() {
    await open(table(['tea', '10'], ['jam', '2']));
    await apart(() => toolAt(ann, 'jam', 'Delete row'), () => typeAt(bob, '2', '5'));
    await expect('table(tr(tea|10))');
    await find(bob, 'button', 'Deleted blocks').click();
    await find(bob, 'list', 'Deleted blocks').getByRole('listitem').filter({hasText: /jam.*25/}).getByRole('button', {name: 'Restore'}).click();
    await expect('table(tr(tea|10)|tr(jam|25))');
  },

  async movedBlockKeepsOthersTyping() {
    await open(fruit());
    await apart(() => at(ann, 'apple', 'Alt+Shift+ArrowDown', 'Alt+Shift+ArrowDown'), () => typeAt(bob, 'apple', 's'));
    await expect('ul(banana|cherry|apples|date)');
  },

  async savedMeansDurable() {
    await open('text');
    await setOffline(bob, true);
    await typeAt(bob, 'text', '!');
    await saved(bob, 'Saved in this browser');
    await leaveAndReturn(bob);
    assert.equal(await saveState(bob), 'Saved in this browser');
    await bob.reload();
    await editor(bob).waitFor();
    assert.equal(await saveState(bob), 'Saved in this browser');
    assert.match(await find(bob, 'status', 'Connection').textContent(), /\d changes? to sync/);
    await setOffline(bob, false);
    await expect('text!');
    await at(bob, 'text', 'Control+z'); // the node remembers the edit from before the reload
    await expect('text');
  },
};

await test(async () => {
  const live = await startLive();
  [ann, bob] = await Promise.all([['ann', live.admin], ['bob', live.invite]].map(async ([name, link]) => {
    const profile = await Profile.launch(name, unoptimized);
    profile.context.on('dialog', dialog => {
      profile.problems.push(`${name}: a dialog of the type ${dialog.type()} opened`);
      return dialog.accept();
    });
    const page = await profile.open(link);
    await ready(page);
    return Object.assign(page, {profile});
  }));
  for (title of process.argv.length > 2 ? process.argv.slice(2) : Object.keys(cases)) {
    await cases[title]().catch(cause => {
      throw new Error(title, {cause});
    });
  }
});
