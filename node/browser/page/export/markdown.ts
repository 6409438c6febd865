// Writes GitHub's Markdown. What that lacks, such as underlining and merged cells, is HTML within it.
import type { BlockContent, PhrasingContent, TableRow } from "mdast";
import { gfmStrikethroughToMarkdown } from "mdast-util-gfm-strikethrough";
import { gfmTableToMarkdown } from "mdast-util-gfm-table";
import { toMarkdown as serialize } from "mdast-util-to-markdown";
import { altOf, type Content, hrefOf, type Images, type Mark, missingImage, numberOf, textOf } from "./content.ts";
import { blockToHTML } from "./html.ts";

const html = (value: string) => ({ type: "html", value }) as const;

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
function phrasing(nodes: Content[], inCell = false): PhrasingContent[] {
  const written: PhrasingContent[] = [];
  for (let at = 0; at < nodes.length; ) {
    const { type, text = "", marks = [] } = nodes[at];
    const mark = marks.find(({ type }) => type !== "code");
    if (!mark) {
      if (type === "hardBreak") written.push(inCell ? html("<br>") : { type: "break" });
      else written.push({ type: marks.length > 0 ? "inlineCode" : "text", value: text });
      at++;
      continue;
    }
    const isIt = (other: Mark) => keyOf(other) === keyOf(mark);
    const run = [];
    for (; nodes.at(at)?.marks?.some(isIt); at++) run.push({ ...nodes[at], marks: nodes[at].marks?.filter((other) => !isIt(other)) });
    written.push(...wrap(mark, phrasing(run, inCell)));
  }
  return written;
}

const isSimple = (cell: Content) =>
  numberOf(cell, "colspan") === 1 && numberOf(cell, "rowspan") === 1 && cell.content?.length === 1 && cell.content[0].type === "paragraph";

function table(node: Content, images: Images): BlockContent {
  const rows = (node.content ?? []).map(({ content = [] }) => content);
  if (!rows.flat().every(isSimple)) return html(blockToHTML(node, images).replaceAll("\n", "&#10;")); // an empty line would end the HTML
  const row = (cells: Content[]): TableRow => ({
    type: "tableRow",
    children: cells.map((cell) => ({ type: "tableCell", children: phrasing(cell.content?.[0].content ?? [], true) })),
  });
  const hasHeader = rows[0]?.every(({ type }) => type === "tableHeader");
  return { type: "table", children: [...(hasHeader ? [] : [row([])]), ...rows.map(row)] };
}

function block(node: Content, images: Images): BlockContent {
  const { type, attrs, content = [] } = node;
  const blocks = (nodes: Content[] = []) => nodes.map((child) => block(child, images));
  switch (type) {
    case "heading":
      return { type, depth: Math.min(Math.max(numberOf(node, "level"), 1), 6) as 1, children: phrasing(content, true) };
    case "codeBlock":
      return { type: "code", lang: typeof attrs?.language === "string" ? attrs.language : undefined, value: textOf(node) };
    case "horizontalRule":
      return { type: "thematicBreak" };
    case "blockquote":
      return { type, children: blocks(content) };
    case "bulletList":
    case "orderedList": {
      const children = content.map((item) => ({ type: "listItem" as const, spread: (item.content?.length ?? 0) > 1, children: blocks(item.content) }));
      return { type: "list", ordered: type === "orderedList", start: numberOf(node, "start"), spread: false, children };
    }
    case "table":
      return table(node, images);
    case "image": {
      const url = images.get(String(attrs?.src));
      return { type: "paragraph", children: [url ? { type, url, alt: altOf(node) } : { type: "text", value: missingImage(node) }] };
    }
    default:
      return { type: "paragraph", children: phrasing(content) };
  }
}

export function toMarkdown(blocks: Content[], images: Images): string {
  const children = blocks.filter((node) => node.type !== "paragraph" || textOf(node) !== "").map((node) => block(node, images));
  return serialize({ type: "root", children }, { bullet: "-", extensions: [gfmTableToMarkdown(), gfmStrikethroughToMarkdown()] });
}
