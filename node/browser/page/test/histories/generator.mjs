// Generates a history from a seed. It depends on no document: an action's numbers choose among the places that its user sees.
import {NodeSelection, TextSelection} from '@tiptap/pm/state';
import {blocksOf} from './view.mjs';

const actionsPerHistory = 40;

function generator(seed) {
  let state = Math.imul(seed, 0x9e3779b1) | 1;
  return n => { // xorshift32
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return Math.floor((state >>> 0) / 2 ** 32 * n);
  };
}

export function press(editor, key, modifiers = {}) {
  editor.view.someProp('handleKeyDown', handle => handle(editor.view, new KeyboardEvent('keydown', {key, ...modifiers})));
}

const inTable = block => block.cell !== undefined;
const inList = block => block.inList;

/**
 * `weight` is a command's share of the actions. `where` prefers some blocks, and `edge` is the caret's place in its block.
 * `twice` says that it changes the structure, so that two users may make it at once.
 */
export const commands = {
  type: {weight: 14, run: (editor, {text}) => editor.view.dispatch(editor.state.tr.insertText(text))},
  deleteText: {weight: 5, selects: true, run: editor => editor.state.selection.empty || press(editor, 'Backspace')},
  deleteBlock: {weight: 1, where: block => !inTable(block), run: deleteBlock},
  enter: {weight: 6, twice: true, splits: true, run: editor => press(editor, 'Enter')},
  enterTwice: {weight: 2, twice: true, splits: true, where: inList, edge: 'end', run: editor => [1, 2].forEach(() => press(editor, 'Enter'))},
  backspace: {weight: 4, twice: true, edge: 'start', joins: -1, run: editor => press(editor, 'Backspace')},
  deleteForward: {weight: 1, twice: true, edge: 'end', joins: 1, run: editor => press(editor, 'Delete')},
  heading: {weight: 3, twice: true, run: (editor, {choice}) => editor.commands.toggleHeading({level: 1 + choice % 2})},
  codeBlock: {weight: 1, twice: true, run: editor => editor.commands.toggleCodeBlock()},
  bulletList: {weight: 2, twice: true, selects: true, run: editor => editor.commands.toggleBulletList()},
  orderedList: {weight: 2, twice: true, selects: true, run: editor => editor.commands.toggleOrderedList()},
  indent: {weight: 3, twice: true, where: inList, run: editor => editor.commands.sinkListItem('listItem')},
  outdent: {weight: 2, twice: true, where: inList, run: editor => editor.commands.liftListItem('listItem')},
  quote: {weight: 2, twice: true, selects: true, run: editor => editor.commands.toggleBlockquote()},
  move: {weight: 2, twice: true, moves: true, run: (editor, {choice}) => press(editor, choice % 2 ? 'ArrowUp' : 'ArrowDown', {altKey: true, shiftKey: true})},
  addTable: {weight: 1, splits: true, where: block => !inTable(block), run: editor => editor.commands.insertTable({rows: 2, cols: 2})},
  addRow: {weight: 2, twice: true, where: inTable, run: (editor, {choice}) => editor.commands[choice % 2 ? 'addRowAfter' : 'addRowBefore']()},
  addColumn: {weight: 2, twice: true, where: inTable, run: (editor, {choice}) => editor.commands[choice % 2 ? 'addColumnAfter' : 'addColumnBefore']()},
  deleteRow: {weight: 1, twice: true, where: inTable, removes: 'row', run: editor => editor.commands.deleteRow()},
  deleteColumn: {weight: 1, twice: true, where: inTable, removes: 'column', run: editor => editor.commands.deleteColumn()},
  undo: {weight: 5},
  redo: {weight: 1},
};

function deleteBlock(editor) {
  const {tr, selection} = editor.state;
  editor.view.dispatch(tr.setSelection(NodeSelection.create(tr.doc, selection.$from.before())));
  press(editor, 'Backspace');
}

/** Moves the selection to where an action takes place. Both of its ends are in one cell, or outside tables. */
export function select(editor, {name, place}) {
  const {where, edge, selects} = commands[name];
  const all = blocksOf(editor.state.doc);
  if (!place && editor.state.selection instanceof TextSelection && editor.state.selection.empty) return;
  const {block: nth = 0, offset = 0, length = 0} = place ?? {};
  const preferred = where && all.some(where) ? all.filter(where) : all;
  const block = preferred[nth % preferred.length];
  const size = block.end - block.start;
  const from = block.start + {start: 0, end: size, any: Math.min(offset % (size + 2), size)}[edge ?? 'any'];
  const later = all.filter(other => other.cell?.pos === block.cell?.pos)
    .flatMap(({start, end}) => Array.from({length: end - start + 1}, (_, i) => start + i)).filter(pos => pos >= from);
  const to = selects ? later[Math.min(length, later.length - 1)] : from;
  editor.view.dispatch(editor.state.tr.setSelection(TextSelection.create(editor.state.doc, from, to)));
}

/**
 * Returns the number of users, the first document and the actions. All text is made of tokens: characters that occur once.
 * An action without a place happens at the caret. Before an action its user may go offline or online, or his node may become
 * slow to reply; after it, the users who are online may get each other's edits.
 */
export function generate(seed) {
  const random = generator(seed);
  let tokens = 0;
  const text = length => Array.from({length}, () => String.fromCodePoint(0x4e00 + tokens++)).join('');
  const node = (type, ...content) => ({type, content});
  const leaf = type => node(type, {type: 'text', text: text(3)});
  const p = () => leaf('paragraph');
  const row = () => node('tableRow', node('tableCell', p()), node('tableCell', p()));
  const list = () => node('bulletList', ...[1, 2, 3].map(() => node('listItem', p())));
  const content = node('doc', leaf('heading'), p(), list(), p(), node('table', row(), row()), p());

  const names = Object.entries(commands).flatMap(([name, {weight}]) => Array(weight).fill(name));
  const users = 2 + random(2);
  const actions = [];
  let block = 0;
  while (actions.length < actionsPerHistory) {
    const name = names[random(names.length)];
    const user = random(users);
    if (random(3) > 0) block = random(1 << 16); // otherwise at the place of the last action
    const place = {block, offset: random(1 << 16), length: random(2) ? 1 + random(7) : Number(name === 'deleteText')};
    const twin = commands[name].twice && random(8) === 0 ? (user + 1 + random(users - 1)) % users : undefined;
    const network = {toggles: random(6) === 0, slow: random(5) === 0, delivers: random(3) > 0};
    actions.push({name, user, twin, place, choice: random(2), text: name === 'type' ? text(1 + random(3)) : '', ...network});
    if (name === 'undo' && random(3) === 0) actions.push({name: 'redo', user, delivers: random(3) > 0});
    else if (name !== 'type' && random(3) === 0) actions.push({name: 'type', user, text: text(2), slow: network.slow, delivers: random(3) > 0});
  }
  return {users, content, actions};
}
