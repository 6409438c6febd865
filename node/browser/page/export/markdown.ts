// Writes GitHub's Markdown. What that lacks, such as underlining and merged cells, is HTML within it.
import type { BlockContent, PhrasingContent, TableRow } from "mdast";
import { gfmStrikethroughToMarkdown } from "mdast-util-gfm-strikethrough";
import { gfmTableToMarkdown } from "mdast-util-gfm-table";
import { toMarkdown as serialize, type Unsafe } from "mdast-util-to-markdown";
import { altOf, type Content, contentOf, hrefOf, type Images, letteringOf, type Mark, missingImage, numberOf, startOf, textOf } from "./content.ts";
import { blockToHTML } from "./html.ts";

const html = (value: string) => ({ type: "html", value }) as const;

const lineBreak = html("<br>");

/** An empty line would end the HTML. */
const asHTML = (node: Content, images: Images) => html(blockToHTML(node, images).replaceAll("\n", "&#10;"));

/** GitHub makes links of more addresses than the page does, and would take the backslashes that escape text into them. */
const noAutolinks: Unsafe[] = [
  { before: "[Ww]{3}", character: ".", inConstruct: "phrasing", notInConstruct: "link" },
  { character: ":", after: "//", inConstruct: "phrasing", notInConstruct: "link" },
];

/** CommonMark's largest number of a list item. */
const maxItemNumber = 999_999_999;

function wrap(mark: Mark, children: PhrasingContent[]): PhrasingContent[] {
  const url = hrefOf(mark);
  if (url) return [{ type: "link", url, children }];
  if (mark.type === "bold") return [{ type: "strong", children }];
  if (mark.type === "italic") return [{ type: "emphasis", children }];
  if (mark.type === "strike") return [{ type: "delete", children }];
  return mark.type === "underline" ? [html("<u>"), ...children, html("</u>")] : children;
}

const keyOf = (mark: Mark) => `${mark.type} ${hrefOf(mark)}`;

/** Neighbours with the same mark share it, since Markdown cannot close a mark and open it again at once. */
function phrasing(nodes: Content[]): PhrasingContent[] {
  const written: PhrasingContent[] = [];
  for (let at = 0; at < nodes.length; ) {
    const { type, text = "", marks = [] } = nodes[at];
    const mark = marks.find(({ type }) => type !== "code");
    if (!mark) {
      if (type === "hardBreak") written.push(lineBreak);
      else written.push({ type: marks.length > 0 ? "inlineCode" : "text", value: text });
      at++;
      continue;
    }
    const isIt = (other: Mark) => keyOf(other) === keyOf(mark);
    const run = [];
    for (; nodes.at(at)?.marks?.some(isIt); at++) run.push({ ...nodes[at], marks: nodes[at].marks?.filter((other) => !isIt(other)) });
    written.push(...wrap(mark, phrasing(run)));
  }
  return written;
}

/** Markdown's own line break cannot end a paragraph or a mark, and the serializer spoils one before HTML. */
function paragraph(node: Content): BlockContent {
  const content = contentOf(node);
  const parts = phrasing(content.slice(0, content.findLastIndex((part) => textOf(part).trim() !== "") + 1));
  const precedesHTML = (at: number) => parts.find((part, i) => i > at && part !== lineBreak)?.type === "html";
  return { type: "paragraph", children: parts.map((part, at) => (part === lineBreak && !precedesHTML(at) ? { type: "break" } : part)) };
}

const isSimple = (cell: Content) =>
  numberOf(cell, "colspan") === 1 && numberOf(cell, "rowspan") === 1 && cell.content?.length === 1 && cell.content[0].type === "paragraph";

function table(node: Content, images: Images): BlockContent {
  const rows = (node.content ?? []).map(({ content = [] }) => content);
  if (!rows.flat().every(isSimple)) return asHTML(node, images);
  const row = (cells: Content[]): TableRow => ({
    type: "tableRow",
    children: cells.map((cell) => ({ type: "tableCell", children: phrasing(contentOf(cell.content?.[0] ?? {})) })),
  });
  const hasHeader = rows[0]?.every(({ type }) => type === "tableHeader");
  return { type: "table", children: [...(hasHeader ? [] : [row([])]), ...rows.map(row)] };
}

function block(node: Content, images: Images): BlockContent {
  const { type, attrs, content = [] } = node;
  const blocks = (nodes: Content[] = []) => nodes.map((child) => block(child, images));
  switch (type) {
    case "heading":
      return { type, depth: Math.min(Math.max(numberOf(node, "level"), 1), 6) as 1, children: phrasing(contentOf(node)) };
    case "codeBlock":
      return { type: "code", lang: typeof attrs?.language === "string" ? attrs.language : undefined, value: textOf(node) };
    case "horizontalRule":
      return { type: "thematicBreak" };
    case "blockquote":
      return { type, children: blocks(content) };
    case "bulletList":
    case "orderedList": {
      const start = startOf(node);
      const numbersFit = start >= 0 && start + content.length - 1 <= maxItemNumber;
      if (!numbersFit || letteringOf(node)) return asHTML(node, images);
      const children = content.map((item) => ({ type: "listItem" as const, spread: (item.content?.length ?? 0) > 1, children: blocks(item.content) }));
      return { type: "list", ordered: type === "orderedList", start, spread: false, children };
    }
    case "table":
      return table(node, images);
    case "image": {
      const url = images.get(String(attrs?.src));
      return { type: "paragraph", children: [url ? { type, url, alt: altOf(node) } : { type: "text", value: missingImage(node) }] };
    }
    default:
      return paragraph(node);
  }
}

export function toMarkdown(blocks: Content[], images: Images): string {
  const children = blocks.filter((node) => node.type !== "paragraph" || textOf(node).trim() !== "").map((node) => block(node, images));
  const extensions = [gfmTableToMarkdown(), gfmStrikethroughToMarkdown()];
  return serialize({ type: "root", children }, { bullet: "-", resourceLink: true, unsafe: noAutolinks, extensions });
}
