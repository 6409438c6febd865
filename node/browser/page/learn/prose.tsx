// Shows a document's content for reading.
import type { JSONContent } from "@tiptap/core";
import { type ComponentChild, h } from "preact";
import { isSafeLink } from "../links.ts";

const tags = new Map(
  Object.entries({
    paragraph: "p",
    blockquote: "blockquote",
    bulletList: "ul",
    listItem: "li",
    tableRow: "tr",
    horizontalRule: "hr",
    hardBreak: "br",
    bold: "strong",
    italic: "em",
    underline: "u",
    strike: "s",
    code: "code",
  }),
);

const whole = (value: unknown): number | undefined => (Number.isSafeInteger(value) ? (value as number) : undefined);

function marked(text: ComponentChild, { type, attrs }: NonNullable<JSONContent["marks"]>[number]): ComponentChild {
  const href: unknown = attrs?.href;
  if (type === "link" && typeof href === "string" && isSafeLink(href)) return h("a", { href, target: "_blank", rel: "noopener noreferrer" }, text);
  return h(tags.get(type) ?? "span", null, text);
}

function render({ type = "", attrs, content, marks = [], text }: JSONContent): ComponentChild {
  const children = content?.map(render);
  switch (type) {
    case "text":
      return marks.reduce<ComponentChild>(marked, text);
    case "heading":
      return h(`h${Math.min(Math.max(whole(attrs?.level) ?? 1, 1), 6)}`, null, children);
    case "orderedList":
      return <ol start={whole(attrs?.start)}>{children}</ol>;
    case "codeBlock":
      return h("pre", null, h("code", null, children));
    case "table":
      return h("div", { class: "tableWrapper" }, h("table", null, h("tbody", null, children)));
    case "tableCell":
    case "tableHeader":
      return h(type === "tableCell" ? "td" : "th", { colSpan: whole(attrs?.colspan), rowSpan: whole(attrs?.rowspan) }, children);
    case "image":
      return <div class="image-box" role="img" aria-label={`Image: ${String(attrs?.alt || attrs?.title || "no description")}`} />;
    default:
      return h(tags.get(type) ?? "div", null, children);
  }
}

export function Prose({ content }: { content: JSONContent[] }) {
  return <div class="prose lesson-prose">{content.map(render)}</div>;
}
