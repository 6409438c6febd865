// Other programs read what the page exports, and the page reads what other editors copy.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {randomBytes} from 'node:crypto';
import {existsSync, readdirSync, readFileSync, statSync, writeFileSync} from 'node:fs';
import {dirname, join} from 'node:path';
import {inflateRawSync} from 'node:zlib';
import {startLive, test, until} from './harness.mjs';
import {attach, download, make, makeDocument, node, openDocument, pinned, runSteps, visit} from './team.mjs';
import {User} from './user.mjs';

const {micromark} = await import(pinned.resolve('micromark'));
const {gfm, gfmHtml} = await import(pinned.resolve('micromark-extension-gfm'));

const paragraph = (...content) => node('paragraph', ...content);
const marked = (type, text) => ({type: 'text', text, marks: [{type}]});
const list = (attrs, ...nested) => ({...node('orderedList', node('listItem', paragraph('Item'), ...nested)), attrs});
const br = {type: 'hardBreak'};

const address = 'https://example.org/_a_/~b?a=1&b=2&copy;c*d';
const resume = randomBytes(20_000);

async function exportSpace(ann) {
  await makeDocument(ann, 'План', paragraph('Текст'));
  await makeDocument(ann, 'Lists', list({start: 0}, list({start: 0})), list({start: -2}), list({start: 1e9}), list({start: 3, type: 'a'}), list({start: 1}));
  await makeDocument(ann, 'Breaks', paragraph('a', br), paragraph('b', br, br, ' '), paragraph('c', br, br, 'd'), paragraph('e', br, br, marked('underline', 'f')),
    paragraph(marked('bold', 'g'), {...br, marks: [{type: 'bold'}]}, 'h'), node('blockquote', paragraph('i', br)), paragraph(br));
  await makeDocument(ann, 'Addresses', {...node('heading', address), attrs: {level: 2}}, paragraph(marked('bold', address)), paragraph(marked('code', address)),
    node('table', node('tableRow', node('tableHeader', paragraph(address)))), paragraph('www.example.org/?a=1&b=2 HTTP://example.org/?a=1&b=2'));
  await visit(ann, `chat/${await make(ann, 'create_channel', {name: 'hall'})}`);
  await attach(ann, ['Résumé.pdf', resume]);
  await ann.role('button', 'Do not send Résumé.pdf').waitFor();
  await ann.enter('Message', `See ${address}.`);
  await ann.role('button', 'Download Résumé.pdf').waitFor();
  await ann.go('Settings');
  writeFileSync('space.zip', await download(ann, 'Export the space'));
  execFileSync('unzip', ['-q', 'space.zip', '-d', 'space'], {env: {...process.env, LC_ALL: 'C.UTF-8'}});
}

const unpacked = () => readdirSync('space', {recursive: true}).filter(path => statSync(join('space', path)).isFile());

/** Returns the text and the attributes of some elements of an exported page. Markdown is rendered as on GitHub. */
function select(user, path, selector) {
  const source = readFileSync(join('space', path), 'utf8');
  const html = path.endsWith('.md') ? micromark(source, {allowDangerousHtml: true, extensions: [gfm()], htmlExtensions: [gfmHtml()]}) : source;
  return user.page.evaluate(([html, selector]) => [...new DOMParser().parseFromString(html, 'text/html').querySelectorAll(selector)].map(element => (
    {text: element.textContent, href: element.getAttribute('href'), start: element.start, type: element.type}
  )), [html.replace(/<br( \/)?>\n?/g, '\n'), selector]);
}

async function names(ann) {
  const file = 'space/channels/hall/files/Résumé.pdf';
  assert.ok(resume.equals(readFileSync(file)));
  assert.equal(statSync(file).mode & 0o777, 0o644);
  assert.match(readFileSync('space/documents/План/document.md', 'utf8'), /Текст/);
  for (const page of unpacked().filter(path => /\.(md|html)$/.test(path))) {
    for (const {href} of await select(ann, page, 'a:not([href^=http i])')) {
      assert.ok(existsSync(join('space', dirname(page), decodeURIComponent(href))), `${page} links to ${href}, which is missing`);
    }
  }
}

/** Reads the archive from its start by the local headers alone, as Java's ZipInputStream does. */
function streaming() {
  const localHeader = 0x04034b50, sizesFollowData = 1 << 3, deflated = 8;
  const paths = [];
  for (let rest = readFileSync('space.zip'); rest.readUInt32LE(0) === localHeader;) {
    const [flags, method, nameLength, extraLength] = [6, 8, 26, 28].map(at => rest.readUInt16LE(at));
    const [packedSize, size] = [18, 22].map(at => rest.readUInt32LE(at));
    const path = rest.toString('utf8', 30, 30 + nameLength), start = 30 + nameLength + extraLength;
    assert.equal(flags & sizesFollowData, 0, `the header of ${path} lacks its sizes`);
    const packed = rest.subarray(start, start + packedSize), want = readFileSync(join('space', path));
    assert.ok(want.equals(method === deflated ? inflateRawSync(packed) : packed), path);
    assert.equal(size, want.length);
    paths.push(path);
    rest = rest.subarray(start + packedSize);
  }
  assert.deepEqual(paths.sort(), unpacked().sort());
}

async function addresses(ann) {
  const links = async path => (await select(ann, path, 'a[href^=http i]')).map(({text, href}) => [text, href]);
  for (const format of ['md', 'html']) {
    assert.deepEqual(await links(`channels/hall/messages.${format}`), [[address, address]]);
    assert.deepEqual(await links(`documents/Addresses/document.${format}`), Array(3).fill([address, address]));
  }
}

async function lists(ann) {
  for (const format of ['md', 'html']) {
    const found = await select(ann, `documents/Lists/document.${format}`, 'ol');
    assert.deepEqual(found.map(({start, type}) => start + type), ['0', '0', '-2', '1000000000', '3a', '1']);
  }
}

async function breaks(ann) {
  const found = await select(ann, 'documents/Breaks/document.md', 'p');
  assert.deepEqual(found.map(({text}) => text), ['a', 'b', 'c\n\nd', 'e\n\nf', 'g\nh', 'i']);
}

/** ProseMirror puts data-pm-slice on every copy, whatever the editor's schema. */
async function pastes(ann) {
  const editor = ann.role('textbox', 'Document text');
  const clipboard = (type, html) => editor.evaluate((root, [type, html]) => {
    const clipboardData = new DataTransfer();
    if (html) clipboardData.setData('text/html', `<meta charset="utf-8">${html}`);
    root.dispatchEvent(new ClipboardEvent(type, {clipboardData, bubbles: true, cancelable: true}));
    return clipboardData.getData('text/html');
  }, [type, html]);
  const replaceAll = async (html, want) => {
    await editor.press('Control+a');
    await clipboard('paste', html);
    await until(`the text is ${want}`, async () => (await editor.locator('p').allTextContents()).filter(Boolean).join('|') === want);
  };
  const link = {type: 'text', text: 'Start', marks: [{type: 'link', attrs: {href: address}}]};
  await openDocument(ann, await makeDocument(ann, 'Pasted', paragraph(link, '  10^6'), list({start: 0})), 'Start');
  await editor.press('Control+a');
  const own = await clipboard('copy');
  await replaceAll('<p data-pm-slice="1 1 []">dose 10<sup>6</sup></p>', 'dose 10⁶');
  await replaceAll(own, 'Start  10^6|Item');
  assert.equal(await ann.role('status', 'Notice').count(), 0);
  await replaceAll('<table data-pm-slice="1 1 -2 []"><tbody><tr><td><p>H<sub>2</sub>O</p></td><td><p><mark>wet</mark></p></td></tr></tbody></table>', 'H₂O|wet');
  await ann.role('status', 'Notice').getByText('The paste could not keep highlighting.').waitFor();
}

await test(async () => {
  const live = await startLive();
  const ann = await User.open('ann', live.admin);
  await ann.setName('Ann');
  await exportSpace(ann);
  await runSteps([names, streaming, addresses, lists, breaks, pastes], [ann]);
});
