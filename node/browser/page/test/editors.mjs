// Runs the page's editors, without a DOM, on three real nodes that node/page_editor_test.go serves over the standard
// streams. A seed decides the edits, and when each request, reply and synchronization happens. The argument is the number
// of seeds.
import assert from 'node:assert/strict';
import {setImmediate as turn} from 'node:timers/promises';
import {getSchema} from '@tiptap/core';
import {joinBackward, lift, setBlockType, splitBlock, toggleMark, wrapIn} from '@tiptap/pm/commands';
import {Fragment, Slice} from '@tiptap/pm/model';
import {liftListItem, sinkListItem, splitListItem, wrapInList} from '@tiptap/pm/schema-list';
import {EditorState, TextSelection} from '@tiptap/pm/state';
import {addColumnAfter, addColumnBefore, addRowAfter, deleteColumn, deleteRow, setCellAttr, toggleHeaderCell} from '@tiptap/pm/tables';
import {firstElement} from '../bytes.ts';
import {extensions} from '../editor/extensions.ts';
import {DocumentSync} from '../editor/sync.ts';
import {trackingPlugin} from '../editor/track.ts';
import {call, counts} from './nodes.mjs';

const schema = getSchema(extensions());
const {nodes, marks} = schema;

let seed;
const random = n => (seed = (seed * 48271) % 2147483647) % n;

/** An editor whose requests and replies wait until `advance` lets the next one pass. */
class User {
  state = EditorState.create({schema, plugins: [trackingPlugin()]});
  refusals = [];

  constructor(who, document) {
    this.who = who;
    const gated = (request, fields) => new Promise((resolve, reject) => {
      this.next = () => {
        try {
          const body = call(who, request, fields);
          this.next = () => resolve(body);
        } catch (error) {
          this.next = () => reject(error);
        }
      };
    });
    const client = {
      read: gated,
      write: async (request, fields) => ({body: await gated(request, fields), durable: Promise.resolve()}),
      subscribe: (view, fields, show) => {
        this.refresh = async () => {
          show(call(who, view, fields));
          await turn();
        };
      },
    };
    const apply = tr => {
      this.state = this.state.apply(tr);
      this.state.doc.check();
    };
    this.sync = new DocumentSync(client, document, {state: () => this.state, apply, settled: async () => {}}, {
      show: ({problem}) => { this.problem ??= problem; },
      refused: (action, why) => { this.refusals.push(`${action}: ${why.message}`); },
    });
  }

  async advance() {
    const {next} = this;
    this.next = undefined;
    next?.();
    await turn();
    if (this.problem) throw this.problem;
  }

  async run(command) {
    command(this.state, tr => {
      this.state = this.state.apply(tr);
      this.sync.observe(tr);
    });
    if (process.env.PAGE_TRACE) console.error(`${this.who}: ${this.state.doc}`);
    await turn();
  }
}

function applied(state, command) {
  command(state, tr => { state = state.apply(tr); });
  return state;
}

async function open(count, ...blocks) {
  call(0, 'begin');
  const {op} = call(0, 'create_document', {title: 't', content: JSON.stringify(nodes.doc.create(null, blocks))});
  const document = firstElement(op);
  call(0, 'sync');
  const users = Array.from({length: count}, (_, who) => new User(who, document));
  for (const user of users) await user.refresh();
  return {users, document};
}

/** Lets some requests, replies, views and operations arrive. */
async function progress(users) {
  for (let n = random(8); n > 0; n--) {
    const user = users[random(users.length)], choice = random(10);
    if (choice === 0) call(0, 'sync');
    else if (choice === 1) await user.refresh();
    else await user.advance();
  }
}

/** Lets everything arrive, and returns the document, which every editor must show. */
async function converge({users, document}, refusals = []) {
  for (let quiet = 0, round = 0; quiet < 2; round++) {
    assert.ok(round < 20, 'the editors keep writing');
    call(0, 'sync');
    quiet++;
    for (const user of users) {
      for (await user.refresh(); user.next; quiet = 0) await user.advance();
    }
  }
  const stored = schema.nodeFromJSON(call(2, 'view_document', {document}).content);
  for (const user of users) assertSame(user.state.doc, stored);
  assert.deepEqual(users.flatMap(user => user.refusals.splice(0).map(refusal => refusal.split(':')[0])), refusals);
  return stored;
}

function assertSame(got, want) {
  if (got.eq(want)) return;
  const [a, b] = [got, want].map(doc => (String(got) === String(want) ? JSON.stringify(doc) : String(doc)));
  const from = Math.max(0, a.split('').findIndex((c, i) => c !== b[i]) - 150);
  assert.fail(`the documents differ from character ${from} on:\nwant ${b.slice(from, from + 450)}\n got ${a.slice(from, from + 450)}`);
}

const p = text => nodes.paragraph.create(null, text ? schema.text(text) : null);
const item = text => nodes.listItem.create(null, p(text));
const times = (length, make) => Array.from({length}, (_, i) => make(i));
const table = (rows = 2, columns = 2) => nodes.table.create(null, times(rows, r =>
  nodes.tableRow.create(null, times(columns, c => nodes.tableCell.create(null, p(`${r}${c}`))))));
const start = () => [p('one two'), nodes.bulletList.create(null, ['first', 'second', 'third'].map(item)), table(), p('end')];

const edit = change => (state, dispatch) => dispatch(change(state.tr));
const type = text => edit(tr => tr.insertText(text));
const shallow = command => (state, dispatch) => state.selection.$from.depth < 6 && state.selection.empty && command(state, dispatch);
const insert = node => shallow(edit(tr => tr.replaceSelectionWith(node)));

/** Toggles a mark from the start of the selection's block. */
const mark = (kind, attrs) => (state, dispatch) => {
  const selection = TextSelection.between(state.doc.resolve(state.selection.$from.start()), state.selection.$to);
  return toggleMark(kind, attrs)(EditorState.create({doc: state.doc, selection}), ({steps}) => {
    dispatch(steps.reduce((tr, step) => tr.step(step), state.tr));
  });
};

/** Selects up to `length` positions between code points, within one cell or outside tables. */
function select(length) {
  const [first, span] = [random(1 << 20), random(length + 1)];
  return edit(tr => {
    const all = [];
    tr.doc.descendants((node, pos) => {
      if (!node.isTextblock) return;
      all.push(++pos);
      for (const c of node.textBetween(0, node.content.size, '', '\n')) all.push(pos += c.length);
    });
    const from = first % all.length;
    let to = from;
    const cell = i => {
      const at = tr.doc.resolve(all[i]);
      for (let d = at.depth; d > 0; d--) if (at.node(d).type.spec.tableRole?.endsWith('cell')) return at.start(d);
    };
    while (to < Math.min(from + span, all.length - 1) && cell(to + 1) === cell(from)) to++;
    return tr.setSelection(TextSelection.create(tr.doc, all[from], all[to]));
  });
}

/** These remove no text if the selection is empty. */
const structural = [
  splitBlock, splitBlock, lift, splitListItem(nodes.listItem), liftListItem(nodes.listItem), shallow(sinkListItem(nodes.listItem)),
  shallow(wrapInList(nodes.orderedList)), shallow(wrapIn(nodes.blockquote)), setBlockType(nodes.heading, {level: 2}),
  setBlockType(nodes.paragraph), setBlockType(nodes.codeBlock), insert(nodes.horizontalRule.create()), insert(table()),
  (state, dispatch) => joinBackward(state, dispatch), addRowAfter, addColumnAfter, addColumnBefore, toggleHeaderCell,
  setCellAttr('colwidth', [80]),
];
const commands = [
  ...structural, deleteRow, deleteColumn, type('a'), type('aa'), type('🙂<b>'), edit(tr => tr.deleteSelection()), edit(tr => tr.deleteSelection()),
  (state, dispatch) => !state.selection.$from.parent.type.spec.code && insert(nodes.hardBreak.create())(state, dispatch),
  toggleMark(marks.bold), mark(marks.bold), mark(marks.italic), mark(marks.code), mark(marks.link, {href: 'https://example.org/'}),
];

/**
 * One user's editor must behave as if there were no node, and the node must end with the same document. Undo then leads back
 * through the documents that he had, and redo forward again.
 */
async function alone() {
  const run = await open(1, ...start()), [user] = run.users;
  let plain = EditorState.create({doc: user.state.doc, selection: user.state.selection});
  const past = [plain.doc];
  for (let i = 0; i < 30; i++) {
    const keep = edit(tr => tr.setSelection(tr.selection)); // like any move of the caret, it ends a burst of typing
    for (const command of [random(3) ? select(random(2) * 12) : keep, commands[random(commands.length)]]) {
      plain = applied(plain, command);
      await user.run(command);
    }
    if (!plain.doc.eq(past.at(-1))) past.push(plain.doc);
    await progress(run.users);
    assertSame(user.state.doc, plain.doc);
    assert.deepEqual(user.state.selection.toJSON(), plain.selection.toJSON());
  }
  assertSame(await converge(run), plain.doc);
  const travel = async (direction, want) => {
    for (const before = user.state.doc; user.state.doc.eq(before);) { // a step may have replaced text by the same
      user.sync.travel(direction);
      await turn();
      assert.ok(user.next, `there is nothing to ${direction}`);
      while (user.next) await user.advance();
    }
    assertSame(user.state.doc, want);
  };
  const recent = past.slice(-8);
  for (const want of recent.toReversed().slice(1)) await travel('undo', want);
  for (const want of recent.slice(1)) await travel('redo', want);
}

const requests = () => Object.values(counts).reduce((sum, n) => sum + n, 0);

/** A change of more blocks than one request takes needs few requests. */
async function longList() {
  const run = await open(1, p('')), [user] = run.users;
  await user.run(edit(tr => tr.insert(0, times(110, i => p(`${i}`)))));
  await converge(run);
  await user.run(edit(tr => tr.setSelection(TextSelection.create(tr.doc, 1, tr.doc.content.size - 1))));
  for (const command of [wrapInList(nodes.bulletList), liftListItem(nodes.listItem)]) {
    const before = requests();
    await user.run(command);
    const want = user.state.doc;
    assertSame(await converge(run), want);
    assert.ok(requests() - before <= 8, `${requests() - before} requests`);
  }
}

/** Pasting, formatting and deleting hundreds of blocks take a request for each few dozen. */
async function largeChanges() {
  const run = await open(1, p('start end')), [user] = run.users;
  const line = i => nodes.paragraph.create(null, [schema.text(`line ${i} `), schema.text('b', [marks.bold.create()])]);
  const blocks = [...times(120, line), nodes.codeBlock.create(null, schema.text('code')), table(), nodes.bulletList.create(null, times(120, i => item(`${i}`))), p('last')];
  const inner = tr => [3, tr.doc.content.size - 3];
  const changes = {
    paste: [14, tr => tr.replace(7, 7, new Slice(Fragment.from(blocks), 1, 1))],
    bold: [3, tr => tr.addMark(...inner(tr), marks.bold.create())],
    link: [3, tr => tr.addMark(...inner(tr), marks.link.create({href: `https://example.org/${'x'.repeat(220)}`}))],
    unbold: [3, tr => tr.removeMark(...inner(tr), marks.bold)],
    delete: [8, tr => tr.delete(...inner(tr))],
  };
  for (const [name, [most, change]] of Object.entries(changes)) {
    const before = requests();
    await user.run(edit(change));
    const want = user.state.doc;
    assertSame(await converge(run), want);
    assert.ok(requests() - before <= most, `${name} takes ${requests() - before} requests, want at most ${most}`);
  }
}

/** No request cuts a table in two or joins its rows, so the cells that this displaces are written again. */
async function displacedCells() {
  for (const change of [tr => tr.split(15, 1), tr => tr.join(15), tr => tr.delete(2, 8)]) {
    const run = await open(1, table()), [user] = run.users;
    await user.run(edit(change));
    const want = user.state.doc;
    const stored = await converge(run);
    assert.equal(stored.textContent, want.textContent);
    assert.equal(stored.childCount, want.childCount);
  }
}

/** A burst of typing is one step, also if undo is asked for before any of it is sent. What is typed afterwards stays. */
async function burst() {
  const run = await open(1, p('')), [user] = run.users;
  const typeAt = (time, text) => user.run(edit(tr => tr.insertText(text).setTime(time)));
  for (const [time, letter] of [[0, 'a'], [300, 'b'], [5000, 'c'], [5300, 'd'], [5600, 'e']]) await typeAt(time, letter);
  user.sync.travel('undo');
  await typeAt(5700, 'f');
  assert.equal((await converge(run)).textContent, 'abf');
}

/** Words of the same two letters, typed at one place at once, must each stay whole. */
async function onePlace() {
  const run = await open(3, p('<>')), words = ['', '', ''];
  for (const user of run.users) await user.run(edit(tr => tr.setSelection(TextSelection.create(tr.doc, 2))));
  for (let i = 0; i < 60; i++) {
    const who = random(3), letter = 'ab'[random(2)];
    words[who] += letter;
    await run.users[who].run(type(letter));
    await progress(run.users);
  }
  const orders = ['012', '021', '102', '120', '201', '210'].map(order => `<${[...order].map(who => words[who]).join('')}>`);
  const text = (await converge(run)).textContent;
  assert.ok(orders.includes(text), `${text} is not made of ${words}`);
}

/** Three users make any edits. With `keep` none deletes text, and then none may be lost. */
async function together(keep) {
  const run = await open(3, ...start()), typed = [];
  for (let i = 0; i < 40; i++) {
    const user = run.users[random(3)], choices = keep ? structural : commands;
    await user.run(select(keep ? 0 : random(2) * 12));
    typed.push(String.fromCodePoint(0x4e00 + i));
    await user.run(type(typed[i]));
    await user.run(choices[random(choices.length)]);
    await progress(run.users);
  }
  const text = (await converge(run)).textContent;
  if (keep) assert.deepEqual(typed.filter(c => !text.includes(c)), []);
}

/** Content beyond the limits of one request arrives whole. */
async function paste() {
  const bold = i => nodes.paragraph.create(null, [schema.text(`${i} `), schema.text('b', [marks.bold.create()])]);
  const list = nodes.bulletList.create(null, Array(30).fill('x').map(item));
  for (const blocks of [[p('ж"'.repeat(6000))], [...times(50, bold), list], [table(9, 7), table(2, 29)]]) {
    const run = await open(1, p(''));
    await run.users[0].run(edit(tr => tr.insert(2, blocks)));
    assertSame(await converge(run), nodes.doc.create(null, [p(''), ...blocks]));
  }
}

/** Only what the node refuses is taken back: the text around it, and all that is typed later, is saved. */
async function refused() {
  const run = await open(1, p('a')), [user] = run.users;
  const link = marks.link.create({href: `https://example.org/${'x'.repeat(3000)}`});
  const deep = depth => (depth === 0 ? p('deep') : nodes.blockquote.create(null, deep(depth - 1)));
  await user.run(edit(tr => tr.addMark(1, 2, link)));
  await user.run(edit(tr => tr.insert(3, [p('b'), nodes.paragraph.create(null, schema.text('c', [link])), deep(21)])));
  await user.run(edit(tr => tr.insertText('er', tr.doc.content.size - 22)));
  const stored = await converge(run, ['add the link', 'add this block as it is', 'add the link']);
  assertSame(stored, nodes.doc.create(null, ['a', 'b', 'c', 'deeper'].map(p)));
}

const attempt = (name, play) => play().catch(error => {
  console.error(`${name}: ${error.stack}`);
  process.exitCode = 1;
});

for (const play of [paste, longList, largeChanges, displacedCells, refused, burst]) await attempt(play.name, play);
for (let n = 1; n <= Number(process.argv[2]); n++) {
  for (const [name, play] of Object.entries({alone, onePlace, keeping: () => together(true), deleting: () => together(false)})) {
    seed = n * 7919;
    await attempt(`${name}, seed ${n}`, play);
  }
}
console.error('requests:', JSON.stringify(counts));
const kinds = 'type insert delete split merge annotate retype wrap outdent reparent insert_column delete_column undo_edit redo_edit denied';
for (const kind of kinds.split(' ')) assert.ok(counts[kind] > 0, `no request was ${kind}`);
process.exit();
