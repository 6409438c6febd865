// Changes an editor's document to other leaves in small steps, and keeps the selection with its characters.
import { Fragment, type Node, Slice } from "@tiptap/pm/model";
import { type EditorState, type Selection, TextSelection, type Transaction } from "@tiptap/pm/state";
import { ReplaceStep } from "@tiptap/pm/transform";
import { leafIndex, leavesAt } from "./leaves.ts";
import {
  type Block, type Char, editedLeaves, inlineJSON, type Key, type Leaf, sameChar, sameChars, sameMarkup, toJSON, toTrees, type Tree,
} from "./model.ts";
import { leavesOf, withLeaves } from "./track.ts";

/** `old` has the editor's leaves, with the keys that they have in `leaves`. */
export function patch(state: EditorState, leaves: Leaf[], old = leavesOf(state)): Transaction {
  const { tr, selection, storedMarks } = state;
  const edited = editedLeaves(old, leaves);
  if (edited) patchTexts(tr, old, leaves);
  else patchBlocks(tr, state.doc, 0, toTrees(old), toTrees(leaves));
  if (tr.docChanged && selection instanceof TextSelection) {
    tr.setSelection(followed(selection, tr, old, leaves, edited));
    if (storedMarks) tr.setStoredMarks(storedMarks);
  }
  return withLeaves(tr, leaves);
}

/** Returns the selection with the same characters after a transaction from `old` to `leaves`. `edited` is from editedLeaves. */
function followed(selection: TextSelection, tr: Transaction, old: Leaf[], leaves: Leaf[], edited?: number[]): Selection {
  const selected = [selection.$anchor, selection.$head].map(leafIndex);
  const relevant = edited && [...new Set([...edited, ...selected])].filter((i) => i < old.length).sort((a, b) => a - b);
  const texts = new Set(edited ? [] : leaves.map((leaf) => leaf.chars));
  const intact = new Set(old.filter((leaf, i) => texts.has(leaf.chars) && !selected.includes(i)).map((leaf) => leaf.chars));
  const before = spans(tr.before, old, relevant ?? [...old.keys()], intact);
  const after = new Map(spans(tr.doc, leaves, relevant ?? [...leaves.keys()], intact).map((span) => [span.key, span]));
  const follow = (pos: number) => {
    const startsRange = pos < selection.to;
    return tr.doc.resolve(relocate(pos, before, after, startsRange) ?? tr.mapping.map(pos, -1));
  };
  return TextSelection.between(follow(selection.anchor), follow(selection.head));
}

/** Where a character, or the opening of a leaf, lies in a document. */
interface Span {
  key: Key;
  /** The position of its leaf. */
  leaf: number;
  from: number;
  to: number;
}

/** Returns the spans of the leaves with some indexes. An intact text is one span, since a caret can only move to its end. */
function spans(doc: Node, leaves: Leaf[], indexes: number[], intact: Set<Char[]>): Span[] {
  const all: Span[] = [];
  leavesAt(doc, indexes).forEach(({ node, pos }, i) => {
    const { key, chars } = leaves[indexes[i]];
    let to = pos + 1;
    all.push({ key, leaf: pos, from: pos, to });
    if (!intact.has(chars)) chars.forEach(({ key, text }) => all.push({ key, leaf: pos, from: to, to: (to += text.length) }));
    else if (chars.length > 0) all.push({ key: chars[0].key, leaf: pos, from: to, to: to + node.content.size });
  });
  return all;
}

/** A caret stays behind its left neighbour, so that what others type at the same place does not split the user's word. */
function relocate(pos: number, before: Span[], after: Map<Key, Span>, preferRight: boolean): number | undefined {
  const left = before.findLastIndex((span) => span.to <= pos);
  const isChar = (index: number) => typeof before[index]?.key === "number";
  const byLeft = (index: number) => after.get(before[index]?.key)?.to;
  const byRight = (index: number) => (isChar(index) ? after.get(before[index].key)?.from : undefined);
  // At the start of a leaf it goes with the text, if that is split off.
  const splitOff = !isChar(left) && after.get(before[left]?.key)?.leaf !== after.get(before[left + 1]?.key)?.leaf;
  let found = preferRight || splitOff ? (byRight(left + 1) ?? byLeft(left)) : (byLeft(left) ?? byRight(left + 1));
  // If both neighbours are gone, the nearest that is left of the same leaf will do, and then any on the left.
  for (let i = left; found === undefined && isChar(i); i--) found = byLeft(i - 1);
  for (let i = left + 1; found === undefined && isChar(i); i++) found = byRight(i);
  for (let i = left; found === undefined && i >= 0; i--) found = byLeft(i);
  return found;
}

/** Calls `replace` for each run that differs and `keep` for each pair that matches, from right to left. */
function align<T>(
  old: T[],
  now: T[],
  keyOf: (item: T) => Key,
  same: (a: T, b: T) => boolean,
  replace: (from: number, to: number, items: T[]) => void,
  keep?: (index: number, item: T) => void,
): void {
  const indexes = new Map(old.map((item, i) => [keyOf(item), i]));
  let oldEnd = old.length;
  let nowEnd = now.length;
  for (let j = now.length - 1; j >= -1; j--) {
    const i = j < 0 ? -1 : indexes.get(keyOf(now[j]));
    if (i === undefined || i >= oldEnd || (j >= 0 && !same(old[i], now[j]))) continue;
    if (i + 1 < oldEnd || j + 1 < nowEnd) replace(i + 1, oldEnd, now.slice(j + 1, nowEnd));
    if (j >= 0) keep?.(i, now[j]);
    [oldEnd, nowEnd] = [i, j];
  }
}

function offsets(start: number, sizes: number[]): number[] {
  return [start, ...sizes.map((size) => (start += size))];
}

function replaceWith(tr: Transaction, from: number, to: number, json: unknown[]): void {
  const nodes = json.map((node) => tr.doc.type.schema.nodeFromJSON(node));
  tr.step(new ReplaceStep(from, to, new Slice(Fragment.fromArray(nodes), 0, 0)));
}

/** Patches a document in which only characters differ. */
function patchTexts(tr: Transaction, old: Leaf[], now: Leaf[]): void {
  const replaced: number[] = [];
  now.forEach((leaf, i) => leaf !== old[i] && replaced.push(i));
  replaced.reverse();
  leavesAt(tr.before, replaced).forEach(({ node, pos }, n) => {
    const leaf = now[replaced[n]];
    patchChars(tr, pos + 1, withRawNewlines(node, old[replaced[n]].chars), leaf, leaf.chars);
  });
}

function patchBlocks(tr: Transaction, parent: Node, start: number, old: Tree[], now: Tree[]): void {
  const at = offsets(start, parent.children.map((child) => child.nodeSize));
  align(
    old,
    now,
    (tree) => tree.block.key,
    (a, b) => sameMarkup(a.block, b.block) && a.children.length > 0 === b.children.length > 0,
    (from, to, trees) => replaceWith(tr, at[from], at[to], trees.map(toJSON)),
    (i, tree) => {
      if (tree.children.length > 0) patchBlocks(tr, parent.child(i), at[i] + 1, old[i].children, tree.children);
      else patchChars(tr, at[i] + 1, withRawNewlines(parent.child(i), old[i].chars), tree.block, tree.chars);
    },
  );
}

/** Joining a code block to a paragraph leaves newlines in its text, where the node has hard breaks. They are made to differ. */
function withRawNewlines(node: Node, chars: Char[]): Char[] {
  if (node.type.spec.code || !node.children.some((inline) => inline.text?.includes("\n"))) return chars;
  return chars.map((char) => (char.text === "\n" ? { ...char, text: "\r" } : char));
}

function patchChars(tr: Transaction, start: number, old: Char[], block: Block, chars: Char[]): void {
  if (sameChars(old, chars)) return;
  const at = offsets(start, old.map((char) => char.text.length));
  align(old, chars, (char) => char.key, sameChar, (from, to, added) => replaceWith(tr, at[from], at[to], inlineJSON(block, added)));
}
