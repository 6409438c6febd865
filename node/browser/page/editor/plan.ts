// Finds the next request that brings the node's document closer to the editor's: first the order and the set of the leaves,
// then their text, then their containers. Blocks are added before others are removed, so that an interruption loses no text.
import type { JSONContent } from "@tiptap/core";
import { utf8Length } from "../bytes.ts";
import { columnsOf, gridsOf, matchColumns, reseatCells } from "./grid.ts";
import { editMarks } from "./marks.ts";
import { pathAfter } from "./merge.ts";
import {
  type Block, cellOf, editedLeaves, holdsText, isCell, isTablePart, type Key, keysOf, type Leaf, movedLeaves, newBlockKey, sameChars,
  sameMarkup, sharedDepth, toJSON, toTrees, type Tree,
} from "./model.ts";
import { type Request, type Rewrite, rewrite } from "./request.ts";
import { restructure, retype } from "./restructure.ts";
import { isStray, unmarkedKey } from "./stored.ts";

// The node's limits for one request.
const maxBytes = 16 << 10;
const maxWeight = 220;
const maxTyped = maxBytes / 4;
/** With these, a deletion fits in one operation. A run is characters that one operation has inserted together. */
const maxDeletedLeaves = 100;
const maxDeletedRuns = 800;

/** `suspects` has the keys of leaves of which the node has refused one. They are sent one by one, and their text separately. */
export function plan(base: Leaf[], local: Leaf[], suspects: ReadonlySet<Key> = new Set()): Request | Rewrite | undefined {
  const edited = editedLeaves(base, local);
  if (edited) return editLeaves(base, local, edited, suspects);

  const reseated = reseatCells(base, local);
  if (reseated.size > 0) return { rewrite: reseated };
  const displaced = displacedKeys(base, local);
  if (displaced.length > 0) return rewrite(displaced);

  const moved = movedLeaves(base, local);
  if (moved.size > 0) return moveBlock(base, local, moved);

  const stored = new Set(base.map((leaf) => leaf.key));
  const added = local.findIndex((leaf) => !stored.has(leaf.key));
  if (added >= 0) return addBlocks(base, local, added, suspects);

  const kept = new Set(local.map((leaf) => leaf.key));
  const removed = base.findIndex((leaf) => !kept.has(leaf.key));
  if (removed >= 0) return removeBlock(base, local, removed, suspects);

  return editLeaves(base, local, local.keys(), suspects) ?? restructure(base, local);
}

/** Edits the first leaf, of those with some indexes, that differs in its text or its markup. */
function editLeaves(base: Leaf[], local: Leaf[], indexes: Iterable<number>, suspects: ReadonlySet<Key>): Request | Rewrite | undefined {
  for (const i of indexes) {
    const old = base[i];
    const leaf = local[i];
    if (sameChars(old.chars, leaf.chars) && sameMarkup(old, leaf)) continue;
    const step = editText(old, leaf) ?? (sameMarkup(old, leaf) ? editMarks(base, local, i, suspects) : { ...retype(old, leaf), creates: realized(old) });
    if (step) return step;
  }
  return undefined;
}

const charKeys = (leaves: Leaf[]): number[] => leaves.flatMap((leaf) => leaf.chars.map((char) => char.key));

const textsOf = (leaves: Leaf[]) => new Map(leaves.map(({ key, chars }) => [key, chars]));

/** Returns the keys of the blocks that the editor has in another table, row or cell than the node, and of their characters. */
function displacedKeys(base: Leaf[], local: Leaf[]): Key[] {
  const homesOf = (leaves: Leaf[]) => {
    const homes = new Map<string, string>();
    for (const leaf of leaves) {
      let home = "";
      for (const block of [...leaf.path, leaf]) {
        homes.set(block.key, home);
        if (isTablePart(block)) home += block.key;
      }
    }
    return homes;
  };
  const stored = homesOf(base);
  const displaced = new Set([...homesOf(local)].filter(([key, home]) => home !== (stored.get(key) ?? home)).map(([key]) => key));
  return [...displaced, ...charKeys(local.filter((leaf) => displaced.has(leaf.key)))];
}

/** Returns the leaf if editing it creates it. */
const realized = (leaf: Leaf): Leaf[] => (leaf.placeholder ? [leaf] : []);

/** A stored block, and the side of it on which another goes. */
interface Anchor {
  block: Block;
  before: boolean;
}

/** The places between the stored leaves with these indexes. */
interface Gaps {
  left: number;
  right: number;
}

/** Returns a place among the children of a stored container, or of the document. */
function anchorIn(base: Leaf[], { left, right }: Gaps, parent: string | undefined): Anchor | undefined {
  const child = (leaf?: Leaf) => {
    const depth = leaf ? leaf.path.findIndex((block) => block.key === parent) + 1 : 0;
    return parent === undefined || depth > 0 ? (leaf?.path[depth] ?? leaf) : undefined;
  };
  for (let gap = left + 1; gap <= right; gap++) {
    const before = child(base[gap - 1]);
    const after = child(base[gap]);
    const block = before ?? after;
    if (block && before?.key !== after?.key && !isStray(base[gap]) && after?.key !== unmarkedKey) return { block, before: !before };
  }
  return undefined;
}

/** Returns any place for a paragraph in a cell, or outside tables. Later requests put it into the right containers. */
function anchorNear(base: Leaf[], gaps: Gaps, cell: string | undefined): Anchor | undefined {
  for (const leaf of base.slice(Math.max(gaps.left, 0), gaps.right + 1)) {
    const inside = leaf.path.findIndex((block) => block.key === cell) + 1;
    if (cell !== undefined && inside === 0) continue;
    const table = leaf.path.findIndex((block, depth) => depth >= inside && block.type === "table");
    const anchor = anchorIn(base, gaps, leaf.path[(table < 0 ? leaf.path.length : table) - 1]?.key);
    if (anchor) return anchor;
  }
  return undefined;
}

/** Moves the largest block around the first moved leaf that moves as a whole. */
function moveBlock(base: Leaf[], local: Leaf[], moved: Set<string>): Request | Rewrite {
  const indexes = new Map(base.map((leaf, i) => [leaf.key, i]));
  const stays = (leaf: Leaf) => indexes.has(leaf.key) && !moved.has(leaf.key);
  const index = local.findIndex((leaf) => moved.has(leaf.key));
  const leaf = local[index];
  const gaps = {
    left: indexes.get(local.slice(0, index).findLast(stays)?.key ?? "") ?? -1,
    right: indexes.get(local.slice(index).find(stays)?.key ?? "") ?? base.length,
  };
  const whole = keysOf(base.filter(({ key }) => moved.has(key)));
  for (const key of keysOf(base.filter(({ key }) => !moved.has(key)))) whole.delete(key);
  for (const [depth, block] of [...leaf.path, leaf].entries()) {
    if (!whole.has(block.key)) continue;
    if (isCell(block)) break;
    const fitsAnywhere = block.type !== "listItem" && block.type !== "tableRow";
    const cell = leaf.path.slice(0, depth).findLast(isCell)?.key;
    const anchor = anchorIn(base, gaps, leaf.path[depth - 1]?.key) ?? (fitsAnywhere ? anchorNear(base, gaps, cell) : undefined);
    if (!anchor) continue;
    return { blocks: { block: block.key, to: anchor.block.key }, fields: { op: "move", before: anchor.before }, action: "move this block" };
  }
  return rewrite([leaf.key, ...charKeys([leaf])]);
}

/** Adds the editor's leaf at `index`, which is the first that the node lacks. */
function addBlocks(base: Leaf[], local: Leaf[], index: number, suspects: ReadonlySet<Key>): Request | Rewrite {
  const places = new Map<Key | undefined, { leaf: number; after: number }>();
  const texts = textsOf(local);
  base.forEach(({ key, chars }, leaf) => {
    places.set(key, { leaf, after: 0 });
    const isNear = texts.get(key) !== chars || key === local[index - 1]?.key; // no other text can border on the new leaves
    if (isNear) chars.forEach((char, i) => places.set(char.key, { leaf, after: i + 1 }));
  });
  const isStored = (x: { key: Key }) => places.has(x.key);

  // The new leaves go between the nearest stored tokens on each side.
  const previous = index > 0 ? local[index - 1] : undefined;
  const left = places.get((previous?.chars.findLast(isStored) ?? previous)?.key);
  const following = local.find((leaf, i) => i > index && isStored(leaf));
  const run = local.slice(index, following && local.indexOf(following));
  const taken = charKeys(run).filter((key) => places.has(key));
  const right = places.get(taken.at(0) ?? following?.key);

  if (left && left.leaf === right?.leaf) {
    const old = base[left.leaf];
    const rest = run.find((leaf) => leaf.chars.some(isStored));
    if (isStray(old) || !rest || left.after >= right.after || cellOf(rest) !== cellOf(old)) return rewrite(taken);
    const creates = [{ ...rest, path: [], chars: [] }];
    return { blocks: { block: old.key }, fields: { op: "split", at: left.after }, action: "split this block", creates };
  }

  const containers = new Set(base.flatMap((leaf) => leaf.path.map((block) => block.key)));
  const depthOf = (leaf: Leaf) => leaf.path.findLastIndex((block) => containers.has(block.key)) + 1;
  const first = run[0];
  const parent = first.path[depthOf(first) - 1] as Block | undefined;
  const gaps = { left: left?.leaf ?? -1, right: right?.leaf ?? base.length };
  const exact = anchorIn(base, gaps, parent?.key);
  const anchor = exact ?? anchorNear(base, gaps, first.path.slice(0, depthOf(first)).findLast(isCell)?.key);
  if (!anchor || (!exact && parent && !isCell(parent) && isTablePart(parent))) {
    return rewrite(taken.length > 0 ? taken : [...keysOf(local.filter((leaf) => leaf.path.some(({ key }) => key === parent?.key)))]);
  }
  const blocks = { block: anchor.block.key };

  const table = first.path[depthOf(first) - 2]?.key;
  if (parent?.type === "tableRow" && gridsOf(base).has(table) && gridsOf(local).has(table)) {
    const key = holdsText(first) && cellOf(first) === first.path[depthOf(first)].key ? first.key : newBlockKey();
    const creates = [{ key, type: "paragraph", path: first.path.slice(0, depthOf(first) + 1), chars: [] }];
    return { blocks, fields: { op: "insert_column", before: anchor.before }, action: "add the column", creates };
  }

  const elsewhere = run.findIndex((leaf) => leaf.path[depthOf(leaf) - 1]?.key !== parent?.key);
  const siblings = elsewhere < 0 ? run : run.slice(0, elsewhere);
  const depth = depthOf(first) + (!exact && first.path[depthOf(first)]?.type === "listItem" ? 1 : 0);
  const batch = suspects.has(first.key) ? [{ ...first, chars: [] }] : batchOf(siblings, depth, isStored);
  const placeholder = base.filter((leaf) => leaf.placeholder && leaf.key === anchor.block.key);
  return {
    blocks,
    fields: { op: "insert", content: contentOf(toTrees(batch, depth)), before: anchor.before },
    action: "add this block as it is",
    creates: anchor.before ? [...batch, ...placeholder] : [...placeholder, ...batch],
    without: (leaves) => simplified(leaves, first.key),
  };
}

/** Returns the first leaves that fit in one request. One that takes over stored characters, or is too long, starts empty. */
function batchOf(leaves: Leaf[], depth: number, isStored: (x: { key: Key }) => boolean): Leaf[] {
  const batch: Leaf[] = [];
  for (const leaf of leaves) {
    const takesOver = leaf.chars.some(isStored);
    if (!takesOver && fits(toTrees([...batch, leaf], depth))) {
      batch.push(leaf);
      continue;
    }
    const row = leaf.path.findLast(({ type }) => type === "tableRow");
    const rowStart = batch.findIndex(({ path }) => path.some(({ key }) => key === row?.key));
    if (rowStart > 0) return batch.slice(0, rowStart); // a row that comes whole takes one request, and not one for each cell
    const empty = { ...leaf, chars: [] };
    if (batch.length === 0 || (takesOver && fits(toTrees([...batch, empty], depth)))) batch.push(empty);
    break;
  }
  return batch;
}

/** Turns a leaf into a paragraph beside the one before it. If it is one already, or has no text, it is dropped. */
function simplified(leaves: Leaf[], key: string): Leaf[] {
  return leaves.flatMap((leaf, i) => {
    if (leaf.key !== key) return [leaf];
    const path = pathAfter(leaves[i - 1]);
    const isSimple = leaf.type === "paragraph" && leaf.path.at(-1)?.key === path.at(-1)?.key;
    return isSimple || leaf.chars.length === 0 ? [] : [{ key, type: "paragraph", path, chars: leaf.chars }];
  });
}

/** Several blocks go in a doc, and several items in a list. Rows and cells go one at a time. */
function contentOf(trees: Tree[]): string {
  if (trees.length === 1) return JSON.stringify(toJSON(trees[0]));
  return JSON.stringify({ type: trees[0].block.type === "listItem" ? "bulletList" : "doc", content: trees.map(toJSON) });
}

function weight({ type, marks, content = [] }: JSONContent): number {
  const own = type === "text" || type === "hardBreak" ? 2 * (marks?.length ?? 0) : 4;
  return content.reduce((sum, child) => sum + weight(child), own);
}

function fits(trees: Tree[]): boolean {
  if (trees.length > 1 && (trees[0].block.type === "tableRow" || isCell(trees[0].block))) return false;
  return weight({ content: trees.map(toJSON) }) <= maxWeight && utf8Length(contentOf(trees)) <= maxBytes;
}

/** Removes the stored leaf at `index`, which is the first that the editor lacks. */
function removeBlock(base: Leaf[], local: Leaf[], index: number, suspects: ReadonlySet<Key>): Request | Rewrite {
  const texts = textsOf(base);
  // The characters of a leaf that is as it was cannot be those of a removed one.
  const inLocal = keysOf(local.map((leaf) => (texts.get(leaf.key) === leaf.chars && !isStray(leaf) ? { ...leaf, chars: [] } : leaf)));
  const keptOf = (leaves: Leaf[]) => [...leaves.map((leaf) => leaf.key), ...charKeys(leaves)].filter((key) => inLocal.has(key));
  const on = (block: Block, op: string, action: string): Request => ({ blocks: { block: block.key }, fields: { op }, action });
  const leaf = base[index];
  const previous = index > 0 ? base[index - 1] : undefined;
  const kept = keptOf(isStray(base[index + 1]) ? [base[index + 1]] : [leaf]);
  const isPlain = (x: Leaf) => holdsText(x) && !isStray(x);
  const joins = previous && isPlain(previous) && isPlain(leaf) && cellOf(previous) === cellOf(leaf);
  if (joins && (kept.length > 0 || local[index - 1].joined === leaf.key)) return on(leaf, "merge", "join these blocks");
  if (kept.length > 0) return rewrite(kept);
  if (isStray(leaf)) return { blocks: { block: leaf.key }, fields: { op: "type", at: 0, length: leaf.chars.length }, action: "delete this text" };

  const isGone = ({ key }: Block, depth: number) => !inLocal.has(key) && keptOf(base.filter((x) => x.path[depth]?.key === key)).length === 0;
  const depth = leaf.path.findIndex(isGone);
  const whole = depth < 0 ? leaf : leaf.path[depth];
  const table = isCell(whole) ? gridsOf(base).get(leaf.path[depth - 2].key) : undefined;
  const rest = table && gridsOf(local).get(table.block.key);
  const column = columnsOf(table).get(whole.key) ?? 0;
  if (table && rest && matchColumns(table, rest)[column] === undefined) return on(whole, "delete_column", "delete the column");
  const covers = isCell(whole) || suspects.has(whole.key) ? [] : goneSiblings(base, index, depth < 0 ? leaf.path.length : depth, inLocal);
  if (covers.length < 2) return on(whole, "delete", "delete this block");
  return { blocks: { block: whole.key, last: covers.at(-1) }, covers, fields: { op: "delete" }, action: "delete these blocks" };
}

/** Returns the keys of the siblings at a depth, from the leaf at `index` on, of which the editor has nothing and that fit in a request. */
function goneSiblings(base: Leaf[], index: number, depth: number, inLocal: Set<Key>): string[] {
  const siblingAt = (i: number) => (sharedDepth(base[i]?.path, base[index].path) >= depth ? (base[i]?.path[depth] ?? base[i])?.key : undefined);
  const keys: string[] = [];
  let runs = 0;
  for (let i = index, key = siblingAt(i); key !== undefined; i++, key = siblingAt(i)) {
    const leaf = base[i];
    runs += leaf.chars.filter((char, n) => char.key - 1 !== leaf.chars[n - 1]?.key).length;
    const isKept = [...leaf.path.slice(depth), leaf, ...leaf.chars].some((x) => inLocal.has(x.key));
    if (isKept || isStray(base[i + 1]) || i - index === maxDeletedLeaves || runs > maxDeletedRuns) break;
    if (siblingAt(i + 1) !== key) keys.push(key);
  }
  return keys;
}

function editText(old: Leaf, leaf: Leaf): Request | Rewrite | undefined {
  let at = 0;
  while (at < old.chars.length && old.chars[at].key === leaf.chars[at]?.key) at++;
  if (at === old.chars.length && at === leaf.chars.length) return undefined;
  const leading = (keys: number[], others: Leaf) => {
    const shared = new Set(charKeys([others]));
    const end = keys.findIndex((key) => shared.has(key));
    return end < 0 ? keys.length : end;
  };
  const length = leading(charKeys([old]).slice(at), leaf);
  const rest = charKeys([leaf]).slice(at);
  const count = Math.min(leading(rest, old), maxTyped);
  if (length + count === 0) return rewrite(rest);
  const chars = leaf.chars.slice(at, at + count);
  const fields = { op: "type", at, length, text: chars.map((char) => char.text).join("") };
  return { blocks: { block: old.key }, fields, action: "save this text", creates: [{ ...old, chars }] };
}
