// Reads the node's view of a document.
import type { JSONContent } from "@tiptap/core";
import type { Fields } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { type Block, type Char, holdsText, type Key, type Leaf, marksOf, sameChars, sameFrame, sameMarkup } from "./model.ts";

/** The reply to `view_document` with `characters`. */
export interface DocumentView {
  exists?: boolean;
  document: Uint8Array;
  content: JSONContent;
  blocks: Listed[];
}

interface Listed {
  block: Uint8Array;
  type: string;
  text: string;
  characters: Uint8Array;
  placeholder?: boolean;
}

/** Returns the fields of the editor's `view_document`. */
export const viewFields = (document: Uint8Array): Fields => ({ document, characters: true, starts: false, limit: 1000 });

/** A state of the document on the node. */
export interface Stored {
  leaves: Leaf[];
  /** By key. */
  blocks: Map<string, StoredBlock>;
}

/** A block, and what it was read from. */
interface StoredBlock {
  listed: Listed;
  node: JSONContent;
  path: Block[];
  /** A container has the path of its children instead. */
  leaf?: Leaf;
  inside?: Block[];
}

/** Returns the `expect` of a request about some blocks. */
export function charactersOf(stored: Stored | undefined, keys: string[]): Uint8Array {
  const parts = keys.flatMap((key) => stored?.blocks.get(key)?.listed.characters ?? []);
  const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let size = 0;
  for (const part of parts) {
    all.set(part, size);
    size += part.length;
  }
  return all;
}

/** Concurrent edits can leave text in an image or a rule. It is shown as a paragraph, which cannot be split or merged. */
export const isStray = (leaf: Leaf | undefined): boolean => leaf?.key.startsWith("stray") ?? false;

/** Text before the first marker is a paragraph with the document's id. Nothing can be inserted before it. */
export const unmarkedKey = "unmarked";

const runBytes = 16;

/** A character's key is this number of its operation, plus its offset there. */
function operationNumber(id: Uint8Array): number {
  return id.subarray(0, 6).reduce((sum, byte) => sum * 256 + byte, 0);
}

/** An operation holds fewer characters than this. */
const maxOffset = 1 << 17;

export function characterKeys(runs: Uint8Array): number[] {
  const keys: number[] = [];
  const numbers = new DataView(runs.buffer, runs.byteOffset, runs.length);
  for (let at = 0; at < runs.length; at += runBytes) {
    const first = operationNumber(runs.subarray(at)) + numbers.getUint32(at + 8);
    for (let i = 0; i < numbers.getUint32(at + 12); i++) keys.push(first + i);
  }
  return keys;
}

function readChars(node: JSONContent, runs: Uint8Array): Char[] {
  const keys = characterKeys(runs);
  const chars: Char[] = [];
  for (const inline of node.content ?? []) {
    // Of a link's attributes only href is kept: an author must not choose classes or targets in another user's page.
    const marks = marksOf((inline.marks ?? []).map((mark) => ({ name: mark.type, href: mark.attrs?.href as unknown })));
    for (const text of inline.text ?? "\n") chars.push({ key: keys[chars.length], text, marks });
  }
  return chars;
}

/** TipTap makes a class of a code block's language, so that must be one word. */
function safeAttrs({ type, attrs }: JSONContent): Block["attrs"] {
  return type === "codeBlock" && /\s/.test(String(attrs?.language)) ? undefined : attrs;
}

const topLevel: Block[] = [];

/** The ids of blocks in hexadecimal. A patched view has the same arrays as the one before. */
const names = new WeakMap<Uint8Array, string>();

function nameOf(id: Uint8Array): string {
  const known = names.get(id);
  if (known !== undefined) return known;
  const name = hex(id);
  names.set(id, name);
  return name;
}

/** Reads a block. Its leaf or its children's path is that of `old` if nothing in it differs. */
function readBlock(key: string, listed: Listed, node: JSONContent, path: Block[], old?: StoredBlock): StoredBlock {
  if (old?.listed === listed && old.node === node && old.path === path) return old;
  const block = { key, type: listed.type, attrs: safeAttrs(node) };
  if (!holdsText(block) && listed.text === "" && node.content?.length) {
    const same = old?.inside && old.path === path && sameMarkup(old.inside[path.length], block);
    return { listed, node, path, inside: same ? old.inside : [...path, block] };
  }
  const leaf = { ...block, path, chars: holdsText(block) ? readChars(node, listed.characters) : [], placeholder: listed.placeholder };
  const same = old?.leaf && sameFrame(old.leaf, leaf) && sameChars(old.leaf.chars, leaf.chars) && old.leaf.placeholder === leaf.placeholder;
  return { listed, node, path, leaf: same ? old.leaf : leaf };
}

/**
 * Joins `content` with `blocks`, which lists the same nodes except the paragraphs that the node only shows. The result shares
 * the leaves that are as in `before`, and reads only the parts of the view that a patch has replaced.
 */
export function readView(view: DocumentView, before?: Stored): Stored {
  const stored: Stored = { leaves: [], blocks: new Map() };
  const documentId = nameOf(view.document);
  let next = 0;
  const visit = (nodes: JSONContent[], path: Block[]) => {
    for (let i = 0; i < nodes.length; i++) {
      const node = nodes[i];
      const listed = view.blocks.at(next);
      if (!listed || listed.type !== node.type) continue; // a filler
      next++;
      const id = nameOf(listed.block);
      const key = id === documentId ? unmarkedKey : id;
      const read = readBlock(key, listed, node, path, before?.blocks.get(key));
      stored.blocks.set(key, read);
      if (!read.leaf) {
        visit(node.content ?? [], read.inside ?? path);
        continue;
      }
      stored.leaves.push(read.leaf);
      if (holdsText(read.leaf) || listed.text === "" || listed.type === "tableRow") continue;
      i++;
      stored.leaves.push({ key: `stray ${id}`, type: "paragraph", path, chars: readChars(nodes[i], listed.characters) });
      stored.blocks.set(`stray ${id}`, read);
    }
  };
  visit(view.content.content ?? [], topLevel);
  return stored;
}

/** Returns a function that reports whether an operation created a block or a character. */
export function createdBy(op: Uint8Array): (key: Key) => boolean {
  const prefix = hex(op);
  const first = operationNumber(op);
  return (key) => (typeof key === "string" ? key.startsWith(prefix) : key >= first && key < first + maxOffset);
}
