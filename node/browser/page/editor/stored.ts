// Reads the node's view of a document.
import type { JSONContent } from "@tiptap/core";
import { hex } from "../bytes.ts";
import { type Block, type Char, holdsText, type Key, type Leaf, marksOf } from "./model.ts";

/** The reply to `view_document` with `characters`. */
export interface DocumentView {
  exists?: boolean;
  document: Uint8Array;
  content: JSONContent;
  blocks: { block: Uint8Array; type: string; text: string; characters: Uint8Array; placeholder?: boolean }[];
}

/** How requests name a block. */
export interface Address {
  block: Uint8Array;
  expect: Uint8Array;
}

/** A state of the document on the node. */
export interface Stored {
  leaves: Leaf[];
  addresses: Map<string, Address>;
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

function characterKeys(runs: Uint8Array): number[] {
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

/** Joins `content` with `blocks`, which lists the same nodes except the paragraphs that the node only shows. */
export function readView(view: DocumentView): Stored {
  const stored: Stored = { leaves: [], addresses: new Map() };
  const documentId = hex(view.document);
  let next = 0;
  const visit = (nodes: JSONContent[], path: Block[]) => {
    for (let i = 0; i < nodes.length; i++) {
      const node = nodes[i];
      const listed = view.blocks.at(next);
      if (!listed || listed.type !== node.type) continue; // a filler
      next++;
      const id = hex(listed.block);
      const address = { block: listed.block, expect: listed.characters };
      const block = { key: id === documentId ? unmarkedKey : id, type: listed.type, attrs: safeAttrs(node) };
      stored.addresses.set(block.key, address);
      if (holdsText(block)) {
        stored.leaves.push({ ...block, path, chars: readChars(node, listed.characters), placeholder: listed.placeholder });
      } else if (listed.text === "" && node.content?.length) {
        visit(node.content, [...path, block]);
      } else {
        stored.leaves.push({ ...block, path, chars: [] });
        if (listed.text === "" || listed.type === "tableRow") continue;
        stored.leaves.push({ key: `stray ${id}`, type: "paragraph", path, chars: readChars(nodes[++i], listed.characters) });
        stored.addresses.set(`stray ${id}`, address);
      }
    }
  };
  visit(view.content.content ?? [], []);
  return stored;
}

/** Returns a function that reports whether an operation created a block or a character. */
export function createdBy(op: Uint8Array): (key: Key) => boolean {
  const prefix = hex(op);
  const first = operationNumber(op);
  return (key) => (typeof key === "string" ? key.startsWith(prefix) : key >= first && key < first + maxOffset);
}
