// Tests the editor's pure functions, and which links the page offers. node/page_editor_test.go bundles and runs it.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {getSchema} from '@tiptap/core';
import {joinBackward, setBlockType, splitBlock, toggleMark} from '@tiptap/pm/commands';
import {liftListItem, sinkListItem, wrapInList} from '@tiptap/pm/schema-list';
import {EditorState, TextSelection} from '@tiptap/pm/state';
import {applyPatch} from '../../src/patches.ts';
import {clip} from '../bytes.ts';
import {extensions} from '../editor/extensions.ts';
import {merge as mergeVersions} from '../editor/merge.ts';
import {patch} from '../editor/patch.ts';
import {plan} from '../editor/plan.ts';
import {DocumentSync} from '../editor/sync.ts';
import {leavesOf, trackingPlugin} from '../editor/track.ts';
import {isSafeLink, splitLinks} from '../links.ts';

const schema = getSchema(extensions());

/** Characters with consecutive keys. */
const chars = (text, first, marks = {}) => [...text].map((text, i) => ({key: first + i, text, marks}));
const paragraph = (key, ...runs) => ({key, type: 'paragraph', path: [], chars: runs.flat()});
const merge = (base, local, remote) => mergeVersions({base, local, remote});
const within = (leaf, ...path) => ({...leaf, path: path.map(([type, key]) => ({type, key}))});
const item = (leaf, list = 'L') => within(leaf, ['bulletList', list], ['listItem', `${leaf.key} item`]);
const cell = (row, column, ...runs) => within(paragraph(`p${row}${column}`, ...runs), ['table', 'T'], ['tableRow', row], ['tableCell', row + column]);
const texts = leaves => leaves.map(leaf => leaf.chars.map(char => char.text).join(''));

/** Returns an editor's state with the leaves and a selection. */
function stateOf(leaves, from, to = from) {
  const empty = EditorState.create({schema, plugins: [trackingPlugin()]});
  const tr = patch(empty, leaves);
  return empty.apply(tr.setSelection(TextSelection.create(tr.doc, from, to)));
}

const type = text => (state, dispatch) => dispatch(state.tr.insertText(text));

function after(state, command) {
  command(state, tr => { state = state.apply(tr); });
  return state;
}

const planned = (base, from, to, command) => plan(base, leavesOf(after(stateOf(base, from, to), command)));

test('an unchanged document needs no request', () => {
  const base = [paragraph('p', chars('aaa', 1))];
  assert.equal(plan(base, leavesOf(stateOf(base, 1))), undefined);
});

test('a letter among equal ones is sent where it was typed', () => {
  for (const at of [0, 1, 2, 3]) {
    assert.deepEqual(planned([paragraph('p', chars('aaa', 1))], at + 1, at + 1, type('a')).fields, {op: 'type', at, length: 0, text: 'a'});
  }
});

test('positions count code points', () => {
  assert.deepEqual(planned([paragraph('p', chars('🙂🙂x', 1))], 3, 5, type('ж')).fields, {op: 'type', at: 1, length: 1, text: 'ж'});
});

test('Enter splits, a mark annotates, and a heading is the same block', () => {
  const base = [paragraph('p', chars('abcd', 1))];
  assert.deepEqual(planned(base, 3, 3, splitBlock).fields, {op: 'split', at: 2});
  assert.deepEqual(planned(base, 2, 4, toggleMark(schema.marks.bold)).fields, {op: 'annotate', at: 1, length: 2, mark: 'bold', remove: false});
  const {blocks, fields} = planned(base, 2, 2, setBlockType(schema.nodes.heading, {level: 2}));
  assert.deepEqual([blocks, fields], [{block: 'p'}, {op: 'retype', content: '{"type":"heading","attrs":{"level":2}}'}]);
});

test('Enter at the start leaves the text in its block, and Backspace in an empty block is a merge', () => {
  const base = [paragraph('p', chars('ab', 1)), paragraph('q')];
  const {fields} = planned(base, 1, 1, splitBlock);
  assert.deepEqual([fields.op, fields.before], ['insert', true]);
  assert.deepEqual(planned(base, 5, 5, joinBackward).fields, {op: 'merge'});
});

test('a change of a list is one request that names whole blocks', () => {
  const leaves = ['a', 'b', 'c'].map((key, i) => paragraph(key, chars(key, i)));
  const {bulletList, listItem} = schema.nodes;
  const request = (...args) => {
    const {fields, blocks} = planned(...args);
    return {op: fields.op, ...blocks};
  };
  const list = leaves.map(leaf => item(leaf));
  assert.deepEqual(request(leaves, 1, 7, wrapInList(bulletList)), {op: 'wrap', block: 'a', last: 'c'});
  assert.deepEqual(request(list, 8, 13, sinkListItem(listItem)), {op: 'reparent', block: 'b item', last: 'c item', to: 'a item'});
  assert.deepEqual(request(list, 8, 8, liftListItem(listItem)), {op: 'outdent', block: 'b item'});
});

test('a block that is dragged elsewhere moves', () => {
  const base = ['a', 'b', 'c'].map((key, i) => paragraph(key, chars(key, i)));
  const drag = (state, dispatch) => dispatch(state.tr.delete(0, 3).insert(6, schema.nodeFromJSON(state.doc.firstChild.toJSON())));
  const {blocks, fields} = planned(base, 1, 1, drag);
  assert.deepEqual([blocks, fields], [{block: 'a', to: 'c'}, {op: 'move', before: false}]);
});

test('an unsent change of a list takes in what others have typed and added', () => {
  const [a, b] = [paragraph('a', chars('a', 1)), paragraph('b', chars('b', 2))];
  const numbered = leaf => ({...leaf, path: [{type: 'orderedList', key: 'L'}, leaf.path[1]]});
  const remote = [paragraph('a', chars('ax', 1).with(1, chars('x', 9)[0])), paragraph('new'), b].map(leaf => item(leaf));
  const merged = merge([a, b].map(leaf => item(leaf)), [a, b].map(leaf => numbered(item(leaf))), remote);
  assert.deepEqual(merged.map(leaf => leaf.path[0].type), Array(3).fill('orderedList'));
  assert.deepEqual(texts(merged), ['ax', '', 'b']);
});

test("an unsent row gets a cell in another user's new column", () => {
  const base = [cell('r', 'a'), cell('r', 'c')];
  const local = [...base, cell('s', 'a', chars('A', -1)), cell('s', 'c', chars('C', -2))];
  assert.deepEqual(texts(merge(base, local, base.toSpliced(1, 0, cell('r', 'b', chars('b', 1))))), ['', 'b', '', 'A', '', 'C']);
});

test('text in a block that the other side has deleted never joins the block before it', () => {
  const first = paragraph('p', chars('10', 1));
  const base = [first, paragraph('q', chars('2', 5))];
  const typed = [first, paragraph('q', chars('25', 5))];
  assert.deepEqual(texts(merge(base, typed, [first])), ['10', '5']);
  assert.deepEqual(texts(merge(base, [first], typed)), ['10']);
});

test('unsent edits survive a remote split and follow their text', () => {
  const base = [paragraph('p', chars('abcd', 1))];
  const local = [paragraph('p', chars('bc', 2), chars('X', -1), chars('d', 4))];
  const remote = [paragraph('p', chars('ab', 1), chars('R', 9)), paragraph('q', chars('cd', 3))];
  assert.deepEqual(texts(merge(base, local, remote)), ['bR', 'cXd']);
});

test('what others append stays in its paragraph when the user starts the next', () => {
  const base = [paragraph('p', chars('a', 1))];
  const local = [...base, paragraph('local', chars('X', -1))];
  assert.deepEqual(texts(merge(base, local, [paragraph('p', chars('ab', 1))])), ['ab', 'X']);
});

test('an unsent paragraph takes no text from two that others have joined around it', () => {
  const base = [paragraph('p', chars('a', 1)), paragraph('q', chars('b', 2))];
  assert.deepEqual(texts(merge(base, base.toSpliced(1, 0, paragraph('local', chars('X', -1))), [paragraph('p', chars('ab', 1))])), ['ab', 'X']);
});

test('unsent text in a deleted block is kept', () => {
  const rule = {key: 'r', type: 'horizontalRule', path: [], chars: []};
  const base = [rule, paragraph('p', chars('a', 1))];
  assert.deepEqual(texts(merge(base, [rule, paragraph('p', chars('a', 1), chars('X', -1))], [rule])), ['', 'X']);
});

test('marks of both sides are combined', () => {
  const marked = marks => [paragraph('p', chars('a', 1, marks))];
  const [{chars: [{marks}]}] = merge(marked({strike: ''}), marked({bold: ''}), marked({strike: '', italic: ''}));
  assert.deepEqual(Object.keys(marks).filter(name => marks[name] !== undefined), ['bold', 'italic']);
});

test('the caret stays before what others type at it', () => {
  let state = after(stateOf([paragraph('p', chars('a', 1))], 2), type('a'));
  state = state.apply(patch(state, [paragraph('p', chars('R', 8), leavesOf(state)[0].chars, chars('aS', 20))]));
  assert.equal(state.selection.head, 4);
});

test('a caret at the start of a block goes with its text when others split the block before that', () => {
  const state = stateOf([paragraph('p', chars('a', 1))], 1);
  assert.equal(patch(state, [paragraph('p', chars('R', 8)), paragraph('q', chars('a', 1))]).selection.head, 4);
});

test('a patch changes a copy, which shares all other parts', () => {
  const view = {list: [{a: 1}, {a: 2}, {a: 3}], map: {kept: [], gone: 1}};
  const before = structuredClone(view);
  const patched = applyPatch(view, [
    {path: ['list'], at: 0, delete: 1, insert: ['x', 'y']}, {path: ['list', 2, 'a'], value: 5},
    {path: ['map', 'gone'], remove: true}, {path: ['map', '__proto__'], value: {polluted: true}},
  ]);
  assert.equal(JSON.stringify(patched), '{"list":["x","y",{"a":5},{"a":3}],"map":{"kept":[],"__proto__":{"polluted":true}}}');
  assert.deepEqual(view, before);
  assert.ok(patched.list[3] === view.list[2] && patched.map.kept === view.map.kept);
  assert.deepEqual(applyPatch(view, [{path: [], value: {role: 'none'}}]), {role: 'none'});
  assert.throws(() => applyPatch(view, [{path: ['list', 7, 'a'], value: 1}]), /no list or map/);
  assert.throws(() => applyPatch(view, [{path: ['list'], at: 2, delete: 2, insert: []}]), /lacks/);
});

/** Returns how often typing a letter, and receiving one, read a character or an inline node of the other paragraphs. */
async function readsOfOtherParagraphs(count) {
  const id = n => Uint8Array.of(n >> 8, n, 0, 0, 0, 0, 0, 0);
  const run = (op, length) => [...id(op), 0, 0, 0, 0, 0, 0, 0, length];
  let reads = 0, show, state = EditorState.create({schema, plugins: [trackingPlugin()]}), operations = count;
  const counted = (object, name) => {
    const value = object[name];
    return Object.defineProperty(object, name, {enumerable: true, get: () => (reads++, value)});
  };
  let view = {
    exists: true,
    document: id(0xffff),
    content: {type: 'doc', content: Array.from({length: count}, () => ({type: 'paragraph', content: [{type: 'text', text: 'some words'}]}))},
    blocks: Array.from({length: count}, (_, i) => ({block: id(i), type: 'paragraph', text: 'some words', characters: Uint8Array.from(run(i, 10))})),
  };
  /** Appends a letter to the first paragraph, as the node would. */
  const append = letter => {
    const {text, characters} = view.blocks[0];
    operations++;
    view = applyPatch(view, [
      {path: ['blocks', 0, 'text'], value: text + letter}, {path: ['content', 'content', 0, 'content', 0, 'text'], value: text + letter},
      {path: ['blocks', 0, 'characters'], value: Uint8Array.from([...characters, ...run(operations, 1)])},
    ]);
    return {body: {op: id(operations)}};
  };
  const client = {read: async () => view, write: async (_, {text}) => append(text), subscribe: (_view, _fields, to) => { show = to; }};
  const surface = {state: () => state, apply: tr => { state = state.apply(tr); }, settled: async () => {}};
  const sync = new DocumentSync(client, view.document, surface, {show() {}, refused: assert.fail});
  const round = async () => {
    const tr = state.tr.insertText('a', state.doc.firstChild.nodeSize - 1);
    surface.apply(tr);
    sync.observe(tr);
    await sync.idle();
    append('b');
    show(view);
    await sync.idle();
  };
  show(view);
  await sync.idle();
  await round();
  for (const {content} of view.content.content.slice(1)) counted(content[0], 'text');
  for (const {chars} of leavesOf(state).slice(1)) chars.forEach(char => counted(char, 'key'));
  await round();
  assert.equal(state.doc.firstChild.textContent, 'some wordsabab');
  return reads;
}

test('a keystroke reads no text of other paragraphs', async () => assert.equal(await readsOfOtherParagraphs(50), 0));

test('only http, https and mailto are links', () => {
  for (const href of ['https://example.org', 'HTTP://example.org', 'mailto:a@example.org']) assert.ok(isSafeLink(href), href);
  for (const href of ['javascript:x', ' java\nscript:x', 'data:text/html,x', '//example.org', '#join=x', '']) assert.ok(!isSafeLink(href), href);
  assert.deepEqual(splitLinks('(see https://example.org/a?b=c). javascript:x').filter(part => part.link), [{text: 'https://example.org/a?b=c', link: true}]);
});

test('a link has its own brackets, and none of the punctuation around it', () => {
  const address = 'https://example.org/Go_(game)';
  for (const text of [address, `(${address}).`, `«${address}»`, `“${address}”,`, `[${address}](x)`, `見て：${address}。はい`, `'${address}'…`]) {
    const parts = splitLinks(text);
    assert.deepEqual(parts.filter(part => part.link).map(part => part.text), [address], text);
    assert.equal(parts.map(part => part.text).join(''), text);
  }
  assert.ok(splitLinks('mailto:. https://').every(part => !part.link));
});

test('titles are cut between characters', () => assert.equal(clip('a🙂🙂', 8), 'a🙂'));
