// Combines the edits that the node does not have yet with the node's new state.
import {
  type Block, type Char, filler, holdsText, type Key, keysOf, type Leaf, markNames, type Marks, newBlockKey, noMarks, sameMarks,
  withoutFillers,
} from "./model.ts";

/** A leaf stands for its marker. */
type Token = Leaf | Char;

const isChar = (token: Token): token is Char => typeof token.key === "number";

const tokensOf = (leaves: Leaf[]): Token[] => leaves.flatMap((leaf) => [leaf, ...leaf.chars]);

/**
 * Returns `remote` with the changes that lead from `base` to `local`. `sent` has the keys that the node has accepted since
 * `base`. The result is valid in the editor's schema.
 */
export function merge(base: Leaf[], local: Leaf[], remote: Leaf[], sent: Key[] = []): Leaf[] {
  const known = keysOf(base);
  for (const key of sent) known.add(key);
  const baseMarks = new Map<Key, Marks>();
  for (const leaf of base) for (const char of leaf.chars) baseMarks.set(char.key, char.marks);
  const remoteKeys = keysOf(remote);
  const { mine, unsent } = splitLocal(local, remoteKeys, known);

  const merged: Token[] = [];
  const flush = (tokens: Token[] = []) => tokens.splice(0).forEach((token) => merged.push(token));
  let waiting = unsent.get(undefined);
  flush(waiting?.chars);
  for (const token of tokensOf(remote)) {
    const own = mine.get(token.key);
    const isNew = !own && !known.has(token.key);
    if (own || !isChar(token)) flush(waiting?.early);
    if (own || (!isChar(token) && !isNew)) flush(waiting?.late);
    if (isNew) merged.push(token);
    if (!own) continue;
    merged.push(isChar(own) && isChar(token) ? { ...token, marks: mergeMarks(baseMarks.get(token.key), own.marks, token.marks) } : token);
    waiting = unsent.get(token.key);
    flush(waiting?.chars);
  }
  flush(waiting?.early);
  flush(waiting?.late);
  return withFillers(separated(rehomed(toLeaves(merged), remoteKeys)));
}

/** The unsent tokens between two stored ones, by where they go if others have added something there too. */
interface Unsent {
  /** Before all of it, so that a word stays whole. */
  chars: Token[];
  /** After its characters, which stay in the block in which they were typed. */
  early: Token[];
  /** Also after its blocks: these take over the stored text on their right, or lie in a container there. */
  late: Token[];
}

/** Returns the editor's tokens that the node has, and the unsent ones by their nearest left neighbour among those. */
function splitLocal(local: Leaf[], stored: Set<Key>, known: Set<Key>) {
  const mine = new Map<Key, Token>();
  const unsent = new Map<Key | undefined, Unsent>();
  let left: Key | undefined;
  let leftPath: Block[] = [];
  for (const leaf of withoutFillers(local)) {
    for (const token of tokensOf([leaf])) {
      if (stored.has(token.key)) {
        mine.set(token.key, token);
        [left, leftPath] = [token.key, leaf.path];
      } else if (!known.has(token.key)) {
        const run = unsent.get(left) ?? { chars: [], early: [], late: [] };
        unsent.set(left, run);
        const leansRight = () =>
          leaf.chars.some(({ key }) => stored.has(key)) || leaf.path.some(({ key }, i) => stored.has(key) && leftPath[i]?.key !== key);
        if (run.late.length > 0 || (!isChar(token) && leansRight())) run.late.push(token);
        else if (run.early.length > 0 || !isChar(token)) run.early.push(token);
        else run.chars.push(token);
      }
    }
  }
  return { mine, unsent };
}

/** A character that was just sent has no base: it keeps the marks with which it was typed. */
function mergeMarks(base: Marks | undefined, local: Marks, remote: Marks): Marks {
  if (!base) return local;
  if (sameMarks(base, local)) return remote;
  const marks = Object.fromEntries(markNames.map((name) => [name, (local[name] === base[name] ? remote : local)[name]]));
  return marks.code === undefined ? marks : { code: "" };
}

/** Characters without a block that can hold them get a new paragraph. */
function toLeaves(tokens: Token[]): Leaf[] {
  const leaves: Leaf[] = [];
  for (const token of tokens) {
    if (!isChar(token)) {
      leaves.push({ ...token, chars: [] });
      continue;
    }
    let leaf = leaves.at(-1);
    if (!leaf || !holdsText(leaf)) {
      leaf = { key: newBlockKey(), type: "paragraph", path: pathAfter(leaf), chars: [] };
      leaves.push(leaf);
    }
    leaf.chars.push(leaf.type === "codeBlock" ? { ...token, marks: noMarks } : token);
  }
  return leaves;
}

/** Returns containers in which any block may follow a leaf. */
const pathAfter = (leaf?: Leaf): Block[] => (leaf && leaf.type !== "tableRow" ? leaf.path : []);

/** An unsent leaf whose containers no longer fit between its stored neighbours joins those of the leaf before it. */
function rehomed(leaves: Leaf[], stored: Set<Key>): Leaf[] {
  const occupied = new Set(leaves.filter((leaf) => stored.has(leaf.key)).flatMap((leaf) => leaf.path.map(({ key }) => key)));
  const placed: Leaf[] = [];
  let [previous, next] = [-1, 0];
  for (const [i, leaf] of leaves.entries()) {
    if (stored.has(leaf.key)) {
      previous = i;
      placed.push(leaf);
      continue;
    }
    while (next < leaves.length && (next < i || !stored.has(leaves[next].key))) next++;
    const [left, right] = [previous, next].map((n) => leaves[n]?.path.map(({ key }) => key) ?? []);
    const interrupts = left.some((key, depth) => right[depth] === key && leaf.path[depth]?.key !== key);
    const strays = leaf.path.some(({ key }, depth) => occupied.has(key) && left[depth] !== key && right[depth] !== key);
    if (!interrupts && !strays) placed.push(leaf);
    else if (leaf.type !== "tableRow") placed.push({ ...leaf, path: pathAfter(placed.at(-1)) });
  }
  return placed;
}

/** Where other blocks still interrupt a container, its later part becomes a new container with new blocks. */
function separated(leaves: Leaf[]): Leaf[] {
  const seen = new Set<string>();
  let before: Block[] = [];
  let written: Block[] = [];
  return leaves.map((leaf) => {
    const path: Block[] = [];
    let moved = false;
    let continues = true;
    for (const [depth, block] of leaf.path.entries()) {
      continues &&= before[depth]?.key === block.key;
      if (continues) path.push(written[depth]);
      else path.push(moved || seen.has(block.key) ? { ...block, key: newBlockKey() } : block);
      moved = path[depth].key !== block.key;
      seen.add(block.key);
    }
    [before, written] = [leaf.path, path];
    return { ...leaf, key: moved ? newBlockKey() : leaf.key, path };
  });
}

function withFillers(leaves: Leaf[]): Leaf[] {
  const filled: Leaf[] = [];
  for (const leaf of leaves) {
    for (const [depth, block] of leaf.path.entries()) {
      const opens = block.type === "listItem" && filled.at(-1)?.path[depth]?.key !== block.key;
      if (opens && (leaf.path[depth + 1] ?? leaf).type !== "paragraph") filled.push(filler(leaf.path.slice(0, depth + 1)));
    }
    filled.push(leaf);
  }
  return filled.length > 0 ? filled : [filler([])];
}
