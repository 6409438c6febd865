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

  // Unsent tokens follow their nearest left neighbour that the node has.
  const mine = new Map<Key, Token>();
  const unsent = new Map<Key | undefined, Token[]>();
  let left: Key | undefined;
  for (const token of tokensOf(withoutFillers(local))) {
    if (remoteKeys.has(token.key)) {
      mine.set((left = token.key), token);
    } else if (!known.has(token.key)) {
      if (!unsent.has(left)) unsent.set(left, []);
      unsent.get(left)?.push(token);
    }
  }

  const merged: Token[] = [];
  let waiting = unsent.get(undefined) ?? [];
  const flush = (count = waiting.length) => {
    for (const token of waiting.splice(0, count)) merged.push(token);
  };
  for (const token of tokensOf(remote)) {
    const own = mine.get(token.key);
    if (!own && known.has(token.key)) continue; // deleted here
    // Unsent blocks let new characters of others pass, which stay in the block in which they were typed.
    if (own || !isChar(token)) flush();
    if (own && isChar(own) && isChar(token)) {
      merged.push({ ...token, marks: mergeMarks(baseMarks.get(token.key), own.marks, token.marks) });
    } else {
      merged.push(token);
    }
    if (!own) continue;
    waiting = unsent.get(token.key) ?? [];
    const firstBlock = waiting.findIndex((t) => !isChar(t));
    flush(firstBlock < 0 ? waiting.length : firstBlock);
  }
  flush();
  return withFillers(separated(toLeaves(merged)));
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
      leaf = { key: newBlockKey(), type: "paragraph", path: leaf && leaf.type !== "tableRow" ? leaf.path : [], chars: [] };
      leaves.push(leaf);
    }
    leaf.chars.push(leaf.type === "codeBlock" ? { ...token, marks: noMarks } : token);
  }
  return leaves;
}

/** Where other blocks interrupt a container, its later part becomes a new container with new blocks. */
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
