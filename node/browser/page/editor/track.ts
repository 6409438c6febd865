// Follows the keys of blocks and characters through ProseMirror's transactions.
import type { Node } from "@tiptap/pm/model";
import { type EditorState, Plugin, PluginKey, type Transaction } from "@tiptap/pm/state";
import { Mapping } from "@tiptap/pm/transform";
import { type Block, type Char, filler, type Leaf, marksOf, newBlockKey, newCharKey } from "./model.ts";

interface Placed {
  node: Node;
  pos: number;
}

/** Returns the leaves of a ProseMirror document in reading order, each with its containers. */
export function leafNodes(doc: Node): (Placed & { path: Placed[] })[] {
  const found: (Placed & { path: Placed[] })[] = [];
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

const isContainer = (node: Node) => !node.isTextblock && node.childCount > 0;

function readChars({ node, pos }: Placed, survivors: Map<number, Char>): Char[] {
  const chars: Char[] = [];
  let at = pos + 1;
  node.forEach((inline) => {
    const marks = marksOf(inline.marks.map((mark) => ({ name: mark.type.name, href: mark.attrs.href as unknown })));
    for (const text of inline.text ?? "\n") {
      const old = survivors.get(at);
      chars.push({ key: old?.text === text ? old.key : newCharKey(), text, marks });
      at += text.length;
    }
  });
  return chars;
}

/** Returns the leaves of `after`, given those of `before`. Whatever the mapping did not carry over gets a new key. */
function track(before: Node, leaves: Leaf[], after: Node, mapping: Mapping): Leaf[] {
  const carry = <T>(to: Map<number, T>, pos: number, value: T) => {
    const result = mapping.mapResult(pos, 1);
    if (!result.deleted) to.set(result.pos, value);
  };
  const oldNodes = leafNodes(before);
  const oldBlocks = new Map<number, { node: Node; block: Block; parent?: Block }>();
  oldNodes.forEach((placed, i) => {
    const blocks = [...leaves[i].path, leaves[i]];
    [...placed.path, placed].forEach(({ node, pos }, d) => carry(oldBlocks, pos, { node, block: blocks[d], parent: blocks[d - 1] }));
  });

  const blocks = new Map<number, Block>();
  const blockAt = ({ node, pos }: Placed, parent?: Block): Block => {
    const old = oldBlocks.get(pos);
    const same = old?.node.sameMarkup(node) && isContainer(old.node) === isContainer(node) && old.parent?.key === parent?.key;
    const block = blocks.get(pos) ?? (old && same ? old.block : { key: newBlockKey(), type: node.type.name, attrs: node.attrs });
    blocks.set(pos, block);
    return block;
  };

  // Only the characters of changed leaves are mapped one by one.
  const newNodes = leafNodes(after);
  const unchanged = newNodes.map(({ node, pos }) => (oldBlocks.get(pos)?.node === node ? (oldBlocks.get(pos)?.block as Leaf) : undefined));
  const skipped = new Set(unchanged);
  const survivors = new Map<number, Char>();
  oldNodes.forEach(({ pos }, i) => {
    if (skipped.has(leaves[i])) return;
    let at = pos + 1;
    for (const char of leaves[i].chars) {
      carry(survivors, at, char);
      at += char.text.length;
    }
  });

  return newNodes.map((placed, i) => {
    const path: Block[] = [];
    for (const container of placed.path) path.push(blockAt(container, path.at(-1)));
    return { ...blockAt(placed, path.at(-1)), path, chars: unchanged[i]?.chars ?? readChars(placed, survivors) };
  });
}

const pluginKey = new PluginKey<Leaf[]>("leaves");

/** Keeps the leaves of an editor's document, which must start as one empty paragraph. */
export function trackingPlugin(): Plugin<Leaf[]> {
  return new Plugin<Leaf[]>({
    key: pluginKey,
    state: {
      init: () => [filler([])],
      apply(tr, leaves) {
        const given = tr.getMeta(pluginKey) as Leaf[] | undefined;
        // A mapping without mirrors: text that is deleted and restored is new to the node.
        return given ?? (tr.docChanged ? track(tr.before, leaves, tr.doc, new Mapping(tr.mapping.maps.slice())) : leaves);
      },
    },
  });
}

export const leavesOf = (state: EditorState): Leaf[] => pluginKey.getState(state) ?? [];

/** States the leaves of a transaction's result, and keeps the transaction out of the user's undo history. */
export const withLeaves = (tr: Transaction, leaves: Leaf[]): Transaction => tr.setMeta(pluginKey, leaves).setMeta("addToHistory", false);
