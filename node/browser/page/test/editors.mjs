// Runs the page's editors, without a DOM, on three real nodes that node/page_editor_test.go serves over the standard
// streams. A seed decides the edits, and when each request, reply and synchronization happens. The argument is the number
// of seeds.
import assert from 'node:assert/strict';
import {createInterface} from 'node:readline';
import {setImmediate as turn} from 'node:timers/promises';
import {getSchema} from '@tiptap/core';
import {joinBackward, lift, setBlockType, splitBlock, toggleMark, wrapIn} from '@tiptap/pm/commands';
import {liftListItem, sinkListItem, splitListItem, wrapInList} from '@tiptap/pm/schema-list';
import {EditorState, TextSelection} from '@tiptap/pm/state';
import {Denial} from '../../src/client.ts';
import {decodeFields, encodeFields} from '../../src/values.ts';
import {firstElement} from '../bytes.ts';
import {extensions} from '../editor/extensions.ts';
import {DocumentSync} from '../editor/sync.ts';
import {trackingPlugin} from '../editor/track.ts';

const schema = getSchema(extensions());
const {nodes, marks} = schema;
const lines = createInterface({input: process.stdin})[Symbol.asyncIterator]();
const counts = {};

async function call(who, request, fields = {}) {
  console.log(JSON.stringify({who, do: request, fields: Buffer.from(encodeFields(fields)).toString('base64')}));
  const reply = JSON.parse((await lines.next()).value);
  const body = reply.body && decodeFields(new Uint8Array(Buffer.from(reply.body, 'base64')));
  const kind = reply.denied ? 'denied' : fields.op;
  if (kind) counts[kind] = (counts[kind] ?? 0) + 1;
  if (reply.denied) throw new Denial(body.code, body.why);
  return body;
}

let seed;
const random = n => (seed = (seed * 48271) % 2147483647) % n;

/** An editor whose requests and replies wait until `advance` lets the next one pass. */
class User {
  state = EditorState.create({schema, plugins: [trackingPlugin()]});

  constructor(who, document) {
    const gated = (request, fields) => new Promise((resolve, reject) => {
      this.next = async () => {
        this.next = await call(who, request, fields).then(body => () => resolve(body), error => () => reject(error));
      };
    });
    const client = {
      read: gated,
      write: async (request, fields) => ({body: await gated(request, fields), durable: Promise.resolve()}),
      subscribe: (view, fields, show) => {
        this.refresh = async () => {
          show(await call(who, view, fields));
          await turn();
        };
      },
    };
    const apply = tr => {
      this.state = this.state.apply(tr);
      this.state.doc.check();
    };
    this.sync = new DocumentSync(client, document, {state: () => this.state, apply, settled: async () => {}}, ({problem}) => {
      this.problem ??= problem;
    });
  }

  async advance() {
    const {next} = this;
    this.next = undefined;
    await next?.();
    await turn();
    if (this.problem) throw this.problem;
  }

  async run(command) {
    this.state = applied(this.state, command);
    this.sync.edited();
    await turn();
  }
}

function applied(state, command) {
  command(state, tr => { state = state.apply(tr); });
  return state;
}

async function open(count, ...blocks) {
  await call(0, 'begin');
  const {op} = await call(0, 'create_document', {title: 't', content: JSON.stringify(nodes.doc.create(null, blocks))});
  const document = firstElement(op);
  await call(0, 'sync');
  const users = Array.from({length: count}, (_, who) => new User(who, document));
  for (const user of users) await user.refresh();
  return {users, document};
}

/** Lets some requests, replies, views and operations arrive. */
async function progress(users) {
  for (let n = random(8); n > 0; n--) {
    const user = users[random(users.length)], choice = random(10);
    if (choice === 0) await call(0, 'sync');
    else if (choice === 1) await user.refresh();
    else await user.advance();
  }
}

/** Lets everything arrive, and returns the document, which every editor must show. */
async function converge({users, document}) {
  for (let quiet = 0, round = 0; quiet < 2; round++) {
    assert.ok(round < 20, 'the editors keep writing');
    await call(0, 'sync');
    quiet++;
    for (const user of users) {
      for (await user.refresh(); user.next; quiet = 0) await user.advance();
    }
  }
  const stored = schema.nodeFromJSON((await call(2, 'view_document', {document})).content);
  for (const user of users) assertSame(user.state.doc, stored);
  return stored;
}

function assertSame(got, want) {
  assert.equal(got.toString(), want.toString());
  assert.ok(got.eq(want), 'the attributes differ');
}

const p = text => nodes.paragraph.create(null, text ? schema.text(text) : null);
const item = text => nodes.listItem.create(null, p(text));
const table = () => nodes.table.create(null, [0, 1].map(() => nodes.tableRow.create(null, ['c', 'd'].map(t => nodes.tableCell.create(null, p(t))))));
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
      for (let d = at.depth; d > 0; d--) if (at.node(d).type === nodes.tableCell) return at.start(d);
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
  (state, dispatch) => joinBackward(state, dispatch),
];
const commands = [
  ...structural, type('a'), type('aa'), type('🙂<b>'), edit(tr => tr.deleteSelection()), edit(tr => tr.deleteSelection()),
  (state, dispatch) => !state.selection.$from.parent.type.spec.code && insert(nodes.hardBreak.create())(state, dispatch),
  toggleMark(marks.bold), mark(marks.bold), mark(marks.italic), mark(marks.code), mark(marks.link, {href: 'https://example.org/'}),
];

/** One user's editor must behave as if there were no node, and the node must end with the same document. */
async function alone() {
  const run = await open(1, ...start()), [user] = run.users;
  let plain = EditorState.create({doc: user.state.doc, selection: user.state.selection});
  for (let i = 0; i < 30; i++) {
    for (const command of [...random(3) ? [select(random(2) * 12)] : [], commands[random(commands.length)]]) {
      plain = applied(plain, command);
      await user.run(command);
    }
    await progress(run.users);
    assertSame(user.state.doc, plain.doc);
    assert.deepEqual(user.state.selection.toJSON(), plain.selection.toJSON());
  }
  assertSame(await converge(run), plain.doc);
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
  const run = await open(1, p('')), [user] = run.users;
  const bold = i => nodes.paragraph.create(null, [schema.text(`${i} `), schema.text('b', [marks.bold.create()])]);
  const blocks = [p('ж"'.repeat(6000)), ...Array.from({length: 80}, (_, i) => bold(i)), nodes.bulletList.create(null, Array(30).fill('x').map(item))];
  await user.run(edit(tr => tr.insert(2, blocks)));
  assertSame(await converge(run), nodes.doc.create(null, [p(''), ...blocks]));
}

/** A denied edit stays in the editor until the user discards it. */
async function denied() {
  const run = await open(1, p('a')), [user] = run.users;
  await user.run(edit(tr => tr.addMark(1, 2, marks.link.create({href: `https://example.org/${'x'.repeat(3000)}`})).insertText('b', 2)));
  await assert.rejects(converge(run), /href/);
  assert.ok(user.state.doc.rangeHasMark(1, 2, marks.link));
  user.problem = undefined;
  user.sync.discard();
  assertSame(await converge(run), nodes.doc.create(null, p('ab')));
}

await paste();
await denied();
for (let n = 1; n <= Number(process.argv[2]); n++) {
  for (const [name, play] of Object.entries({alone, onePlace, keeping: () => together(true), deleting: () => together(false)})) {
    seed = n * 7919;
    await play().catch(error => {
      console.error(`${name}, seed ${n}:`, error);
      process.exitCode = 1;
    });
  }
}
console.error('requests:', JSON.stringify(counts));
for (const kind of ['type', 'insert', 'delete', 'split', 'merge', 'annotate', 'denied']) assert.ok(counts[kind] > 0, `no request was ${kind}`);
process.exit();
