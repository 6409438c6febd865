// Checks a history from what its users did and were shown. It knows nothing of the system under test.
// docs/lgos/apps/editor-histories.md has the results. To play one history, give the Go test -first-history N -histories 1.
// PAGE_TRACE=1 prints it.
//
// All text consists of tokens, characters that occur once. The properties are:
//
//   - "untouched-blocks": an unedited block keeps its text.
//   - "text-once": no view has a token twice.
//   - "text-kept": a token stays unless it was removed, or a user who had not seen it deleted its block, row, column or
//     table.
//   - "text-in-its-block": tokens join and part only where users joined and split blocks.
//   - "deleted-stays-deleted": a token returns only after its remover's undo or redo.
//   - "same-change-once": two users' equal changes of structure act as one.
//   - "rectangular-tables": rows are always equally long.
//   - "cells-in-line": tokens keep their row and column.
//   - "undo-own-only": undo and redo remove only what their user typed or had deleted.
//   - "caret": a caret stays in a neighbouring token's block.
//   - "convergence": all editors end equal.
//   - "no-errors": nothing throws or is refused.
//
// A seed gives 11 blocks and 40 actions: typing, deletion, changes of structure, undo and redo. Both systems get the same
// actions, which fall on different places once their documents differ. That makes about 37,500 effective commands and 1,800
// changes by two users at once, and takes 12 CPU-minutes for LGOS and 4 for Yjs (2 cores of an AMD EPYC, Node.js 20).
//
//   - TipTap 3.35.3 runs under jsdom. One change of structure in eight is made by two users at once.
//   - Before one action in six, its user disconnects or reconnects. After two in three, those online exchange all edits.
//   - Three nodes of release 5 exchange operations by import_space, and reply slowly to one action in five.
//   - Yjs 13.6.33 and "y-prosemirror" 1.3.7 use their defaults, with one undo step per action.
//
// These are the limits:
//
//   - The checker takes an empty block for any block, at that table depth, whose tokens its user did not see.
//   - A history ends at its first exception. "same-change-once" leaves out commands that change nothing or only type.
//   - There are no marks, pastes, spanning cells, branches or suggestions. intent covers the last two.
import {commands} from './generator.mjs';
import {same, sketch} from './view.mjs';

export const properties = [
  'untouched-blocks', 'text-once', 'text-kept', 'text-in-its-block', 'deleted-stays-deleted', 'same-change-once',
  'rectangular-tables', 'cells-in-line', 'undo-own-only', 'caret', 'convergence', 'no-errors',
];

/** Blocks that splits and joins have connected. */
class Family {
  /** The most blocks over which its tokens may be spread. */
  blocks = 1;
  /** Whether a user has typed or deleted in it, split it or joined it. */
  touched = false;
  /** The views in which one of its blocks was empty, so that no token told which block it was. */
  blanks = [];

  get root() {
    return this.parent?.root ?? this;
  }

  join(other) {
    const [mine, theirs] = [this.root, other.root];
    mine.touched = true;
    if (mine === theirs) return;
    theirs.parent = mine;
    mine.blocks += theirs.blocks;
    mine.blanks.push(...theirs.blanks);
  }
}

const sameLine = (a, b, line) => a.cells.some(x => b.cells.some(y => x.table === y.table && x[line] === y[line]));

export class Checker {
  /** The first violation of each property. */
  violations = new Map();
  /** By token: {family, author, view, knew, removers}. `removers` has the time at which each user last removed it. */
  #tokens = new Map();
  /** The blocks with text that anybody was shown, by their text. */
  #shown = new Map();
  #deletions = [];
  #time = 0;
  /** By user: the times of the actions that he certainly knows of, and the time of his last undo or redo. */
  #known;
  #travelled;

  constructor(users, view) {
    this.first = view;
    this.#known = Array.from({length: users}, () => new Set());
    this.#travelled = Array(users).fill(-1);
    for (const block of view.blocks) this.#add(block.tokens, new Family(), {view, knew: new Set()});
  }

  violate(property, what) {
    if (!this.violations.has(property)) this.violations.set(property, what);
  }

  #add(tokens, family, facts) {
    for (const token of tokens) this.#tokens.set(token, {family, removers: new Map(), doubted: false, ...facts});
  }

  #familyOf(token) {
    return this.#tokens.get(token).family.root;
  }

  #familyOfBlock(block, view) {
    if (block.tokens.length > 0) return this.#familyOf(block.tokens[0]);
    return Object.assign(new Family(), {blanks: [{view, block}]});
  }

  /** Returns the families of which a block, without the tokens that a view lacks, could be an empty block of that view. */
  #couldBe({view, block}) {
    const fits = other => other.cells.length === block.cells.length && other.tokens.every(token => !view.homes.has(token));
    return new Set([...this.#shown.values()].filter(fits).map(other => this.#familyOf(other.tokens[0])));
  }

  /** Some users now have each other's edits. */
  shared(users) {
    const all = new Set(users.flatMap(user => [...this.#known[user]]));
    for (const user of users) this.#known[user] = new Set(all);
  }

  /** Checks what must hold of every view. `before` is the user's last, if he has done nothing since. */
  shown(view, before) {
    const tokens = view.blocks.flatMap(block => block.tokens);
    const repeated = tokens.find((token, i) => tokens.indexOf(token) !== i);
    if (repeated) this.violate('text-once', `${repeated} is twice in ${sketch(view.doc)}`);
    for (const block of view.blocks) if (block.tokens.length > 0) this.#shown.set(block.tokens.join(''), block);
    view.doc.descendants(node => {
      const ragged = node.type.name === 'table' && node.children.some(row => row.childCount !== node.firstChild.childCount);
      if (ragged) this.violate('rectangular-tables', sketch(view.doc));
    });
    const homes = before?.besideCaret.map(token => view.homes.get(token)) ?? [];
    if (homes.length > 0 && homes.every(Boolean) && !homes.includes(view.blocks[view.first])) {
      this.violate('caret', `it has left ${before.besideCaret} in ${sketch(view.doc)}`);
    }
  }

  /** Records a command. `mapping` leads from the positions before it to those after it. */
  did(user, {name, text}, before, after, mapping) {
    const time = this.#time++;
    const knew = new Set(this.#known[user]);
    this.#known[user].add(time);
    if (before.doc.eq(after.doc)) return;
    const {splits, joins, moves, removes} = commands[name];
    const [first, last] = [before.blocks[before.first], before.blocks[before.last]];
    const family = block => this.#familyOfBlock(block, before);
    const survives = block => block.tokens.some(token => after.homes.has(token));
    const fewer = after.blocks.length < before.blocks.length;

    if (text) {
      const own = family(first);
      own.touched = true;
      this.#add([...text], own, {author: user, view: after, knew});
    }
    if (splits) Object.assign(family(first), {touched: true}).blocks++;
    const neighbour = joins && fewer ? before.blocks[before.first + joins] : undefined;
    if (neighbour) family(first).join(family(neighbour));
    const spans = name === 'deleteText' && first !== last;
    if (spans && (survives(last) || last.tokens.length === 0)) family(first).join(family(last));

    for (const block of moves ? [] : before.blocks) {
      const spanned = spans && (block === first || block === last);
      const gone = mapping.mapResult(block.start).deletedAcross || spanned || (neighbour && (block === first || block === neighbour));
      const tableGone = block.cell && mapping.mapResult(block.cell.table + 1).deletedAcross;
      if (gone && !survives(block)) this.#deletions.push({user, time, view: before, block, line: tableGone ? 'table' : removes});
    }
    for (const token of before.homes.keys()) if (!after.homes.has(token)) this.#removed(token, user, time);
    this.shown(after);
  }

  #removed(token, user, time) {
    this.#tokens.get(token).removers.set(user, time);
    this.#familyOf(token).touched = true;
  }

  /** Records an undo or a redo. */
  travelled(user, direction, before, after) {
    const time = this.#time++;
    this.#known[user].add(time);
    this.#travelled[user] = time;
    for (const [token, facts] of this.#tokens) {
      const [was, is] = [before, after].map(view => view.homes.has(token));
      const hisOwn = facts.author === user || facts.removers.has(user) || facts.restorers?.has(user);
      if (!was && !is && hisOwn) facts.doubted = true; // he could not see whether this removed it once more
      if (!was && is && facts.removers.delete(user)) facts.restorers = new Set([...facts.restorers ?? [], user]);
      if (!was || is) continue;
      const deletesAgain = direction === 'redo' && (hisOwn || this.#deletions.some(d => d.user === user && this.#covers(d, token)));
      if (facts.author === user || deletesAgain) this.#removed(token, user, time);
      else this.violate('undo-own-only', `the ${direction} of user ${user} removed ${token}: ${sketch(before.doc)} became ${sketch(after.doc)}`);
    }
    this.shown(after);
  }

  /** Two users have made the same change of the same document, and each was shown `alone` before he got the other's. */
  twins(name, alone, together) {
    if (!same(alone.doc, together.doc)) this.violate('same-change-once', `${name}: want ${sketch(alone.doc)}, got ${sketch(together.doc)}`);
  }

  /** Reports whether a token that a deleting user did not see may be in the block, row, column or table that he deleted. */
  #covers({view, block, line}, token) {
    if (view.homes.has(token)) return false;
    const family = this.#familyOf(token);
    if (block.tokens.length === 0) return this.#couldBe({view, block}).has(family);
    const deleted = this.#familyOf(block.tokens[0]);
    if (deleted === family || family.blanks.some(blank => this.#couldBe(blank).has(deleted))) return true;
    const inLine = blank => blank.view.blocks.some(other => sameLine(other, blank.block, line) && other.tokens.some(t => this.#familyOf(t) === deleted));
    return line !== undefined && family.blanks.some(inLine);
  }

  /** Checks the views of all users and of a new reader, once everything has arrived. */
  finish(views) {
    const [final] = views;
    const other = views.find(view => !same(view.doc, final.doc));
    if (other) this.violate('convergence', `${sketch(final.doc)} and ${sketch(other.doc)}`);
    for (const {tokens} of this.first.blocks) {
      const text = final.homes.get(tokens[0])?.tokens.join('');
      if (!this.#familyOf(tokens[0]).touched && text !== tokens.join('')) this.violate('untouched-blocks', `${tokens.join('')} became ${text}`);
    }
    for (const token of this.#tokens.keys()) this.#checkPresence(token, final);
    this.#checkBlocks(final);
    for (const token of final.homes.keys()) this.#checkLines(token, final);
  }

  #checkPresence(token, final) {
    const {removers, doubted, knew} = this.#tokens.get(token);
    if (final.homes.has(token)) {
      const stands = [...removers].some(([user, time]) => this.#travelled[user] <= time);
      if (stands) this.violate('deleted-stays-deleted', `${token} is back in ${sketch(final.doc)}`);
      return;
    }
    const excuses = deletion => (!knew.has(deletion.time) || this.#travelled[deletion.user] > deletion.time) && this.#covers(deletion, token);
    if (removers.size === 0 && !doubted && !this.#deletions.some(excuses)) this.violate('text-kept', `${token} is not in ${sketch(final.doc)}`);
  }

  #checkBlocks(final) {
    const families = new Set([...this.#tokens.keys()].map(token => this.#familyOf(token)));
    const candidates = new Map([...families].map(family => [family, new Set(family.blanks.flatMap(blank => [...this.#couldBe(blank)]))]));
    const spread = new Map();
    for (const {tokens} of final.blocks) {
      const present = new Set(tokens.map(token => this.#familyOf(token)));
      for (const family of present) spread.set(family, (spread.get(family) ?? 0) + 1);
      // Two families may meet where an empty block of one was a block of the other, also by way of a third that was joined.
      const reached = new Set([...present].slice(0, 1));
      for (const a of reached) {
        for (const b of families) {
          if ((present.has(b) || b.blocks > 1) && (candidates.get(a).has(b) || candidates.get(b).has(a))) reached.add(b);
        }
      }
      if ([...present].some(family => !reached.has(family))) this.violate('text-in-its-block', `nobody joined the parts of ${tokens.join('')}`);
    }
    for (const [family, blocks] of spread) {
      const tokens = [...final.homes.keys()].filter(token => this.#familyOf(token) === family).join('');
      const splitUnseen = [...families].filter(other => other !== family && (candidates.get(other).has(family) || candidates.get(family).has(other)));
      const most = splitUnseen.reduce((sum, other) => sum + other.blocks - 1, family.blocks);
      if (blocks > most) this.violate('text-in-its-block', `nobody split ${tokens} in ${sketch(final.doc)}`);
    }
  }

  /** A token in a table shares its row and its column with the tokens with which it did when it was typed, and no others. */
  #checkLines(token, final) {
    const {view} = this.#tokens.get(token);
    const [then, now] = [view, final].map(({homes}) => homes.get(token)?.cell);
    for (const [other, {cell}] of then ? view.homes : []) {
      if (cell?.table !== then.table || !final.homes.has(other)) continue;
      const otherNow = final.homes.get(other).cell;
      for (const line of ['row', 'column']) {
        const agrees = now && otherNow?.table === now.table && (cell[line] === then[line]) === (otherNow[line] === now[line]);
        if (!agrees) this.violate('cells-in-line', `the ${line}s of ${token} and ${other} have changed in ${sketch(final.doc)}`);
      }
    }
  }
}
