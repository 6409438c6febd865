// Combines the edits that the node does not have yet with the node's new state.
import { withColumnsAligned } from "./grid.ts";
import {
  type Block, type Char, editedLeaves, holdsText, isTablePart, type Key, keysOf, type Leaf, markNames, type Marks, movedLeaves,
  newBlockKey, noMarks, sameChars, sameMarks, sameMarkup, sharedDepth,
} from "./model.ts";

/** Three versions of a document, without fillers. */
export interface Versions {
  base: Leaf[];
  local: Leaf[];
  remote: Leaf[];
  /**
   * The keys of what the user's own request has created or rearranged since `base`. The node may lack them, but they are not
   * sent again. Where it has them, their markup and containers are as in `local`, since the request may have been one of several.
   */
  sent?: Key[];
}

/** Returns `remote` with the changes that lead from `base` to `local`. */
export const merge = (versions: Versions): Leaf[] => mergeTyping(versions) ?? mergeAll(versions);

/** Merges only the edited leaves, if both sides have changed nothing but characters. */
function mergeTyping({ base, local, remote, sent }: Versions): Leaf[] | undefined {
  const edited = editedLeaves(base, local, remote);
  if (!edited) return undefined;
  const only = (leaves: Leaf[]) => edited.map((i) => ({ ...leaves[i], path: [] }));
  const texts = mergeAll({ base: only(base), local: only(local), remote: only(remote), sent });
  if (texts.length !== edited.length) return undefined;
  const merged = remote.slice();
  edited.forEach((i, n) => (merged[i] = { ...remote[i], chars: texts[n].chars }));
  return merged;
}

function mergeAll(versions: Versions): Leaf[] {
  // A text that neither side has changed is merged as its first character, so that Enter does not cost all characters.
  const intact = intactTexts(versions);
  const abridged = (leaf: Leaf) => (intact.has(leaf.chars.at(0)?.key) ? { ...leaf, chars: leaf.chars.slice(0, 1) } : leaf);
  const whole = (leaf: Leaf) => {
    const runs = leaf.chars.map((char) => intact.get(char.key) ?? [char]);
    return { ...leaf, chars: runs.length === 1 ? runs[0] : runs.flat() };
  };
  const [base, local, remote] = [versions.base, versions.local, versions.remote].map((leaves) => leaves.map(abridged));
  const stored = keysOf(remote);
  const leaves = withStructure(mergeText({ ...versions, base, local, remote }, stored), versions);
  return withColumnsAligned(separated(rehomed(leaves, stored)), base, local, remote).map(whole).map(withoutHiddenMarks);
}

/** Returns the texts that are a whole leaf's in all three versions, by their first characters. */
function intactTexts({ base, local, remote }: Versions): Map<Key | undefined, Char[]> {
  const byFirst = (leaves: Leaf[]) => new Map(leaves.map(({ chars }) => [chars.at(0)?.key, chars]));
  const [mine, theirs] = [local, remote].map(byFirst);
  const isIntact = ([key, chars]: [Key | undefined, Char[]]) =>
    key !== undefined && [mine, theirs].every((texts) => sameChars(chars, texts.get(key as number) ?? []));
  return new Map([...byFirst(base)].filter(isIntact));
}

const withoutHiddenMarks = (leaf: Leaf): Leaf =>
  leaf.type === "codeBlock" ? { ...leaf, chars: leaf.chars.map((char) => ({ ...char, marks: noMarks })) } : leaf;

/** A leaf stands for its marker. */
type Token = Leaf | Char;

const isChar = (token: Token): token is Char => typeof token.key === "number";

/** Merges the leaves, their order and their characters. Each leaf has the markup and the containers of one side. */
function mergeText({ base, local, remote, sent = [] }: Versions, stored: Set<Key>): Leaf[] {
  const known = keysOf(base);
  for (const key of sent) known.add(key);
  const marksBefore = baseMarks(base, local);
  const { mine, unsent } = splitLocal(local, stored, known);

  const merged: Token[] = [];
  const flush = (tokens: Token[] = []) => tokens.splice(0).forEach((token) => merged.push(token));
  const postponed: Token[] = [];
  let waiting = unsent.get(undefined);
  flush(waiting?.chars);
  for (const token of remoteTokens(base, local, reordered(base, local, remote), known)) {
    const own = mine.get(token.key);
    // Where others have joined two leaves, whole new leaves between them follow both.
    if (own && isChar(token) && waiting?.late.length === 0) postponed.push(...waiting.early.splice(0));
    if (!isChar(token)) flush(postponed);
    if (own || (!isChar(token) && !(waiting && goesFirst(token, waiting)))) flush(waiting?.early);
    if (own) flush(waiting?.late);
    if (!own) merged.push(token);
    else if (isChar(own) && isChar(token)) merged.push({ ...token, marks: mergeMarks(marksBefore.get(token.key), own.marks, token.marks) });
    else merged.push({ ...token, joined: (own as Leaf).joined });
    if (!own) continue;
    waiting = unsent.get(token.key);
    flush(waiting?.chars);
  }
  flush(postponed);
  flush(waiting?.early);
  flush(waiting?.late);
  return fromTokens(merged);
}

/** Returns the marks of the characters in `base`, except for those that the user has taken out of a code block, which hid them. */
function baseMarks(base: Leaf[], local: Leaf[]): Map<Key, Marks> {
  const inCode = keysOf(local.filter((leaf) => leaf.type === "codeBlock"));
  const marks = new Map<Key, Marks>();
  for (const leaf of base) {
    for (const char of leaf.chars) if (leaf.type !== "codeBlock" || inCode.has(char.key)) marks.set(char.key, char.marks);
  }
  return marks;
}

/** Returns `remote` with the leaves that the user has moved behind their new predecessors. */
function reordered(base: Leaf[], local: Leaf[], remote: Leaf[]): Leaf[] {
  const moved = movedLeaves(base, local);
  if (moved.size === 0) return remote;
  const inBase = keysOf(base);
  const movedBlocks = keysOf(local.filter((leaf) => moved.has(leaf.key)));
  for (const key of keysOf(local.filter((leaf) => !moved.has(leaf.key)))) movedBlocks.delete(key);
  // What others have split off a moved leaf, or added to a moved container, goes along.
  const goesAlong = (leaf: Leaf) => !inBase.has(leaf.key) && [...leaf.path, ...leaf.chars].some(({ key }) => movedBlocks.has(key));
  const leaves = [...remote];
  let previous: Leaf | undefined;
  for (const leaf of local) {
    const from = leaves.findIndex(({ key }) => key === leaf.key);
    if (from < 0) continue;
    if (moved.has(leaf.key)) {
      let end = from + 1;
      while (end < leaves.length && goesAlong(leaves[end])) end++;
      const run = leaves.splice(from, end - from);
      let to = leaves.findIndex(({ key }) => key === previous?.key) + 1;
      while (to > 0 && to < leaves.length && !inBase.has(leaves[to].key)) to++;
      leaves.splice(to, 0, ...run);
    }
    previous = leaf;
  }
  return leaves;
}

/** Returns the tokens of `remote` without those that the user has removed. What others have added to a deleted block goes with it. */
function remoteTokens(base: Leaf[], local: Leaf[], remote: Leaf[], known: Set<Key>): Token[] {
  const hosts = new Map<Key, Leaf>(); // of the leaves and the characters that the user has kept or joined
  for (const leaf of local) for (const key of [leaf.key, leaf.joined ?? leaf.key, ...leaf.chars.map((char) => char.key)]) hosts.set(key, leaf);
  const kept = keysOf(local);
  const removed = ({ key }: Block | Char) => known.has(key) && !kept.has(key);
  const baseChars = new Map(base.map((leaf) => [leaf.key, leaf.chars]));
  const hostOf = (leaf: Leaf) => [leaf, ...leaf.chars, ...(baseChars.get(leaf.key) ?? [])].map(({ key }) => hosts.get(key)).find(Boolean);
  const tokens: Token[] = [];
  let previous: Leaf | undefined;
  for (const leaf of remote) {
    const host = hostOf(leaf);
    const emptied = !known.has(leaf.key) && leaf.chars.length > 0 && leaf.chars.every(removed);
    if (!host && (removed(leaf) || emptied || leaf.path.some((block) => isTablePart(block) && removed(block)))) continue;
    // A merge holds only while the leaf before it is the one that the user merged into, or a part of that.
    const merges = removed(leaf) && (host?.key !== previous?.key ? previous?.chars.some(({ key }) => hosts.get(key) === host) : true);
    const takenOver = removed(leaf) && host !== undefined && !known.has(host.key);
    if (!merges && !takenOver) tokens.push(leaf);
    for (const char of leaf.chars) if (!removed(char)) tokens.push(char);
    previous = merges && host ? { ...leaf, key: host.key } : leaf;
  }
  return tokens;
}

/** The unsent tokens between two stored ones, by where they go if others have added something there too. */
interface Unsent {
  /** Before all of it, so that a word stays whole. */
  chars: Token[];
  /** After its characters, which stay in the block in which they were typed. */
  early: Token[];
  /** Also after its blocks: these take over the stored text on their right, or lie in a container there. */
  late: Token[];
  /** The containers of the stored token on the left. */
  leftPath: Block[];
}

/** Reports whether another user's new leaf continues a container on the left that the unsent leaves are not in. */
function goesFirst(leaf: Leaf, { early, leftPath }: Unsent): boolean {
  return early.length > 0 && sharedDepth(leaf.path, leftPath) > sharedDepth((early[0] as Leaf).path, leftPath);
}

/** Returns the editor's tokens that the node has, and the unsent ones by their nearest left neighbour among those. */
function splitLocal(local: Leaf[], stored: Set<Key>, known: Set<Key>) {
  const mine = new Map<Key, Token>();
  const unsent = new Map<Key | undefined, Unsent>();
  const isStored = ({ key }: Block | Char) => stored.has(key);
  const isUnsent = ({ key }: Block | Char) => !stored.has(key) && !known.has(key);
  /** A block that others have deleted is written again for the user's unsent text, which the node could not restore. */
  const isWanted = (leaf: Leaf) => {
    if (leaf.chars.some(isStored)) return isUnsent(leaf);
    if (leaf.chars.length > 0) return leaf.chars.some(isUnsent);
    return isUnsent(leaf) && leaf.path.every((block) => !isTablePart(block) || isStored(block) || isUnsent(block));
  };
  let left: Key | undefined;
  let leftPath: Block[] = [];
  for (const leaf of local) {
    for (const token of [leaf, ...leaf.chars]) {
      if (isStored(token)) {
        mine.set(token.key, token);
        left = token.key;
        leftPath = leaf.path;
      } else if (isChar(token) ? isUnsent(token) : isWanted(leaf)) {
        const run = unsent.get(left) ?? { chars: [], early: [], late: [], leftPath };
        unsent.set(left, run);
        const leansRight = () => leaf.chars.some(isStored) || leaf.path.some((block, i) => isStored(block) && leftPath[i]?.key !== block.key);
        if (run.late.length > 0 || (!isChar(token) && leansRight())) run.late.push(token);
        else if (run.early.length > 0 || !isChar(token)) run.early.push(token);
        else run.chars.push(token);
      }
    }
  }
  return { mine, unsent };
}

/** A character without a base keeps the marks that it has in the editor. */
function mergeMarks(base: Marks | undefined, local: Marks, remote: Marks): Marks {
  if (!base) return local;
  if (sameMarks(base, local)) return remote;
  const marks = Object.fromEntries(markNames.map((name) => [name, (local[name] === base[name] ? remote : local)[name]]));
  return marks.code === undefined ? marks : { code: "" };
}

/** Characters without a block that can hold them get a new paragraph. */
function fromTokens(tokens: Token[]): Leaf[] {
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
    leaf.chars.push(token);
  }
  return leaves;
}

/** Returns containers in which any block may follow a leaf. */
export const pathAfter = (leaf?: Leaf): Block[] => (leaf && leaf.type !== "tableRow" ? leaf.path : []);

/** A block, and the key of its container. */
interface Placement {
  block: Block;
  parent?: string;
}

function placementsOf(leaves: Leaf[]): Map<string, Placement> {
  const placements = new Map<string, Placement>();
  for (const leaf of leaves) {
    [...leaf.path, leaf].forEach((block, depth) => placements.set(block.key, { block, parent: leaf.path[depth - 1]?.key }));
  }
  return placements;
}

/** Gives each block the markup and the container that the user chose, and otherwise those that the node has. */
function withStructure(leaves: Leaf[], { base, local, remote, sent = [] }: Versions): Leaf[] {
  const [before, mine, theirs] = [base, local, remote].map(placementsOf);
  for (const key of sent) before.delete(String(key));
  const choose = (key: string, same: (a: Placement, b: Placement) => boolean) => {
    const [old, own, other] = [before, mine, theirs].map((placements) => placements.get(key));
    return own && !(old && other && same(old, own)) ? own : other;
  };
  const markupOf = (key: string) => choose(key, (a, b) => sameMarkup(a.block, b.block))?.block;
  const parentOf = (key: string) => choose(key, (a, b) => a.parent === b.parent)?.parent;
  return leaves.map((leaf) => {
    const markup = markupOf(leaf.key);
    if (!markup) return leaf;
    const path: Block[] = [];
    for (let key = parentOf(leaf.key); key !== undefined; key = parentOf(key)) {
      const container = markupOf(key);
      if (!container || path.includes(container)) return leaf; // each side has put one container into the other
      path.unshift(container);
    }
    return { ...leaf, type: markup.type, attrs: markup.attrs, path };
  });
}

/** An unsent leaf whose containers no longer fit between its stored neighbours joins those of the leaf before it. */
function rehomed(leaves: Leaf[], stored: Set<Key>): Leaf[] {
  const occupied = new Set(leaves.filter((leaf) => stored.has(leaf.key)).flatMap((leaf) => leaf.path.map(({ key }) => key)));
  const placed: Leaf[] = [];
  let previous = -1;
  let next = 0;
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

/** Where other blocks still interrupt a container, its later part becomes a new container. */
function separated(leaves: Leaf[]): Leaf[] {
  const seen = new Set<string>();
  let before: Block[] = [];
  let written: Block[] = [];
  return leaves.map((leaf) => {
    const shared = sharedDepth(before, leaf.path);
    const opened = leaf.path.slice(shared).map((block) => (seen.has(block.key) ? { ...block, key: newBlockKey() } : block));
    for (const block of leaf.path) seen.add(block.key);
    before = leaf.path;
    written = [...written.slice(0, shared), ...opened];
    return { ...leaf, path: written };
  });
}
