// The input of the exports: documents as the node shows them, and builders that put other things into the same form.
import type { JSONContent } from "@tiptap/core";
import { isSafeLink, splitLinks } from "../links.ts";

export type Content = JSONContent;

/** By an image's `src`, the address under which an export has it. */
export type Images = ReadonlyMap<string, string>;

export type Inline = Content | string;

const lines = (text: string): Content[] => text.split("\n").flatMap((line) => [{ type: "hardBreak" }, { type: "text", text: line }]).slice(1);

const inlines = (parts: Inline[]): Content[] => parts.flatMap<Content>((part) => (typeof part === "string" ? lines(part) : [part]));

export const paragraph = (...parts: Inline[]): Content => ({ type: "paragraph", content: inlines(parts) });

export const heading = (level: number, text: string): Content => ({ type: "heading", attrs: { level }, content: [{ type: "text", text: text || "Untitled" }] });

export const bold = (text: string): Content => ({ type: "text", text, marks: [{ type: "bold" }] });

export const quote = (...content: Content[]): Content => ({ type: "blockquote", content });

/** Returns no block if there are no items. */
export const list = (items: Content[]): Content[] =>
  items.length === 0 ? [] : [{ type: "bulletList", content: items.map((item) => ({ type: "listItem", content: [item] })) }];

export function table(header: string[], rows: string[][]): Content[] {
  const row = (type: string, cells: string[]) => ({ type: "tableRow", content: cells.map((text) => ({ type, content: [paragraph(text)] })) });
  return rows.length === 0 ? [] : [{ type: "table", content: [row("tableHeader", header), ...rows.map((cells) => row("tableCell", cells))] }];
}

export const encodePath = (path: string): string => path.split("/").map(encodeURIComponent).join("/");

/** A link to another file of an archive. No document can have its mark. */
export const fileLink = (text: string, path: string): Content => ({ type: "text", text: text || "Untitled", marks: [{ type: "file", attrs: { href: encodePath(path) } }] });

export type Mark = NonNullable<Content["marks"]>[number];

/** Returns the address of a mark, if it is a link that may be followed. */
export function hrefOf({ type, attrs }: Mark): string | undefined {
  const href = String(attrs?.href);
  return type === "file" || (type === "link" && isSafeLink(href)) ? href : undefined;
}

/** Returns a block's content without empty texts, and with a link for each address outside links and code. */
export function contentOf({ content = [] }: Content): Content[] {
  const split = (node: Content): Content[] => {
    const { text, marks = [] } = node;
    if (!text || marks.some((mark) => mark.type === "code" || hrefOf(mark))) return [node];
    return splitLinks(text).map(({ text, link }) => ({ type: "text", text, marks: link ? [...marks, { type: "link", attrs: { href: text } }] : marks }));
  };
  return content.flatMap<Content>(split).filter(({ text }) => text !== "");
}

export const altOf = ({ attrs }: Content): string => String(attrs?.alt || attrs?.title || "");

/** What stands for an image whose content is not at hand. */
export const missingImage = (image: Content): string => `[Image not available${altOf(image) && `: ${altOf(image)}`}]`;

export const imagesIn = (nodes: Content[] = []): Content[] => nodes.flatMap<Content>((node) => (node.type === "image" ? [node] : imagesIn(node.content)));

export const textOf = ({ type, text, content = [] }: Content): string => (type === "hardBreak" ? "\n" : (text ?? content.map(textOf).join("")));

/** Returns a level or a span among a block's attributes, or 1. */
export const numberOf = ({ attrs }: Content, name: string): number => Math.trunc(Number(attrs?.[name] ?? 1)) || 1;

/** Returns a list's first number, which may be 0 or less. */
export const startOf = ({ attrs }: Content): number => (Number.isInteger(attrs?.start) ? Number(attrs?.start) : 1);

/** Returns HTML's `type` of a list that counts in letters or Roman numerals. */
export const letteringOf = ({ attrs }: Content): string | undefined => ["a", "A", "i", "I"].find((type) => type === attrs?.type);
