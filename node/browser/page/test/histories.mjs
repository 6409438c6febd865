// Plays generated editing histories in real TipTap editors, and counts the violations of each property.
// node/page_editor_test.go runs it. The arguments are the system, lgos or yjs, the first seed and the number of seeds.
import {clock} from './histories/dom.mjs';
import {setImmediate as turn} from 'node:timers/promises';
import {Mapping} from '@tiptap/pm/transform';
import {Checker, properties} from './histories/checker.mjs';
import {commands, generate, select} from './histories/generator.mjs';
import {Lgos} from './histories/lgos.mjs';
import {same, sketch, viewOf} from './histories/view.mjs';
import {Yjs} from './histories/yjs.mjs';
import {counts} from './nodes.mjs';

const trace = process.env.PAGE_TRACE ? console.error : () => {};

/** How many commands changed a document, and how many of those two users made at once. */
const totals = {commands: 0, twins: 0};

class Play {
  constructor(system, users) {
    this.system = system;
    this.everyone = Array.from({length: users}, (_, user) => user);
    this.offline = new Set();
    this.slow = new Set();
  }

  view(user) {
    return viewOf(this.system.users[user].editor);
  }

  /** Lets the editors take in whatever `cause` brings them, and checks what they show then. */
  async arrive(users, cause) {
    const before = users.map(user => this.view(user));
    await cause();
    await turn();
    users.forEach((user, i) => {
      const view = this.view(user);
      this.checker.shown(view, before[i]);
      if (!view.doc.eq(before[i].doc)) trace(`  ${user} sees ${sketch(view.doc)}`);
    });
  }

  setSlow(user, slow) {
    const catchesUp = !slow && this.slow.delete(user);
    if (slow) this.slow.add(user);
    const set = () => this.system.users[user].setSlow(slow);
    return catchesUp ? this.arrive([user], set) : set();
  }

  async share(users) {
    if (users.length < 2) return;
    trace(`share ${users}`);
    await this.arrive(users, () => this.system.share(users));
    this.checker.shared(users.filter(user => !this.slow.has(user)));
  }

  async shareAll() {
    for (const user of this.everyone) await this.setSlow(user, false);
    await this.share(this.everyone);
  }

  /** Returns what the user sees once the command is stored, and before anybody else's arrives. */
  async command(user, action) {
    const {editor} = this.system.users[user];
    select(editor, action);
    const before = this.view(user);
    const mapping = new Mapping();
    const follow = ({transaction}) => mapping.appendMapping(transaction.mapping);
    editor.on('transaction', follow);
    commands[action.name].run(editor, action);
    editor.off('transaction', follow);
    const after = this.view(user);
    trace(`${user} ${action.name}${this.slow.has(user) ? ', slow' : ''}: ${sketch(after.doc)}`);
    this.checker.did(user, action, before, after, mapping);
    if (!after.doc.eq(before.doc)) totals.commands++;
    await this.arrive([user], () => {});
    return this.view(user);
  }

  async travel(user, direction) {
    await this.setSlow(user, false);
    const before = this.view(user);
    this.system.users[user].travel(direction);
    await turn();
    const after = this.view(user);
    trace(`${user} ${direction}: ${sketch(after.doc)}`);
    this.checker.travelled(user, direction, before, after);
    if (!after.doc.eq(before.doc)) totals.commands++;
  }

  async twins(action) {
    await this.shareAll();
    const start = this.view(action.user).doc;
    const alone = await this.command(action.user, action);
    const other = await this.command(action.twin, action);
    await this.share(this.everyone);
    const typed = alone.doc.textContent.length > start.textContent.length; // Enter in a code block types a newline
    if (typed || alone.doc.eq(start) || !same(alone.doc, other.doc)) return;
    totals.twins++;
    this.checker.twins(action.name, alone, this.view(action.user));
  }

  async act(action) {
    const {user, name} = action;
    clock.now += 5000;
    if (action.toggles) this.offline[this.offline.has(user) ? 'delete' : 'add'](user);
    if (action.twin !== undefined) return this.twins(action);
    if (commands[name].run) {
      await this.setSlow(user, action.slow);
      await this.command(user, action);
    } else {
      await this.travel(user, name);
    }
    if (action.delivers) await this.share(this.everyone.filter(other => !this.offline.has(other)));
  }

  /** Returns the first violation of each property. */
  async run(actions) {
    const {system} = this;
    this.everyone.forEach(() => system.open());
    await turn();
    this.checker = new Checker(this.everyone.length, this.view(0));
    try {
      for (const action of actions) await this.act(action);
      await this.shareAll();
      system.open(true);
      await turn();
      this.checker.finish(system.users.map((_, user) => this.view(user)));
    } catch (error) {
      system.errors.push(error);
    }
    for (const error of system.errors) this.checker.violate('no-errors', error.stack);
    for (const {editor} of system.users) editor.destroy();
    return this.checker.violations;
  }
}

const [name, first, count] = [process.argv[2], ...process.argv.slice(3).map(Number)];
const System = {lgos: Lgos, yjs: Yjs}[name];
const failing = Object.fromEntries([...properties, 'any'].map(property => [property, 0]));
for (let seed = first; seed < first + count; seed++) {
  const {users, content, actions} = generate(seed);
  const violations = await new Play(new System(content), users).run(actions);
  for (const [property, what] of violations) {
    failing[property]++;
    if (name === 'lgos' || failing[property] === 1) console.error(`seed ${seed}: ${property}: ${what}`);
  }
  if (violations.size > 0) failing.any++;
}
console.error(`${name}: ${count} histories, ${totals.commands} effective commands, ${totals.twins} by two users at once`);
if (name === 'lgos') console.error('requests:', JSON.stringify(counts));
for (const [property, histories] of Object.entries(failing)) console.error(`${property.padEnd(24)}${histories}`);
// The violations of Yjs are what shows that the checker finds any.
process.exit((failing.any > 0) === (name === 'yjs') ? 0 : 1);
