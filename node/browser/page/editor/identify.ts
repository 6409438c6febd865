// Finds the keys that the node has for blocks and characters that the editor knows by others.
import { type Block, blockKeysOf, holdsText, isCell, isTablePart, type Key, kindOf, type Leaf } from "./model.ts";

/** Pairs the keys that a request was to create with those that its operation created, both in reading order. */
export function identifyCreated(creates: Leaf[], isNew: (key: Key) => boolean, remote: Leaf[], isCreated: (key: Key) => boolean) {
  const keys = new Map<Key, Key>();
  // Of a new column only one row's cell is named. The others are known by their column.
  const storedRow = creates.at(0)?.path.findLast(({ key, type }) => type === "tableRow" && !isNew(key));
  if (storedRow) remote = remote.filter((leaf) => leaf.path.some(({ key }) => key === storedRow.key));
  const pair = (select: (leaf: Leaf) => Key[]) => {
    const wanted = [...new Set(creates.flatMap(select))].filter(isNew);
    const created = [...new Set(remote.flatMap((leaf) => select(leaf).filter(isCreated)))];
    // If the counts differ, the node's version of what was sent replaces the editor's.
    if (wanted.length === created.length) wanted.forEach((key, i) => keys.set(key, created[i]));
  };
  const containers = (leaf: Leaf, test: (block: Block, depth: number) => boolean) => leaf.path.filter(test).map(({ key }) => key);
  pair((leaf) => leaf.chars.map(({ key }) => key));
  pair((leaf) => [leaf.key]);
  pair((leaf) => containers(leaf, (block) => isTablePart(block) && !isCell(block)));
  for (const row of new Set(creates.flatMap((leaf) => containers(leaf, ({ type }) => type === "tableRow")))) {
    const inRow = (block?: Block) => block !== undefined && (block.key === row || block.key === keys.get(row));
    pair((leaf) => containers(leaf, (_, depth) => inRow(leaf.path[depth - 1])));
  }
  return keys;
}

/**
 * Pairs the leaves that `remote` has lost with new ones that stand in for them: those that start with the same character, or
 * are empty at the same place. The node keeps only one of two users' equal blocks.
 */
export function identifyLeaves(base: Leaf[], remote: Leaf[], inBase: Set<Key>, inRemote: Set<Key>): Map<Key, Key> {
  const signature = (leaves: Leaf[], i: number) => leaves[i].chars.at(0)?.key ?? `${leaves[i - 1]?.key} ${leaves[i].path.length}`;
  const added = new Map<Key, string>();
  remote.forEach((leaf, i) => !inBase.has(leaf.key) && holdsText(leaf) && added.set(signature(remote, i), leaf.key));
  const keys = new Map<Key, Key>();
  base.forEach((leaf, i) => {
    const successor = !inRemote.has(leaf.key) && holdsText(leaf) && added.get(signature(base, i));
    if (successor) keys.set(leaf.key, successor);
  });
  return keys;
}

/** Pairs the containers that `remote` lacks with new ones of the same kind that are around the same leaf, at the same depth. */
export function identifyContainers(local: Leaf[], remote: Leaf[], known: Set<Key>): Map<Key, Key> {
  const inRemote = blockKeysOf(remote);
  const paths = new Map(remote.map((leaf) => [leaf.key, leaf.path]));
  const keys = new Map<Key, Key>();
  const taken = new Set<Key>();
  for (const leaf of local) {
    for (const [depth, block] of leaf.path.entries()) {
      const twin = paths.get(leaf.key)?.[depth];
      if (!twin || inRemote.has(block.key) || keys.has(block.key) || known.has(twin.key) || taken.has(twin.key)) continue;
      if (kindOf(twin) !== kindOf(block)) continue;
      keys.set(block.key, twin.key);
      taken.add(twin.key);
    }
  }
  return keys;
}

/** Pairs the containers of two documents that have the same leaves and the same shape. */
export function identifyByShape(local: Leaf[], stored: Leaf[]): Map<Key, Key> {
  const keys = new Map<Key, Key>();
  local.forEach(({ path }, i) => {
    if (path === stored[i].path) return;
    path.forEach(({ key }, depth) => key !== stored[i].path[depth].key && keys.set(key, stored[i].path[depth].key));
  });
  return keys;
}
