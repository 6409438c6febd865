// Tests the editor's pure functions, and which links the page offers. node/page_editor_test.go bundles and runs it.
import assert from 'node:assert/strict';
import {test} from 'node:test';
import {getSchema} from '@tiptap/core';
import {setBlockType, splitBlock, toggleMark} from '@tiptap/pm/commands';
import {history, undo} from '@tiptap/pm/history';
import {EditorState, TextSelection} from '@tiptap/pm/state';
import {clip} from '../bytes.ts';
import {extensions} from '../editor/extensions.ts';
import {merge} from '../editor/merge.ts';
import {patch} from '../editor/patch.ts';
import {plan} from '../editor/plan.ts';
import {leavesOf, trackingPlugin} from '../editor/track.ts';
import {isSafeLink, splitLinks} from '../links.ts';

const schema = getSchema(extensions());

/** Characters with consecutive keys. */
const chars = (text, first, marks = {}) => [...text].map((text, i) => ({key: first + i, text, marks}));
const paragraph = (key, ...runs) => ({key, type: 'paragraph', path: [], chars: runs.flat()});
const texts = leaves => leaves.map(leaf => leaf.chars.map(char => char.text).join(''));

/** Returns an editor's state with the leaves and a selection. */
function stateOf(leaves, from, to = from) {
  const empty = EditorState.create({schema, plugins: [trackingPlugin(), history()]});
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

test('Enter splits, a mark annotates, and a heading starts empty to take over the text', () => {
  const base = [paragraph('p', chars('abcd', 1))];
  assert.deepEqual(planned(base, 3, 3, splitBlock).fields, {op: 'split', at: 2});
  assert.deepEqual(planned(base, 2, 4, toggleMark(schema.marks.bold)).fields, {op: 'annotate', at: 1, length: 2, mark: 'bold', remove: false});
  const [heading] = leavesOf(after(stateOf(base, 2), setBlockType(schema.nodes.heading, {level: 2})));
  assert.deepEqual(plan(base, [heading]).fields, {op: 'insert', before: true, content: '{"type":"heading","attrs":{"level":2},"content":[]}'});
  assert.deepEqual(plan([{...heading, chars: []}, ...base], [heading]), {block: 'p', fields: {op: 'merge'}, creates: []});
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

test('the caret stays before what others type at it, and undo takes back only the user\'s edit', () => {
  let state = after(stateOf([paragraph('p', chars('a', 1))], 2), type('a'));
  state = state.apply(patch(state, [paragraph('p', chars('R', 8), leavesOf(state)[0].chars, chars('aS', 20))]));
  assert.equal(state.selection.head, 4);
  assert.equal(after(state, undo).doc.textContent, 'RaaS');
});

test('only http, https and mailto are links', () => {
  for (const href of ['https://example.org', 'HTTP://example.org', 'mailto:a@example.org']) assert.ok(isSafeLink(href), href);
  for (const href of ['javascript:x', ' java\nscript:x', 'data:text/html,x', '//example.org', '#join=x', '']) assert.ok(!isSafeLink(href), href);
  assert.deepEqual(splitLinks('(see https://example.org/a?b=c). javascript:x').filter(part => part.link), [{text: 'https://example.org/a?b=c', link: true}]);
});

test('titles are cut between characters', () => assert.equal(clip('a🙂🙂', 8), 'a🙂'));
