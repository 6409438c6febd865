// Finds the next request that brings the node's document closer to the editor's. Blocks are added before others are
// removed, so that an interruption loses no text. Characters keep their identity wherever a request can move them.
import type { JSONContent } from "@tiptap/core";
import type { Fields } from "../../src/client.ts";
import { utf8Length } from "../bytes.ts";
import {
  type Block, type Char, holdsText, type Key, keysOf, type Leaf, markNames, newBlockKey, toJSON, toTrees, type Tree,
  withoutFillers,
} from "./model.ts";
import { isStray, unmarkedKey } from "./stored.ts";

/** An `apply_block_op` on a stored block. `creates` has the keys of the new blocks, and then of the new characters. */
export interface Request {
  block: string;
  fields: Fields;
  creates: Key[];
  /** For a change of marks, the block's characters after it. */
  annotated?: Char[];
}

/** No request can move these blocks and characters to where the editor has them. They need new keys, and are written again. */
export interface Rewrite {
  rewrite: Key[];
}

// The node's limits for one request.
const maxBytes = 16 << 10;
const maxWeight = 220;
const maxTyped = maxBytes / 4;

export function plan(base: Leaf[], shown: Leaf[]): Request | Rewrite | undefined {
  const local = withoutFillers(shown);
  const stored = new Map(base.map((leaf) => [leaf.key, leaf]));
  const added = local.findIndex((leaf) => !stored.has(leaf.key));
  if (added >= 0) return addBlocks(base, local, added);

  const kept = new Set(local.map((leaf) => leaf.key));
  const removed = base.findIndex((leaf) => !kept.has(leaf.key));
  if (removed >= 0) return removeBlock(base, keysOf(local), removed);

  for (const leaf of local) {
    const old = stored.get(leaf.key) ?? leaf;
    const step = editText(old, leaf) ?? editMarks(old, leaf);
    if (step) return step;
  }
  return undefined;
}

const request = (block: Block, fields: Fields, creates: Key[] = []): Request => ({ block: block.key, fields, creates });

const charKeys = (leaves: Leaf[]): number[] => leaves.flatMap((leaf) => leaf.chars.map((char) => char.key));

/** Adds the editor's leaf at `index`, which is the first that the node lacks. */
function addBlocks(base: Leaf[], local: Leaf[], index: number): Request | Rewrite {
  const places = new Map<Key | undefined, { leaf: number; after: number }>();
  base.forEach(({ key, chars }, leaf) => {
    places.set(key, { leaf, after: 0 });
    chars.forEach((char, i) => places.set(char.key, { leaf, after: i + 1 }));
  });
  const isStored = (x: { key: Key }) => places.has(x.key);

  // The new leaves go between the nearest stored tokens on each side.
  const previous = index > 0 ? local[index - 1] : undefined;
  const left = places.get((previous?.chars.findLast(isStored) ?? previous)?.key);
  const following = local.find((leaf, i) => i > index && isStored(leaf));
  const run = local.slice(index, following && local.indexOf(following));
  const moved = charKeys(run).filter((key) => places.has(key));
  const right = places.get(moved.at(0) ?? following?.key);

  const first = run[0];
  if (left && left.leaf === right?.leaf) {
    const old = base[left.leaf];
    if (isStray(old)) return { rewrite: moved };
    // If the editor's block is of another kind, the rest gets a temporary one.
    return request(old, { op: "split", at: left.after }, [sameKind(old, first) ? first.key : newBlockKey()]);
  }

  const containers = new Set(base.flatMap((leaf) => leaf.path.map((block) => block.key)));
  const parentOf = (leaf: Leaf) => leaf.path.findLast((block) => containers.has(block.key))?.key;
  const parent = parentOf(first);
  const depth = first.path.findIndex((block) => block.key === parent) + 1;
  const sibling = (leaf?: Leaf) => (leaf && leaf.path[depth - 1]?.key === parent ? (leaf.path[depth] ?? leaf) : undefined);
  for (let gap = (left?.leaf ?? -1) + 1; gap <= (right?.leaf ?? base.length); gap++) {
    const [before, after] = [sibling(base[gap - 1]), sibling(base[gap])];
    const anchor = before ?? after;
    if (!anchor || before?.key === after?.key || isStray(base[gap]) || after?.key === unmarkedKey) continue;
    const batch: Leaf[] = [];
    for (const leaf of run) {
      if (parentOf(leaf) !== parent) break;
      // A leaf that takes over stored characters starts empty, and their old block is merged into it.
      const whole = !leaf.chars.some(isStored) && fits(toTrees([...batch, leaf], depth));
      const empty = { ...leaf, chars: [] };
      if (whole) batch.push(leaf);
      else if (batch.length === 0 || (leaf.chars.some(isStored) && fits(toTrees([...batch, empty], depth)))) batch.push(empty);
      if (!whole) break;
    }
    const trees = toTrees(batch, depth);
    return request(anchor, { op: "insert", content: contentOf(trees), before: !before }, [...blockKeys(trees), ...charKeys(batch)]);
  }
  // The place is inside a container, which no request can split, or apart from the container that it should be in.
  if (moved.length > 0) return { rewrite: moved };
  const inside = following && sibling(base[(right?.leaf ?? 0) - 1])?.key === sibling(following)?.key ? sibling(following)?.key : undefined;
  return { rewrite: keysUnder(local, inside ?? parent) };
}

/** Returns the keys of a block and of all that it contains. */
function keysUnder(leaves: Leaf[], key: string | undefined): Key[] {
  const under = leaves.flatMap((leaf) => {
    const blocks = [...leaf.path, leaf];
    const depth = blocks.findIndex((block) => block.key === key);
    return depth < 0 ? [] : [...blocks.slice(depth), ...leaf.chars].map((x) => x.key);
  });
  return [...new Set(under)];
}

function sameKind(a: Leaf, b: Leaf): boolean {
  const attrs = (leaf: Leaf) => JSON.stringify(leaf.attrs ?? {}); // no block that holds text has more than one
  return a.type === b.type && attrs(a) === attrs(b) && a.path.at(-1)?.key === b.path.at(-1)?.key;
}

const blockKeys = (trees: Tree[]): string[] => trees.flatMap((tree) => [tree.block.key, ...blockKeys(tree.children)]);

/** A doc cannot hold items, rows or cells, so these go one at a time. */
const contentOf = (trees: Tree[]): string =>
  JSON.stringify(trees.length === 1 ? toJSON(trees[0]) : { type: "doc", content: trees.map(toJSON) });

function weight({ type, marks, content = [] }: JSONContent): number {
  const own = type === "text" || type === "hardBreak" ? 2 * (marks?.length ?? 0) : 4;
  return content.reduce((sum, child) => sum + weight(child), own);
}

function fits(trees: Tree[]): boolean {
  if (trees.length > 1 && ["listItem", "tableRow", "tableCell", "tableHeader"].includes(trees[0].block.type)) return false;
  return weight({ content: trees.map(toJSON) }) <= maxWeight && utf8Length(contentOf(trees)) <= maxBytes;
}

const cellOf = (leaf: Leaf) => leaf.path.findLast(({ type }) => type === "tableCell" || type === "tableHeader")?.key;

/** Removes the stored leaf at `index`, which is the first that the editor lacks. */
function removeBlock(base: Leaf[], local: Set<Key>, index: number): Request | Rewrite {
  const keptOf = (leaves: Leaf[]) => [...leaves.map((leaf) => leaf.key), ...charKeys(leaves)].filter((key) => local.has(key));
  const leaf = base[index];
  const kept = keptOf(isStray(base[index + 1]) ? [base[index + 1]] : [leaf]);
  if (kept.length > 0) {
    const previous = index > 0 ? base[index - 1] : undefined;
    const isPlain = (x: Leaf) => holdsText(x) && !isStray(x);
    const joins = previous && isPlain(previous) && isPlain(leaf) && !leaf.apart && cellOf(previous) === cellOf(leaf);
    return joins ? request(leaf, { op: "merge" }) : { rewrite: kept };
  }
  if (isStray(leaf)) return request(leaf, { op: "type", at: 0, length: leaf.chars.length });
  const whole = leaf.path.find(({ key }, depth) => !local.has(key) && keptOf(base.filter((x) => x.path[depth]?.key === key)).length === 0);
  return request(whole ?? leaf, { op: "delete" });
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
  if (length + count === 0) return { rewrite: rest };
  const text = leaf.chars.slice(at, at + count).map((char) => char.text).join("");
  return request(old, { op: "type", at, length, text }, rest.slice(0, count));
}

/** Removes marks before it adds any, since the node would only hide them under `code`. */
function editMarks(old: Leaf, { chars }: Leaf): Request | undefined {
  if (chars.every((char, i) => char.marks === old.chars[i].marks)) return undefined;
  for (const remove of [true, false]) {
    for (const mark of markNames) {
      const differs = (i: number) => chars[i].marks[mark] !== old.chars[i].marks[mark];
      const at = chars.findIndex((char, i) => differs(i) && (char.marks[mark] === undefined) === remove);
      if (at < 0) continue;
      const value = chars[at].marks[mark];
      let end = at + 1;
      while (end < chars.length && differs(end) && chars[end].marks[mark] === value) end++;
      const fields = { op: "annotate", at, length: end - at, mark, remove, ...(mark === "link" && !remove && { href: value }) };
      const annotated = old.chars.map((char, i) => (at <= i && i < end ? { ...char, marks: { ...char.marks, [mark]: value } } : char));
      return { ...request(old, fields), annotated };
    }
  }
  return undefined;
}
