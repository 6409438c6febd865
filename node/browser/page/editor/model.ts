// A document as the node stores it: a sequence of leaf blocks, each a marker and its characters. Every block and character
// has a key, so that differences are found by identity and never guessed from equal letters. A block's type, attributes
// and container are fixed: changing one makes another block, which takes over the characters.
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
  /** Set on a stored leaf that, in the node's text, does not follow the leaf that is shown before it. */
  apart?: boolean;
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

export const sameMarks = (a: Marks, b: Marks): boolean => a === b || markNames.every((name) => a[name] === b[name]);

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

export function withoutFillers(leaves: Leaf[]): Leaf[] {
  return leaves.filter((leaf) => leaf.chars.length > 0 || !leaf.key.startsWith("filler"));
}

/** Returns the keys of all containers, leaves and characters. */
export function keysOf(leaves: Leaf[]): Set<Key> {
  const keys = new Set<Key>();
  for (const leaf of leaves) {
    for (const container of leaf.path) keys.add(container.key);
    keys.add(leaf.key);
    for (const char of leaf.chars) keys.add(char.key);
  }
  return keys;
}

/** Replaces keys. A block's new key must be a text, and a character's a number. */
export function rename(leaves: Leaf[], keys: ReadonlyMap<Key, Key>): Leaf[] {
  const renamed = <T extends Block | Char>(x: T): T => (keys.has(x.key) ? { ...x, key: keys.get(x.key) } : x);
  return leaves.map((leaf) => ({ ...renamed(leaf), path: leaf.path.map(renamed), chars: leaf.chars.map(renamed) }));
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
