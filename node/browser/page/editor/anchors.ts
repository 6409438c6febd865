// Names places in the text by the keys of its characters, so that they stay put while anybody edits.
import type { ResolvedPos } from "@tiptap/pm/model";
import type { EditorState } from "@tiptap/pm/state";
import { leafIndex, leavesAt } from "./leaves.ts";
import type { Char, Leaf } from "./model.ts";
import { leavesOf } from "./track.ts";

/** The place before a character, or without one the end of the block. Typing at that place does not change it. */
export interface Anchor {
  block: string;
  char?: number;
}

/** The text from an anchor through the character `last`. Without that it is empty. */
export interface Passage extends Anchor {
  last?: number;
}

/** A leaf's index, and a number of its characters. */
export interface Place {
  index: number;
  at: number;
}

function placeAt(leaves: Leaf[], $pos: ResolvedPos): Place | undefined {
  if (!$pos.parent.isTextblock) return undefined;
  const index = leafIndex($pos);
  let at = 0;
  for (let offset = 0; offset < $pos.parentOffset; at++) offset += leaves[index].chars[at].text.length;
  return { index, at };
}

export function anchorAt(state: EditorState, $pos: ResolvedPos): Anchor | undefined {
  const leaves = leavesOf(state);
  const place = placeAt(leaves, $pos);
  return place && { block: leaves[place.index].key, char: leaves[place.index].chars.at(place.at)?.key };
}

/** Returns the part of the selection in its first block, and that text. */
export function selectedPassage(state: EditorState): { passage: Passage; text: string } | undefined {
  const leaves = leavesOf(state);
  const { $from, $to } = state.selection;
  const from = $from.depth === 0 && !state.selection.empty && $from.pos === 0 ? { index: 0, at: 0 } : placeAt(leaves, $from);
  if (!from) return undefined;
  const to = placeAt(leaves, $to);
  const { key, chars } = leaves[from.index];
  const selected = chars.slice(from.at, to?.index === from.index ? to.at : undefined);
  return { passage: { block: key, char: chars.at(from.at)?.key, last: selected.at(-1)?.key }, text: textOf(selected) };
}

export const textOf = (chars: Char[]): string => chars.map((char) => char.text).join("");

/** Finds an anchor in its block, or in up to `reach` leaves after that, to which a split may have taken its character. */
export function find(leaves: Leaf[], { block, char }: Anchor, reach = Infinity): Place | undefined {
  const first = leaves.findIndex((leaf) => leaf.key === block);
  if (first < 0) return undefined;
  if (char === undefined) return { index: first, at: leaves[first].chars.length };
  for (let index = first; index < leaves.length && index <= first + reach; index++) {
    const at = leaves[index].chars.findIndex(({ key }) => key === char);
    if (at >= 0) return { index, at };
  }
  return undefined;
}

export function findPassage(leaves: Leaf[], passage: Passage, reach = Infinity): { from: Place; to: Place } | undefined {
  const from = find(leaves, passage, reach);
  if (!from || passage.last === undefined) return from && { from, to: from };
  const last = find(leaves, { block: leaves[from.index].key, char: passage.last }, reach);
  return last && { from, to: { index: last.index, at: last.at + 1 } };
}

export function positionOf(state: EditorState, { index, at }: Place): number {
  const [{ pos, node }] = leavesAt(state.doc, [index]);
  return node.isTextblock ? pos + 1 + textOf(leavesOf(state)[index].chars.slice(0, at)).length : pos;
}
