// A team's everyday work in a sealed space: nothing that is typed, pasted or attached is lost, and all can be found and exported.
import assert from 'node:assert/strict';
import {randomBytes} from 'node:crypto';
import {startLive, test, until} from './harness.mjs';
import {addMember, createRoom, participants} from './rooms.mjs';
import {attach, download, hasValue, make, makeDocument, narrow, node, openDocument, ownerAndMember, pinned, runSteps, visit, wide} from './team.mjs';

const {unzipSync, strFromU8} = pinned('fflate');

const log = user => user.role('log', 'Messages');
const editor = user => user.role('textbox', 'Document text');
const paragraph = (...content) => node('paragraph', ...content);

let hall, plan, lesson;

async function openHall(user) {
  await visit(user, `chat/${hall}`);
  await user.role('textbox', 'Message').waitFor();
}

async function prepare(ann) {
  hall = await make(ann, 'create_channel', {name: 'hall'});
  const row = (type, ...cells) => node('tableRow', ...cells.map(text => node(type, paragraph(text))));
  plan = await makeDocument(ann, 'Plan',
    paragraph('The café opens in ', {type: 'text', text: 'spring', marks: [{type: 'bold'}]}, ', *not* <b>later</b>.'),
    node('table', row('tableHeader', ...'ABCDEF'), row('tableCell', ...Array(6).fill('1,250,000'))));
  await make(ann, 'create_task', {title: 'Paint the cafe'});
  const module = await make(ann, 'create_module', {title: 'Basics'}, {course: await make(ann, 'create_course', {title: 'Brewing'})});
  lesson = await make(ann, 'create_lesson', {title: 'Water'}, {module});
  await make(ann, 'create_assignment', {title: 'Why filter it?', pass_mark: 50}, {lesson});
}

async function commentOnFirstWord(user, text) {
  await openDocument(user, plan, 'The café');
  await until('a word is selected', async () => {
    await editor(user).getByText('The café').dblclick({position: {x: 10, y: 12}, delay: 30});
    return user.page.evaluate(() => String(getSelection()).startsWith('The'));
  });
  await user.press('Comment');
  await user.role('textbox', 'Your comment').fill(text);
}

async function drafts(_, bob) {
  await commentOnFirstWord(bob, 'Half a comment');
  await bob.press('Outline');
  await bob.press('Comments');
  await hasValue(bob.role('textbox', 'Your comment'), 'Half a comment');
  await visit(bob, `learn/${lesson}`);
  await bob.role('textbox', 'Your answer').fill('Half an answer');
  await openHall(bob);
  await bob.role('textbox', 'Message').fill('Half a message');
  await bob.role('textbox', 'New channel').fill('half a name');
  await bob.page.reload();
  await hasValue(bob.role('textbox', 'Message'), 'Half a message');
  await hasValue(bob.role('textbox', 'New channel'), 'half a name');
  await bob.role('textbox', 'New channel').fill('');
  await bob.role('textbox', 'Message').press('Enter');
  await bob.message('Half a message', 'durable');
  await visit(bob, `learn/${lesson}`);
  await hasValue(bob.role('textbox', 'Your answer'), 'Half an answer');
  await openDocument(bob, plan, 'The café');
  await hasValue(bob.role('textbox', 'Your comment'), 'Half a comment');
  await bob.press('Cancel');
  const kept = await bob.page.evaluate(() => Object.keys(localStorage).filter(key => key.startsWith('lgos-draft')).map(key => key.split(' ')[2]));
  assert.deepEqual(kept.filter(kind => kind !== 'opened'), ['answer'], 'what was sent or cancelled is no draft');
}

async function uploadsResume(ann, bob) {
  const files = ['one', 'two', 'three'].map(name => [`${name}.bin`, randomBytes(3e6)]);
  await Promise.all([openHall(ann), openHall(bob)]);
  await attach(ann, ...files);
  await ann.role('button', 'Do not send three.bin').waitFor();
  await ann.enter('Message', 'Three files');
  await ann.page.getByText('Storing the files…').waitFor();
  await ann.page.reload();
  assert.ok((await download(bob, 'Download three.bin')).equals(files[2][1]));
  await ann.page.getByText('Storing the files…').waitFor({state: 'detached'});
  assert.deepEqual(await log(bob).locator('.attachment bdi').allTextContents(), files.map(([name]) => name));
}

/** Pastes into a new document, after its paragraph "Start". */
async function pasteIntoNew(user, title, html) {
  await visit(user, `documents/${await makeDocument(user, title, paragraph('Start'))}`);
  await hasValue(user.role('textbox', 'Document title'), title);
  await editor(user).getByText('Start').click();
  await user.page.keyboard.press('Control+End');
  await user.page.keyboard.press('Enter');
  await editor(user).evaluate((root, html) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text/html', html);
    root.dispatchEvent(new ClipboardEvent('paste', {clipboardData, bubbles: true, cancelable: true}));
  }, html);
}

async function paste(ann) {
  await pasteIntoNew(ann, 'Pasted', `<p>10<sup>6</sup>, H<span style="vertical-align:sub">2</span>O, x<sup>n+k</sup>, 1<sup>st</sup> <math><mfrac><mn>1</mn><mn>2</mn></mfrac></math></p>
    <ul><li><input type="checkbox" checked> Done</li><li aria-checked="false"><p>Open</p></li></ul><video></video><p><mark>Bright</mark></p>`);
  await editor(ann).getByText('Bright').waitFor();
  assert.deepEqual(await editor(ann).locator('p').allTextContents(), ['Start', '10⁶, H₂O, x^(n+k), 1st (1/2)', '☒ Done', '☐ Open', 'Bright']);
  assert.equal(await ann.role('status', 'Notice').textContent(), 'The paste could not keep video, sound and embedded pages, the layout of formulas, and highlighting.');
  await ann.press('Dismiss');
}

async function links(ann) {
  await openHall(ann);
  const own = await ann.page.evaluate(plan => `${location.origin}/#/documents/${plan}`, plan);
  await ann.enter('Message', `https://example.org/Go_(game) and «https://example.org/a» (${own})`);
  const found = log(ann).locator('.message-text').filter({hasText: 'Go_(game)'}).getByRole('link');
  await found.first().waitFor();
  assert.deepEqual(await found.evaluateAll(all => all.map(a => a.href)), ['https://example.org/Go_(game)', 'https://example.org/a', own]);
  await found.last().click();
  await editor(ann).getByText('The café').waitFor();
  assert.equal(ann.profile.context.pages().length, 1);
}

async function tableScrolls(ann) {
  await openDocument(ann, plan, 'The café');
  await ann.page.setViewportSize(narrow);
  const {lines, scrolls} = await editor(ann).locator('td p').first().evaluate(cell => {
    const range = document.createRange(), wrapper = cell.closest('.tableWrapper');
    range.selectNodeContents(cell);
    return {lines: range.getClientRects().length, scrolls: wrapper.scrollWidth > wrapper.clientWidth};
  });
  await ann.page.setViewportSize(wide);
  assert.deepEqual({lines, scrolls}, {lines: 1, scrolls: true});
  await editor(ann).locator('td p').first().click();
  assert.ok(await editor(ann).evaluate(root => root === document.activeElement), 'a click into a cell leaves the focus on the table');
}

async function print(ann) {
  const paragraphs = Array.from({length: 100}, (_, i) => `Paragraph ${i + 1}`);
  await pasteIntoNew(ann, 'Long', paragraphs.map(text => `<p>${text}</p>`).join(''));
  await editor(ann).getByText('Paragraph 100').waitFor();
  const pages = (await ann.page.pdf()).toString('latin1').match(/\/Type \/Page\b/g).length;
  await ann.page.emulateMedia({media: 'print'});
  const printed = await ann.page.locator('body').innerText();
  await ann.look('print');
  await ann.page.emulateMedia({media: null});
  assert.deepEqual(printed.split('\n').filter(Boolean), ['Start', ...paragraphs]);
  assert.ok(pages >= 3, `100 paragraphs take ${pages} pages`);
}

async function mentions(ann, bob) {
  await Promise.all([openHall(ann), openHall(bob)]);
  const field = ann.role('textbox', 'Message');
  await field.pressSequentially('Ask @st');
  await ann.page.getByRole('option', {name: 'Bób Stone'}).waitFor();
  await field.press('Enter');
  await hasValue(field, 'Ask @Bób Stone ');
  await field.press('Enter');
  await ann.say('Or you, @bob?');
  await ann.say('Not mail@bob.example, nor @bobby');
  await bob.message('Not mail@bob.example, nor @bobby');
  assert.deepEqual(await log(bob).locator('.mentioned .message-text').allTextContents(), ['Ask @Bób Stone', 'Or you, @bob?']);

  await commentOnFirstWord(ann, '@BOB, is that so?');
  await ann.press('Add comment');
  await bob.go('Hub');
  const item = bob.role('list', 'Notifications').getByRole('listitem').filter({hasText: 'in a comment on Plan'});
  await item.getByText('Mentions you').waitFor();
  await item.getByText('@BOB, is that so?').waitFor();
}

async function ringing(ann, bob) {
  await createRoom(ann, 'Standup', 'Private');
  await addMember(ann, 'Bób Stone');
  await openDocument(bob, plan, 'The café');
  await ann.press('Call');
  await bob.role('complementary', 'Incoming call').getByText('Ann Lee is calling in Standup').waitFor();
  await bob.press('Answer');
  await participants(ann, 2);
  await bob.role('complementary', 'Incoming call').waitFor({state: 'detached'});
  await bob.press('Leave');
  await participants(ann, 1);
  assert.equal(await bob.role('complementary', 'Incoming call').count(), 0, 'a call rings for one who has left it');
  await ann.press('Leave');

  await ann.press('Call');
  await bob.press('Decline');
  await ann.role('status', 'Notice').getByText('Nobody answered your call.').waitFor({timeout: 120_000});
  await ann.press('Dismiss');
  await ann.role('button', 'Call').waitFor();
}

async function channels(ann, bob) {
  const listed = (user, name) => user.role('navigation', 'Channels').getByRole('link', {name});
  await visit(bob, `chat/${await make(bob, 'create_channel', {name: 'anouncements'})}`);
  await bob.say('Kept in the archive');
  await bob.press('Channel settings');
  await bob.enter('Name of the channel', 'announcements');
  await ann.go('Chat');
  await listed(ann, 'announcements').click();
  await ann.press('Channel settings');
  await ann.press('Archive the channel');
  await bob.page.getByText('This channel is archived.').waitFor();
  await openHall(bob);
  await listed(bob, 'announcements').waitFor({state: 'detached'});
  assert.equal(await bob.role('button', 'Channel settings').count(), 0, 'a member manages the channel of another');
  await bob.page.getByRole('button', {name: 'Archived (1)'}).click();
  await listed(bob, 'announcements').click();
  await bob.message('Kept in the archive');
  await bob.press('Channel settings');
  await bob.press('Reopen the channel');
  await ann.role('textbox', 'Message').waitFor();
}

async function findAndExport(ann, bob) {
  const menu = randomBytes(50_000), prices = randomBytes(2_500_000);
  await openHall(ann);
  await attach(ann, ['../Cafe menu.pdf', menu]);
  await ann.enter('Message', 'Meet at the CAFE');
  await ann.role('button', 'Download ../Cafe menu.pdf').waitFor();
  await createRoom(ann, 'Board', 'Private');
  await ann.enter('Message', 'The cafe is in debt');
  await ann.press('Files');
  await ann.page.getByLabel('Share a file').setInputFiles({name: 'cafe prices.bin', mimeType: 'application/octet-stream', buffer: prices});
  await ann.role('button', 'Download cafe prices.bin').waitFor();
  const find = async (user, results) => {
    await user.go('Find');
    await user.role('searchbox', 'Words to find').fill('cafe');
    await until(`the search has ${results} results`, async () => {
      await user.press('Find');
      await user.page.getByText('Searching…').waitFor({state: 'detached'});
      return user.page.getByText(`${results} results`).isVisible();
    });
    return user.page.locator('.find-group strong').allTextContents();
  };
  assert.deepEqual(await find(bob, 4), ['Plan', 'Ann Lee', 'Paint the cafe', '../Cafe menu.pdf']);
  assert.ok((await find(ann, 6)).includes('cafe prices.bin'));
  await ann.look('find');
  await ann.role('region', 'Documents').getByRole('link').filter({has: ann.page.locator('mark', {hasText: 'café'})}).click();

  await ann.press('Export');
  const markdown = String(await download(ann, 'Save as Markdown'));
  assert.ok(markdown.startsWith('# Plan\n\nThe café opens in **spring**, \\*not\\* \\<b>later\\</b>.\n\n| A '), markdown);
  assert.match(String(await download(ann, 'Save as HTML')), /<strong>spring<\/strong>, \*not\* &lt;b&gt;later.*<th><p>A<\/p><\/th>/s);

  const exported = async user => {
    await user.go('Settings');
    return unzipSync(await download(user, 'Export the space'));
  };
  const whole = await exported(ann), bobs = await exported(bob);
  assert.ok(prices.equals(whole['rooms/Board/files/cafe prices.bin']));
  assert.ok(menu.equals(bobs['channels/hall/files/_Cafe menu.pdf']));
  assert.ok(!Object.keys(bobs).some(path => path.includes('Board')), 'an outsider has a private room');
  const texts = {
    'index.html': 'Bób Stone', 'documents/Plan/document.md': '**spring**', 'channels/hall/messages.html': 'Meet at the CAFE',
    'rooms/Board/messages.md': 'The cafe is in debt', 'goals.md': 'Paint the cafe', 'courses/Brewing/course.html': 'Why filter it?',
  };
  for (const [path, text] of Object.entries(texts)) assert.ok(strFromU8(whole[path]).includes(text), `${path} lacks ${text}`);
  assert.doesNotMatch(strFromU8(whole['index.md']), /Missing/);
  for (const page of Object.keys(whole).filter(path => path.endsWith('.html'))) {
    for (const [, href] of strFromU8(whole[page]).matchAll(/href="(?!https?:)([^"]*)"/g)) {
      assert.ok(whole[page.replace(/[^/]*$/, '') + decodeURIComponent(href)], `${page} links to ${href}, which the archive lacks`);
    }
  }
}

/** More views than the node allows subscriptions, as a day's work opens. */
async function subscriptionsEnd(ann) {
  await ann.page.evaluate(async () => {
    const shown = limit => new Promise((resolve, reject) => {
      const end = globalThis.lgos.subscribe('view_inbox', {limit}, () => resolve(end), reject);
    });
    for (const first of [2, 202]) {
      for (const end of await Promise.all(Array.from({length: 200}, (_, i) => shown(first + i)))) end();
      await new Promise(resume => setTimeout(resume, 1500));
    }
  });
}

await test(async () => {
  const live = await startLive({flags: ['--sealed']});
  const users = await ownerAndMember(live, {args: ['--use-fake-device-for-media-stream']});
  await prepare(users[0]);
  await runSteps([drafts, uploadsResume, paste, links, tableScrolls, print, mentions, channels, findAndExport, subscriptionsEnd, ringing], users);
});
