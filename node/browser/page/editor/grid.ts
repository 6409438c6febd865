// Tables as rows and columns. The node's view does not name columns, so a column is known by its cells.
import { type Block, holdsText, type Key, type Leaf, newBlockKey, toLeaves, toTrees, type Tree } from "./model.ts";

/** Returns the tables that are rectangular and have no spanning cells, by their keys. */
export function gridsOf(leaves: Leaf[]): Map<string, Tree> {
  const grids = new Map<string, Tree>();
  const single = ({ block: { attrs } }: Tree) => (attrs?.colspan ?? 1) === 1 && (attrs?.rowspan ?? 1) === 1;
  const visit = (tree: Tree) => {
    const regular = (row: Tree) => row.children.length === widthOf(tree) && row.children.every(single);
    if (tree.block.type === "table" && tree.children.every(regular)) grids.set(tree.block.key, tree);
    tree.children.forEach(visit);
  };
  toTrees(leaves).forEach(visit);
  return grids;
}

const widthOf = (table: Tree) => table.children[0].children.length;

/** Returns the column of each cell, by its key. */
export function columnsOf(table: Tree | undefined): Map<string, number> {
  return new Map(table?.children.flatMap((row) => row.children.map((cell, column) => [cell.block.key, column] as const)));
}

/** Returns, for each column of a table, that of another version with which it shares a cell. */
export function matchColumns(table: Tree, other: Tree | undefined): (number | undefined)[] {
  const columns = columnsOf(other);
  return Array.from({ length: widthOf(table) }, (_, i) =>
    table.children.map((row) => columns.get(row.children[i].block.key)).find((column) => column !== undefined),
  );
}

/**
 * Pairs the cells that only `local` has with those that only `remote` has in the same row and column, and also their first
 * paragraphs. That follows a placeholder to its real cell, and the cells of a new column to those that the node made.
 */
export function identifyCells(local: Leaf[], remote: Leaf[], inLocal: Set<Key>, inRemote: Set<Key>): Map<Key, Key> {
  const keys = new Map<Key, Key>();
  const pair = (a: Block, b: Block) => {
    if (!inRemote.has(a.key) && !inLocal.has(b.key)) keys.set(a.key, b.key);
  };
  const remoteGrids = gridsOf(remote);
  for (const [key, table] of gridsOf(local)) {
    const other = remoteGrids.get(key);
    if (!other) continue;
    const columns = matchColumns(table, other);
    const rows = new Map(other.children.map((row) => [row.block.key, row]));
    for (const row of table.children) {
      for (const [i, cell] of row.children.entries()) {
        const twin = rows.get(row.block.key)?.children[columns[i] ?? -1];
        if (!twin || twin.block.key === cell.block.key) continue;
        pair(cell.block, twin.block);
        const [first, twinFirst] = [cell, twin].map((tree) => toLeaves([tree])[0]);
        if (keys.has(cell.block.key) && holdsText(first) && holdsText(twinFirst)) pair(first, twinFirst);
      }
    }
  }
  return keys;
}

/**
 * Returns new keys for the editor's cells that are not where the node has them. Some commands replace or shift cells, which no
 * request does: such a cell stands for the stored one in its place, if there is one, and only its content differs.
 */
export function reseatCells(base: Leaf[], local: Leaf[]): Map<Key, Key> {
  const keys = new Map<Key, Key>();
  const baseGrids = gridsOf(base);
  for (const [key, table] of baseGrids.size > 0 ? gridsOf(local) : []) {
    const stored = baseGrids.get(key);
    if (!stored) continue;
    const storedCells = columnsOf(stored);
    const rows = new Map(stored.children.map((row) => [row.block.key, row]));
    let previous = -1;
    const columns = matchColumns(table, stored).map((column = -1) => {
      const ascends = column > previous;
      previous = Math.max(previous, column);
      return ascends ? column : -1;
    });
    for (const row of table.children) {
      for (const [i, { block }] of row.children.entries()) {
        const seated = rows.get(row.block.key)?.children[columns[i]]?.block.key;
        if (seated !== block.key && (seated ?? storedCells.has(block.key))) keys.set(block.key, seated ?? newBlockKey());
      }
    }
  }
  return keys;
}

const hasText = (tree: Tree): boolean => tree.chars.length > 0 || tree.children.some(hasText);

function emptyCell(like: Tree): Tree {
  const paragraph = { block: { key: newBlockKey(), type: "paragraph" }, chars: [], children: [] };
  const attrs = { colspan: 1, rowspan: 1 };
  return { block: { key: newBlockKey(), type: like.block.type, attrs }, chars: [], children: [paragraph] };
}

/** Puts each cell of a merged table under its column, where one side has changed the rows and the other the columns. */
export function withColumnsAligned(merged: Leaf[], base: Leaf[], local: Leaf[], remote: Leaf[]): Leaf[] {
  const [baseGrids, localGrids, remoteGrids] = [base, local, remote].map(gridsOf);
  if (localGrids.size === 0) return merged;
  const visit = (tree: Tree): Tree => {
    const { key } = tree.block;
    const mine = localGrids.get(key);
    const children = tree.children.map(visit);
    if (!mine) return { ...tree, children };
    return { ...tree, children: alignedRows(children, baseGrids.get(key), mine, remoteGrids.get(key)) };
  };
  return toLeaves(toTrees(merged).map(visit));
}

function alignedRows(rows: Tree[], base: Tree | undefined, local: Tree, remote: Tree | undefined): Tree[] {
  // A column is named by its index in `remote`, or else by a negative number.
  const localNames = matchColumns(local, remote).map((column, i) => column ?? -1 - i);
  const localColumns = columnsOf(local);
  const remoteColumns = columnsOf(remote);
  const nameOf = ({ block }: Tree) => remoteColumns.get(block.key) ?? localNames[localColumns.get(block.key) ?? -1];
  const cells = rows.flatMap((row) => row.children);
  if (cells.some((cell) => nameOf(cell) === undefined)) return rows; // the other side has spanning cells

  const remoteInBase = remote ? matchColumns(remote, base) : [];
  const names = remoteInBase.flatMap((old, name) => (old === undefined || localNames.includes(name) ? [name] : []));
  const localInBase = matchColumns(local, base);
  let next = 0;
  for (const [i, name] of localNames.entries()) {
    const stays = localInBase[i] === undefined || cells.some((cell) => nameOf(cell) === name && hasText(cell));
    if (name < 0 && stays) names.splice(next, 0, name);
    if (names.includes(name)) next = names.indexOf(name) + 1;
  }
  return rows.flatMap((row) => {
    const found = names.map((name) => row.children.find((cell) => nameOf(cell) === name));
    const like = found.find((cell) => cell !== undefined);
    return like ? [{ ...row, children: found.map((cell) => cell ?? emptyCell(like)) }] : [];
  });
}
