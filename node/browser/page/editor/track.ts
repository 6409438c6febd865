// Follows the keys of blocks and characters through ProseMirror's transactions.
import type { Node } from "@tiptap/pm/model";
import { type EditorState, Plugin, PluginKey, TextSelection, type Transaction } from "@tiptap/pm/state";
import { AddMarkStep, Mapping, RemoveMarkStep, ReplaceStep } from "@tiptap/pm/transform";
import { isContainer, leafAround, leafIndex, leafNodes, type Placed, type PlacedLeaf } from "./leaves.ts";
import {
  type Block, cellOf, type Char, filler, holdsText, isCell, isFiller, kindOf, type Leaf, marksOf, newBlockKey, newCharKey, sameFrame,
} from "./model.ts";

const kindOfNode = (node: Node) => `${kindOf({ key: "", type: node.type.name })} ${isContainer(node)}`;

/** A block of the document before a transaction. */
interface Origin extends Placed {
  block: Block | Leaf;
  /** The position of its container. */
  parent?: number;
}

/** Finds, for the blocks and characters after a transaction, those that they were before it. */
class Tracker {
  /** By their positions before the transaction. */
  private readonly old = new Map<number, Origin>();
  /** By their positions after it. */
  private readonly nodes = new Map<number, Node>();
  private readonly origins = new Map<number, Origin>();
  private readonly survivors = new Map<number, Char>();
  /** The old leaves that have a surviving character, and the position of the first. */
  private readonly firstSurvivors = new Map<Origin, number>();

  /** `leaves` were at `before`, and have become those at `placed`. The transaction has changed no others. */
  constructor(
    private readonly tr: Transaction,
    leaves: Leaf[],
    before: PlacedLeaf[],
    private readonly placed: PlacedLeaf[],
  ) {
    before.forEach((leaf, i) => {
      const blocks = [...leaves[i].path, leaves[i]];
      [...leaf.path, leaf].forEach(({ node, pos }, depth) => this.old.set(pos, { node, pos, block: blocks[depth], parent: leaf.path[depth - 1]?.pos }));
    });
    for (const leaf of this.placed) for (const { node, pos } of [...leaf.path, leaf]) this.nodes.set(pos, node);
    // A mapping without mirrors: text that is deleted and restored is new to the node.
    const mapping = new Mapping(tr.mapping.maps.slice());
    this.mapBlocks(mapping);
    this.mapChars(mapping);
    this.followText();
    this.followContent();
    this.findMoved();
  }

  /** A block is the same if its opening is, or if only its markup was replaced around its content. */
  private mapBlocks(mapping: Mapping): void {
    const claim = (pos: number, origin: Origin) => {
      const node = this.nodes.get(pos);
      if (node && !this.origins.has(pos) && kindOfNode(node) === kindOfNode(origin.node)) this.origins.set(pos, origin);
    };
    const replaced: Origin[] = [];
    for (const origin of this.old.values()) {
      const opening = mapping.mapResult(origin.pos, 1);
      if (opening.deleted) replaced.push(origin);
      else claim(opening.pos, origin);
    }
    for (const origin of replaced) {
      const start = mapping.mapResult(origin.pos + 1, -1);
      if (!origin.node.isLeaf && !start.deletedAcross) claim(start.pos - 1, origin);
      else if (origin.node.isLeaf && this.tr.steps.length === 1) claim(origin.pos, origin); // an image's attributes
    }
  }

  /** Only the characters of changed leaves are mapped one by one. */
  private mapChars(mapping: Mapping): void {
    const unchanged = new Set([...this.origins].filter(([pos, origin]) => this.nodes.get(pos) === origin.node).map(([, origin]) => origin));
    for (const origin of this.old.values()) {
      if (!("chars" in origin.block) || unchanged.has(origin)) continue;
      let at = origin.pos + 1;
      for (const char of origin.block.chars) {
        const result = mapping.mapResult(at, 1);
        at += char.text.length;
        if (result.deleted) continue;
        this.survivors.set(result.pos, char);
        if (!this.firstSurvivors.has(origin)) this.firstSurvivors.set(origin, result.pos);
      }
    }
  }

  /** After Enter at the start of a block, the new block is the first: the text keeps its leaf and its list item. */
  private followText(): void {
    for (const [i, leaf] of this.placed.entries()) {
      const holder = this.successorOf(leaf, this.placed.at(i + 1));
      if (!holder || this.origins.has(holder.pos) || holder.path.length !== leaf.path.length) continue;
      const targets = [...holder.path, holder];
      for (const [depth, { pos, node }] of [...leaf.path, leaf].entries()) {
        const moving = this.origins.get(pos);
        const target = targets[depth];
        const opens = leaf.pos - pos === leaf.path.length - depth;
        if (!moving || !opens || this.origins.has(target.pos) || kindOfNode(node) !== kindOfNode(target.node)) continue;
        this.origins.delete(pos);
        this.origins.set(target.pos, moving);
      }
    }
  }

  /** Returns the later leaf that has a leaf's text or, if that had none, that starts an item with the rest of its item. */
  private successorOf(leaf: PlacedLeaf, next: PlacedLeaf | undefined): PlacedLeaf | undefined {
    const origin = this.origins.get(leaf.pos);
    if (!origin) return undefined;
    const first = this.firstSurvivors.get(origin);
    if (first !== undefined) return first < leaf.pos + leaf.node.nodeSize ? undefined : this.placed.findLast(({ pos }) => pos < first);
    const item = next?.path.at(-1);
    const opensItem = item?.node.type.name === "listItem" && item.pos + 1 === next?.pos && item.node.childCount > 1;
    return opensItem && [origin, leaf, next].every(({ node }) => node.isTextblock && node.childCount === 0) ? next : undefined;
  }

  /** Where a transaction has replaced the openings of blocks, each is still the one that held what it holds. */
  private followContent(): void {
    const claimed = new Set(this.origins.values());
    const claim = ({ node, pos }: Placed, origin: Origin | undefined) => {
      if (!origin || this.origins.has(pos) || claimed.has(origin) || kindOfNode(node) !== kindOfNode(origin.node)) return;
      this.origins.set(pos, origin);
      claimed.add(origin);
    };
    for (const [origin, first] of this.firstSurvivors) {
      const holder = claimed.has(origin) ? undefined : this.placed.findLast(({ pos }) => pos < first);
      if (holder) claim(holder, origin);
    }
    for (const leaf of this.placed) {
      let child: Placed = leaf;
      for (const container of leaf.path.toReversed()) {
        claim(container, this.old.get(this.origins.get(child.pos)?.parent ?? -1));
        child = container;
      }
    }
  }

  /** A block that the transaction deletes, and inserts elsewhere, has moved. */
  private findMoved(): void {
    const kept = new Set([...this.origins.values(), ...this.firstSurvivors.keys()]);
    const offsetsIn = (node: Node) => {
      const offsets = [0];
      node.descendants((child, offset) => void (child.isBlock && offsets.push(offset + 1)));
      return offsets;
    };
    const gone = [...this.old.values()].filter((origin) => !kept.has(origin));
    for (const [pos, node] of gone.length > 0 ? this.nodes : []) {
      if (this.origins.has(pos)) continue;
      const origin = gone.find((old) => !kept.has(old) && (old.node === node || (node.textContent !== "" && old.node.eq(node))));
      if (!origin || isCell(origin.block)) continue;
      const parts = offsetsIn(node).map((offset) => ({ at: pos + offset, old: this.old.get(origin.pos + offset) }));
      if (parts.some(({ at, old }) => !old || kept.has(old) || this.origins.has(at))) continue;
      for (const { at, old } of parts) {
        this.origins.set(at, old as Origin);
        kept.add(old as Origin);
      }
    }
  }

  leaves(): Leaf[] {
    const blocks = new Map<number, Block>();
    const blockAt = ({ node, pos }: Placed): Block => {
      const origin = this.origins.get(pos);
      const { type, attrs } = origin?.node.sameMarkup(node) ? origin.block : { type: node.type.name, attrs: node.attrs };
      const block = blocks.get(pos) ?? { key: origin?.block.key ?? newBlockKey(), type, attrs };
      blocks.set(pos, block);
      return block;
    };
    return this.placed.map((placed) => {
      const leaf = { ...blockAt(placed), path: placed.path.map(blockAt), chars: this.charsOf(placed) };
      const old = this.origins.get(placed.pos)?.block;
      return old && "chars" in old && old.chars === leaf.chars && !old.joined && sameFrame(old, leaf) ? old : leaf;
    });
  }

  private charsOf({ node, pos }: Placed): Char[] {
    const origin = this.origins.get(pos);
    const intact = origin && !this.firstSurvivors.has(origin) && !this.survivors.has(pos + 1) && origin.node.eq(node);
    if (intact && "chars" in origin.block) return origin.block.chars;
    const chars: Char[] = [];
    let at = pos + 1;
    node.forEach((inline) => {
      const marks = marksOf(inline.marks.map((mark) => ({ name: mark.type.name, href: mark.attrs.href as unknown })));
      for (const text of inline.text ?? "\n") {
        const old = this.survivors.get(at);
        chars.push({ key: old?.text === text ? old.key : newCharKey(), text, marks });
        at += text.length;
      }
    });
    return chars;
  }

  /** Returns the index of the leaf with the caret, or -1. */
  caretLeaf(): number {
    const { $head, empty } = this.tr.selection;
    return empty ? this.placed.findIndex(({ pos }) => pos + 1 === $head.start()) : -1;
  }
}

/**
 * Recognizes the joins that Backspace and Delete make by other means: by deleting an empty leaf, or by copying a leaf's
 * text. As merges, they keep what others are typing into that leaf. `caret` is an index in `after`.
 */
function withJoin(before: Leaf[], after: Leaf[], caret: number): Leaf[] {
  if (after.length !== before.length - 1 || caret < 0) return after;
  const index = before.findIndex((leaf, i) => leaf.key !== after[i]?.key);
  const gone = before[index];
  const host = after[caret];
  const othersStay = after.every((leaf, i) => leaf.key === before[i < index ? i : i + 1].key);
  if (!othersStay || !holdsText(gone) || isFiller(gone) || cellOf(gone) !== cellOf(host)) return after;
  if (caret === index - 1) {
    const own = before[caret].chars.length;
    const copied = host.chars.length === own + gone.chars.length && gone.chars.every((char, i) => char.text === host.chars[own + i].text);
    if (!copied) return after;
    const chars = host.chars.map((char, i) => (i < own ? char : { ...char, key: gone.chars[i - own].key }));
    return after.with(caret, { ...host, chars, joined: gone.key });
  }
  // Links to a heading would end with its key, so only a paragraph gives that up.
  const alike = gone.type === "paragraph" && host.type === "paragraph" && gone.path.at(-1)?.key === host.path.at(-1)?.key;
  if (caret !== index || gone.chars.length > 0 || !alike) return after;
  return after.with(caret, { ...host, key: gone.key, joined: host.key });
}

/** A filler that the user has edited, or that the schema no longer demands, is a new block. */
function withUsedFillers(leaves: Leaf[]): Leaf[] {
  return leaves.map((leaf, i) => {
    if (!isFiller(leaf)) return leaf;
    const depth = leaf.path.length;
    const item = leaf.path.at(-1);
    const inItem = (other?: Leaf) => item?.type === "listItem" && other?.path[depth - 1]?.key === item.key;
    const next = leaves.at(i + 1);
    const demanded = !inItem(leaves[i - 1]) && inItem(next) && (next?.path[depth] ?? next)?.type !== "paragraph";
    return demanded && leaf.chars.length === 0 ? leaf : { ...leaf, key: newBlockKey() };
  });
}

/** Returns the start of the text block within which all steps of a transaction stay, if there is one. */
function editedText({ steps, docs }: Transaction): number | undefined {
  const starts = steps.map((step, i) => {
    const inline = step instanceof ReplaceStep && (step.slice.content.firstChild?.isInline ?? true);
    if (!inline && !(step instanceof AddMarkStep || step instanceof RemoveMarkStep)) return undefined;
    const $from = docs[i].resolve(step.from);
    return $from.parent.isTextblock && step.to <= $from.end() ? $from.start() : undefined;
  });
  return starts.every((start) => start === starts[0]) ? starts[0] : undefined;
}

/** Follows a transaction within one text block, and reads no other. */
function trackTyping(tr: Transaction, leaves: Leaf[]): Leaf[] | undefined {
  const start = editedText(tr);
  if (start === undefined) return undefined;
  const $start = tr.before.resolve(start);
  const index = leafIndex($start);
  if (isFiller(leaves[index])) return undefined;
  const tracker = new Tracker(tr, [leaves[index]], [leafAround($start)], [leafAround(tr.doc.resolve(start))]);
  return leaves.with(index, tracker.leaves()[0]);
}

/** A selected block is deleted, and never joined. */
function track(tr: Transaction, before: Leaf[], { selection }: EditorState): Leaf[] {
  const typed = trackTyping(tr, before);
  if (typed) return typed;
  const tracker = new Tracker(tr, before, leafNodes(tr.before), leafNodes(tr.doc));
  return withUsedFillers(withJoin(before, tracker.leaves(), selection instanceof TextSelection ? tracker.caretLeaf() : -1));
}

const pluginKey = new PluginKey<Leaf[]>("leaves");

/** Keeps the leaves of an editor's document, which must start as one empty paragraph. */
export function trackingPlugin(): Plugin<Leaf[]> {
  return new Plugin<Leaf[]>({
    key: pluginKey,
    state: {
      init: () => [filler([])],
      apply: (tr, leaves, state) => givenLeaves(tr) ?? (tr.docChanged ? track(tr, leaves, state) : leaves),
    },
  });
}

export const leavesOf = (state: EditorState): Leaf[] => pluginKey.getState(state) ?? [];

/** States the leaves of a transaction's result, which marks it as none of the user's. */
export const withLeaves = (tr: Transaction, leaves: Leaf[]): Transaction => tr.setMeta(pluginKey, leaves);

export const givenLeaves = (tr: Transaction): Leaf[] | undefined => tr.getMeta(pluginKey) as Leaf[] | undefined;
