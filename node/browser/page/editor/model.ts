// A document as the node stores it: a sequence of leaf blocks, each a marker and its characters. Every block and character
// has a key, so that differences are found by identity and never guessed from equal letters. A block keeps its key when
// its type, attributes, container or position change.
import type { JSONContent } from "@tiptap/core";

/** A text for a block, and a number for a character. */
export type Key = string | number;

/** By name. The value is a link's href, or else empty. */
export type Marks = Readonly<Record<string, string | undefined>>;

export interface Char {
  key: number;
  /** One code point. A newline is a hard break. */
  text: string;
  marks: Marks;
}

export interface Block {
  key: string;
  type: string;
  attrs?: Record<string, unknown>;
}

export interface Leaf extends Block {
  /** The containers, from the outside in. */
  path: Block[];
  chars: Char[];
  /** Set on the paragraph of a cell that the node only shows. Its first edit creates both, with other keys. */
  placeholder?: boolean;
  /** The key of an empty leaf that the user has joined to this one, which is a merge and no deletion. */
  joined?: string;
}

export interface Tree {
  block: Block;
  /** Empty for a container. */
  chars: Char[];
  children: Tree[];
}

/** `code` is last, because it hides the others. */
export const markNames = ["link", "bold", "italic", "strike", "underline", "code"];

export const noMarks: Marks = {};

export const holdsText = ({ type }: Block): boolean => type === "paragraph" || type === "heading" || type === "codeBlock";

export const isCell = ({ type }: Block): boolean => type === "tableCell" || type === "tableHeader";

export const isTablePart = (block: Block): boolean => block.type === "table" || block.type === "tableRow" || isCell(block);

export const cellOf = (leaf: Leaf): string | undefined => leaf.path.findLast(isCell)?.key;

/** Returns the same text for the types between which a block can change. */
export function kindOf(block: Block): string {
  if (holdsText(block)) return "text";
  if (isCell(block)) return "cell";
  return block.type === "bulletList" || block.type === "orderedList" ? "list" : block.type;
}

/** Reports whether two blocks have the same type and attributes. */
export function sameMarkup(a: Block, b: Block): boolean {
  if (a.type !== b.type) return false;
  if (a.attrs === b.attrs) return true;
  const same = (name: string) => JSON.stringify(a.attrs?.[name] ?? null) === JSON.stringify(b.attrs?.[name] ?? null);
  return Object.keys({ ...a.attrs, ...b.attrs }).every(same);
}

/** Returns the number of containers that two paths have in common. */
export function sharedDepth(a: Block[] = [], b: Block[] = []): number {
  let depth = 0;
  while (depth < a.length && a[depth].key === b[depth]?.key) depth++;
  return depth;
}

export const sameMarks = (a: Marks, b: Marks): boolean => a === b || markNames.every((name) => a[name] === b[name]);

export const sameChar = (a: Char, b: Char): boolean => a.key === b.key && a.text === b.text && sameMarks(a.marks, b.marks);

export const sameChars = (a: Char[], b: Char[]): boolean => a === b || (a.length === b.length && a.every((char, i) => sameChar(char, b[i])));

const sameBlock = (a: Block, b: Block) => a === b || (a.key === b.key && sameMarkup(a, b));

/** Reports whether two leaves differ at most in their characters. */
export const sameFrame = (a: Leaf, b: Leaf): boolean =>
  sameBlock(a, b) && (a.path === b.path || (a.path.length === b.path.length && a.path.every((block, i) => sameBlock(block, b.path[i]))));

/**
 * Returns the indexes of the leaves whose characters differ among some versions of a document, provided that nothing else does.
 * That is so while users type. The versions share the other leaves, so this reads none of their characters.
 */
export function editedLeaves(first: Leaf[], ...others: Leaf[][]): number[] | undefined {
  if (others.some((leaves) => leaves.length !== first.length)) return undefined;
  const edited: number[] = [];
  for (let i = 0; i < first.length; i++) {
    for (const leaves of others) {
      if (leaves[i] === first[i]) continue;
      if (!sameFrame(leaves[i], first[i]) || leaves[i].joined !== first[i].joined) return undefined;
      if (edited.at(-1) !== i && !sameChars(leaves[i].chars, first[i].chars)) edited.push(i);
    }
  }
  return edited;
}

export function marksOf(list: readonly { name: string; href: unknown }[]): Marks {
  if (list.length === 0) return noMarks;
  return Object.fromEntries(list.map(({ name, href }) => [name, typeof href === "string" ? href : ""]));
}

// The keys of what the node does not have yet. Those of the node are hexadecimal, or not negative.
let lastLocal = 0;
export const newCharKey = (): number => --lastLocal;
export const newBlockKey = (): string => `local${--lastLocal}`;

/** Returns the empty paragraph that the schema demands at the start of a container. It is stored only once it has text. */
export function filler(path: Block[]): Leaf {
  return { key: `filler ${path.at(-1)?.key ?? ""}`, type: "paragraph", path, chars: [] };
}

export const isFiller = (leaf: Leaf): boolean => leaf.key.startsWith("filler");

export const withoutFillers = (leaves: Leaf[]): Leaf[] => leaves.filter((leaf) => !isFiller(leaf));

/** Returns leaves that are valid in the editor's schema. */
export function withFillers(leaves: Leaf[]): Leaf[] {
  const filled: Leaf[] = [];
  for (const leaf of leaves) {
    for (let depth = 0; depth < leaf.path.length; depth++) {
      const block = leaf.path[depth];
      const opens = block.type === "listItem" && filled.at(-1)?.path[depth]?.key !== block.key;
      if (opens && (leaf.path[depth + 1] ?? leaf).type !== "paragraph") filled.push(filler(leaf.path.slice(0, depth + 1)));
    }
    filled.push(leaf);
  }
  return filled.length > 0 ? filled : [filler([])];
}

/** Returns the keys of all containers and leaves. */
export function blockKeysOf(leaves: Leaf[]): Set<Key> {
  const keys = new Set<Key>();
  for (const leaf of leaves) {
    for (const container of leaf.path) keys.add(container.key);
    keys.add(leaf.key);
  }
  return keys;
}

/** Returns the keys of all containers, leaves and characters. */
export function keysOf(leaves: Leaf[]): Set<Key> {
  const keys = blockKeysOf(leaves);
  for (const leaf of leaves) for (const char of leaf.chars) keys.add(char.key);
  return keys;
}

/** Whether a text has characters that the node lacks. Texts are never modified. */
const unsentTexts = new WeakMap<Char[], boolean>();

function hasUnsent(chars: Char[]): boolean {
  const known = unsentTexts.get(chars);
  if (known !== undefined) return known;
  const found = chars.some(({ key }) => key < 0);
  unsentTexts.set(chars, found);
  return found;
}

/** Replaces keys, and keeps the leaves that have none of them. A block's new key must be a text, and a character's a number. */
export function rename(leaves: Leaf[], keys: ReadonlyMap<Key, Key>): Leaf[] {
  if (keys.size === 0) return leaves;
  const isNamed = ({ key }: Block | Char) => keys.has(key);
  const renamed = <T extends Block | Char>(x: T): T => (isNamed(x) ? { ...x, key: keys.get(x.key) } : x);
  const namesStored = [...keys.keys()].some((key) => typeof key === "number" && key >= 0);
  return leaves.map((leaf) => {
    const joined = leaf.joined && String(keys.get(leaf.joined) ?? leaf.joined);
    const chars = (namesStored || hasUnsent(leaf.chars)) && leaf.chars.some(isNamed) ? leaf.chars.map(renamed) : leaf.chars;
    const path = leaf.path.some(isNamed) ? leaf.path.map(renamed) : leaf.path;
    const same = !isNamed(leaf) && path === leaf.path && chars === leaf.chars && joined === leaf.joined;
    return same ? leaf : { ...renamed(leaf), path, chars, joined };
  });
}

/** Returns the keys of the fewest leaves that must move to put those that `before` and `after` share in the same order. */
export function movedLeaves(before: Leaf[], after: Leaf[]): Set<string> {
  interface Chain {
    key: string;
    index: number;
    previous?: Chain;
  }
  const indexes = new Map(before.map((leaf, i) => [leaf.key, i]));
  const moved = new Set<string>();
  const chains: Chain[] = []; // for each length, the ascending chain that ends lowest
  for (const { key } of after) {
    const index = indexes.get(key);
    if (index === undefined) continue;
    moved.add(key);
    const length = chains.findLastIndex((chain) => chain.index < index) + 1;
    chains[length] = { key, index, previous: chains[length - 1] };
  }
  for (let link = chains.at(-1); link; link = link.previous) moved.delete(link.key);
  return moved;
}

/** Groups leaves by their containers, of which it leaves out the outermost `depth`. */
export function toTrees(leaves: Leaf[], depth = 0): Tree[] {
  const roots: Tree[] = [];
  for (const leaf of leaves) {
    let siblings = roots;
    for (const block of leaf.path.slice(depth)) {
      if (siblings.at(-1)?.block.key !== block.key) siblings.push({ block, chars: [], children: [] });
      siblings = siblings[siblings.length - 1].children;
    }
    siblings.push({ block: leaf, chars: leaf.chars, children: [] });
  }
  return roots;
}

export function toLeaves(trees: Tree[], path: Block[] = []): Leaf[] {
  return trees.flatMap(({ block, chars, children }) =>
    children.length > 0 ? toLeaves(children, [...path, block]) : [{ ...block, path, chars }],
  );
}

export function toJSON({ block, chars, children }: Tree): JSONContent {
  const content = children.length > 0 ? children.map(toJSON) : inlineJSON(block, chars);
  return { type: block.type, attrs: block.attrs, content };
}

export function inlineJSON(block: Block, chars: Char[]): JSONContent[] {
  const content: JSONContent[] = [];
  let open: { node: { text: string }; marks: Marks } | undefined;
  for (const { text, marks } of chars) {
    if (text === "\n" && block.type !== "codeBlock") {
      content.push({ type: "hardBreak", marks: marksJSON(marks) });
      open = undefined;
    } else if (open && sameMarks(open.marks, marks)) {
      open.node.text += text;
    } else {
      const node = { type: "text", text, marks: marksJSON(marks) };
      content.push(node);
      open = { node, marks };
    }
  }
  return content;
}

function marksJSON(marks: Marks): JSONContent["marks"] {
  const present = markNames.filter((name) => marks[name] !== undefined);
  return present.map((type) => (type === "link" ? { type, attrs: { href: marks.link } } : { type }));
}
