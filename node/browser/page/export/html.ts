// Writes HTML that needs nothing else. It builds elements in an inert document, so users' text stays text.
import { altOf, type Content, contentOf, hrefOf, type Images, letteringOf, missingImage, numberOf, startOf, textOf } from "./content.ts";

const tags = new Map(
  Object.entries({
    paragraph: "p", blockquote: "blockquote", bulletList: "ul", listItem: "li", horizontalRule: "hr", hardBreak: "br",
    table: "table", tableRow: "tr", tableCell: "td", tableHeader: "th",
    bold: "strong", italic: "em", strike: "s", underline: "u", code: "code",
  }),
);

const style = `
body { max-width: 46rem; margin: 2rem auto; padding: 0 1rem; font: 16px/1.6 system-ui, sans-serif; overflow-wrap: break-word; }
p { white-space: pre-wrap; }
img { max-width: 100%; }
pre { padding: 0.8rem; background: #8882; white-space: pre-wrap; }
blockquote { margin-left: 0; padding-left: 1rem; border-left: 3px solid #8888; }
table { display: block; overflow-x: auto; border-collapse: collapse; }
td, th { padding: 0.3rem 0.6rem; border: 1px solid #8888; text-align: left; vertical-align: top; }
:is(li, td, th) > p { margin: 0; }
`;

class Builder {
  readonly document = window.document.implementation.createHTMLDocument();

  constructor(private readonly images: Images) {}

  element(tag: string, attributes: Record<string, string | number | undefined>, ...children: (Node | string)[]): HTMLElement {
    const element = this.document.createElement(tag);
    for (const [name, value] of Object.entries(attributes)) {
      if (value !== undefined) element.setAttribute(name, String(value));
    }
    element.append(...children);
    return element;
  }

  build(node: Content): Node | string {
    const children = () => contentOf(node).map((child) => this.build(child));
    const unlessOne = (name: string) => (numberOf(node, name) === 1 ? undefined : numberOf(node, name));
    switch (node.type) {
      case "text":
        return this.marked(node);
      case "heading":
        return this.element(`h${Math.min(Math.max(numberOf(node, "level"), 1), 6)}`, {}, ...children());
      case "codeBlock":
        return this.element("pre", {}, this.element("code", {}, textOf(node)));
      case "orderedList":
        return this.element("ol", { start: startOf(node) === 1 ? undefined : startOf(node), type: letteringOf(node) }, ...children());
      case "image": {
        const src = this.images.get(String(node.attrs?.src));
        return this.element("p", {}, src ? this.element("img", { src, alt: altOf(node) }) : missingImage(node));
      }
      default: {
        const attributes = { colspan: unlessOne("colspan"), rowspan: unlessOne("rowspan") };
        return this.element(tags.get(node.type ?? "") ?? "div", attributes, ...children());
      }
    }
  }

  private marked({ text = "", marks = [] }: Content): Node | string {
    return marks.reduceRight<Node | string>((inner, mark) => {
      const href = hrefOf(mark);
      const tag = href ? "a" : tags.get(mark.type);
      return tag ? this.element(tag, { href }, inner) : inner;
    }, text);
  }
}

/** Returns the HTML of one block. */
export function blockToHTML(block: Content, images: Images): string {
  const builder = new Builder(images);
  return builder.element("div", {}, builder.build(block)).innerHTML;
}

export function toHTML(title: string, blocks: Content[], images: Images): string {
  const builder = new Builder(images);
  const { head, body, documentElement } = builder.document;
  head.append(
    builder.element("meta", { charset: "utf-8" }),
    builder.element("meta", { name: "viewport", content: "width=device-width, initial-scale=1" }),
    builder.element("title", {}, title),
    builder.element("style", {}, style),
  );
  for (const block of blocks) body.append("\n", builder.build(block));
  return `<!doctype html>\n${documentElement.outerHTML}\n`;
}
