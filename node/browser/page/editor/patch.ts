// Changes an editor's document to other leaves in small steps, and keeps the selection with its characters.
import { Fragment, type Node, Slice } from "@tiptap/pm/model";
import { type EditorState, TextSelection, type Transaction } from "@tiptap/pm/state";
import { ReplaceStep } from "@tiptap/pm/transform";
import { type Char, inlineJSON, type Key, type Leaf, sameChar, sameChars, sameMarkup, toJSON, toTrees, type Tree } from "./model.ts";
import { leafNodes, leavesOf, withLeaves } from "./track.ts";

/** `old` has the editor's leaves, with the keys that they have in `leaves`. */
export function patch(state: EditorState, leaves: Leaf[], old = leavesOf(state)): Transaction {
  const { tr, selection, storedMarks } = state;
  patchBlocks(tr, state.doc, 0, toTrees(old), toTrees(leaves));
  if (tr.docChanged && selection instanceof TextSelection) {
    const before = spans(state.doc, old);
    const after = new Map(spans(tr.doc, leaves).map((span) => [span.key, span]));
    const follow = (pos: number) => {
      const startsRange = pos < selection.to;
      return tr.doc.resolve(relocate(pos, before, after, startsRange) ?? tr.mapping.map(pos, -1));
    };
    tr.setSelection(TextSelection.between(follow(selection.anchor), follow(selection.head)));
    if (storedMarks) tr.setStoredMarks(storedMarks);
  }
  return withLeaves(tr, leaves);
}

/** Where a character, or the opening of a leaf, lies in a document. */
interface Span {
  key: Key;
  /** The position of its leaf. */
  leaf: number;
  from: number;
  to: number;
}

function spans(doc: Node, leaves: Leaf[]): Span[] {
  return leafNodes(doc).flatMap(({ pos }, i) => {
    let to = pos + 1;
    const opening = { key: leaves[i].key, leaf: pos, from: pos, to };
    return [opening, ...leaves[i].chars.map(({ key, text }) => ({ key, leaf: pos, from: to, to: (to += text.length) }))];
  });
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
      else patchChars(tr, at[i] + 1, withRawNewlines(parent.child(i), old[i].chars), tree);
    },
  );
}

/** Joining a code block to a paragraph leaves newlines in its text, where the node has hard breaks. They are made to differ. */
function withRawNewlines(node: Node, chars: Char[]): Char[] {
  if (node.type.spec.code || !node.children.some((inline) => inline.text?.includes("\n"))) return chars;
  return chars.map((char) => (char.text === "\n" ? { ...char, text: "\r" } : char));
}

function patchChars(tr: Transaction, start: number, old: Char[], { block, chars }: Tree): void {
  if (sameChars(old, chars)) return;
  const at = offsets(start, old.map((char) => char.text.length));
  align(old, chars, (char) => char.key, sameChar, (from, to, added) => replaceWith(tr, at[from], at[to], inlineJSON(block, added)));
}
