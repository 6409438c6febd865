// Finds the leaves of a ProseMirror document.
import type { Node, ResolvedPos } from "@tiptap/pm/model";

export interface Placed {
  node: Node;
  pos: number;
}

export type PlacedLeaf = Placed & { path: Placed[] };

export const isContainer = (node: Node): boolean => !node.isTextblock && node.childCount > 0;

/** Returns the leaves in reading order, each with its containers. */
export function leafNodes(doc: Node): PlacedLeaf[] {
  const found: PlacedLeaf[] = [];
  const visit = (parent: Node, start: number, path: Placed[]) => {
    parent.forEach((node, offset) => {
      const pos = start + offset;
      if (isContainer(node)) visit(node, pos + 1, [...path, { node, pos }]);
      else found.push({ node, pos, path });
    });
  };
  visit(doc, 0, []);
  return found;
}

/** Returns the text block that has a position. */
export function leafAround($pos: ResolvedPos): PlacedLeaf {
  const at = (depth: number) => ({ node: $pos.node(depth), pos: $pos.before(depth) });
  return { ...at($pos.depth), path: Array.from({ length: $pos.depth - 1 }, (_, i) => at(i + 1)) };
}

/** The number of leaves in each container. Nodes are never modified. */
const counts = new WeakMap<Node, number>();

function leafCount(node: Node): number {
  if (!isContainer(node)) return 1;
  const count = counts.get(node) ?? node.children.reduce((sum, child) => sum + leafCount(child), 0);
  counts.set(node, count);
  return count;
}

/** Returns the number of leaves that end before a position. */
export function leafIndex($pos: ResolvedPos): number {
  let index = 0;
  for (let depth = 0; depth <= $pos.depth && !$pos.node(depth).isTextblock; depth++) {
    const { children } = $pos.node(depth);
    const end = $pos.index(depth);
    for (let i = 0; i < end; i++) index += leafCount(children[i]);
  }
  return index;
}

/** Up to this many leaves are found faster one by one. */
const maxLookups = 8;

/** Returns the leaves with some indexes. */
export function leavesAt(doc: Node, indexes: number[]): Placed[] {
  const all = indexes.length > maxLookups ? leafNodes(doc) : undefined;
  return indexes.map((index) => all?.[index] ?? leafAt(doc, index));
}

function leafAt(doc: Node, index: number): Placed {
  let node = doc;
  let pos = -1;
  while (isContainer(node)) {
    let child = 0;
    for (pos++; index >= leafCount(node.child(child)); child++) {
      index -= leafCount(node.child(child));
      pos += node.child(child).nodeSize;
    }
    node = node.child(child);
  }
  return { node, pos };
}
