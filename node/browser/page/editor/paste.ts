// Prepares pasted HTML for the editor's schema. What that lacks becomes text as in an import, or is named in a notice.
import { Plugin } from "@tiptap/pm/state";
import { isSafeLink } from "../links.ts";
import { tell } from "../state.ts";

const plain = [..."0123456789+-−=()ni"];
const scripts = { "^": [..."⁰¹²³⁴⁵⁶⁷⁸⁹⁺⁻⁻⁼⁽⁾ⁿⁱ"], _: [..."₀₁₂₃₄₅₆₇₈₉₊₋₋₌₍₎ₙᵢ"] };

type Script = keyof typeof scripts;

/** As Script.Write in internal/jobs/parsers/flow: m² and H₂O, or x^(n+k) where Unicode lacks a character. */
function inScript(text: string, script: Script): string {
  const forms = [...text].map((letter) => scripts[script].at(plain.includes(letter) ? plain.indexOf(letter) : plain.length));
  return forms.includes(undefined) ? `${script}(${text})` : forms.join("");
}

/** Signs such as †, references such as [4], and the endings of English ordinals read rightly on the baseline. */
function staysAsItIs(text: string, before: string, script: Script): boolean {
  return !/[\p{L}\p{N}+\-−]/u.test(text) || /^\[.*\]$/s.test(text) || (script === "^" && /\d$/.test(before) && /^(st|nd|rd|th)$/.test(text));
}

function scriptOf({ localName, style }: HTMLElement): Script | undefined {
  if (localName === "sup" || style.verticalAlign === "super") return "^";
  return localName === "sub" || style.verticalAlign === "sub" ? "_" : undefined;
}

function textBefore(node: Node): string {
  for (let at: Node | null = node; at; at = at.parentNode) {
    if (at.previousSibling) return at.previousSibling.textContent ?? "";
  }
  return "";
}

function writeScripts(root: HTMLElement): void {
  for (const element of [...root.querySelectorAll<HTMLElement>("sup, sub, :is(span, a, font)[style]")].reverse()) {
    const script = scriptOf(element);
    const whole = element.textContent;
    const text = whole.trim();
    if (!script || staysAsItIs(text, textBefore(element), script)) continue;
    const link = element.querySelector("a");
    (link?.textContent === whole ? link : element).replaceChildren(whole.replace(text, () => inScript(text, script)));
  }
}

/** Returns MathML on one line. An unknown structure is name(a, b). */
function lineOf(element: Element): string {
  const parts = [...element.children].map(lineOf);
  const [first = "", second = "", third = ""] = parts;
  const group = (text: string) => (/^([\d.,]+|\p{L})$/u.test(text) ? text : `(${text})`);
  const lines: Record<string, string | undefined> = {
    mfrac: `(${group(first)}/${group(second)})`,
    msqrt: `√${group(parts.join(""))}`,
    msup: first + inScript(second, "^"),
    msub: first + inScript(second, "_"),
    msubsup: first + inScript(second, "_") + inScript(third, "^"),
    semantics: first,
  };
  if (parts.length === 0) return element.textContent.trim();
  if (["math", "mrow", "mstyle", "mpadded"].includes(element.localName)) return parts.join("");
  return Object.hasOwn(lines, element.localName) ? String(lines[element.localName]) : `${element.localName.slice(1)}(${parts.join(", ")})`;
}

const box = (checked: boolean) => (checked ? "☒ " : "☐ ");

/** Puts a box before an item's text, which may begin in a paragraph. */
function tick(item: Element, checked: boolean): void {
  const texts = item.ownerDocument.createTreeWalker(item, NodeFilter.SHOW_TEXT);
  while (texts.nextNode() && texts.currentNode.textContent?.trim() === "");
  const first = texts.currentNode;
  if (first.nodeType === Node.TEXT_NODE) first.textContent = box(checked) + (first.textContent ?? "").trimStart();
  else item.append(box(checked));
}

/** The checklists of GitHub, TipTap and Google Docs, and the fields of forms. */
function writeFields(root: HTMLElement): void {
  for (const item of root.querySelectorAll("li[aria-checked], li[data-checked]")) {
    item.querySelector(":scope > label, :scope > input, :scope > img[aria-roledescription]")?.remove();
    tick(item, (item.getAttribute("aria-checked") ?? item.getAttribute("data-checked")) === "true");
  }
  for (const input of root.querySelectorAll("input")) {
    if (input.type === "checkbox" || input.type === "radio") input.replaceWith(box(input.hasAttribute("checked")));
    else input.replaceWith(["password", "hidden", "file"].includes(input.type) ? "" : input.value);
  }
  for (const select of root.querySelectorAll("select")) select.replaceWith([...select.selectedOptions].map(({ text }) => text).join(", "));
}

/** Browsers copy a page's colours onto all text, so only a second one means something. */
function varies(root: HTMLElement, property: "color" | "backgroundColor"): boolean {
  const values = new Set<string>();
  const texts = root.ownerDocument.createTreeWalker(root, NodeFilter.SHOW_TEXT);
  while (texts.nextNode()) {
    let holder = texts.currentNode.parentElement;
    if (!texts.currentNode.textContent?.trim() || holder?.closest("a, pre, code, style")) continue;
    while (holder && !holder.style?.[property]) holder = holder.parentElement;
    values.add(holder?.style[property] ?? "");
  }
  return values.size > 1;
}

function lossesIn(root: HTMLElement): string[] {
  const has = (selector: string) => root.querySelector(selector) !== null;
  const losses = {
    "images (copy each by itself, or insert its file)": has("img:not([aria-roledescription=checkbox])"),
    drawings: has("svg:not([aria-hidden=true]), canvas"),
    "video, sound and embedded pages": has("video, audio, iframe, embed, object"),
    "the layout of formulas": has("math"),
    "colours of text": varies(root, "color"),
    highlighting: has("mark") || varies(root, "backgroundColor"),
    "alignment of text": has("center, [align=center], [align=right], [style*='text-align:center'], [style*='text-align: center']"),
    "links that are no web or mail addresses": [...root.querySelectorAll("a[href]")].some((link) => !isSafeLink(link.getAttribute("href") ?? "")),
  };
  return Object.entries(losses).flatMap(([what, lost]) => (lost ? what : []));
}

/** DOMParser's documents run no script and load nothing. A copy from this editor has nothing to convert, and stays as it is. */
function prepare(html: string): string {
  const beginsInTable = /^\s*(<meta[^>]*>\s*)*<t(r|d|h|head|body)\b/i.test(html);
  const { body, documentElement } = new DOMParser().parseFromString(beginsInTable ? `<table>${html}</table>` : html, "text/html");
  const losses = lossesIn(body);
  if (losses.length > 0) tell(`The paste could not keep ${new Intl.ListFormat("en").format(losses)}.`);
  for (const meta of documentElement.querySelectorAll("meta")) meta.remove(); // ProseMirror seeks copied cells in the first element
  const before = body.outerHTML;
  for (const rendering of body.querySelectorAll(".katex-mathml + .katex-html")) rendering.remove(); // it repeats the MathML
  for (const math of body.querySelectorAll("math")) math.replaceWith(lineOf(math));
  writeFields(body);
  writeScripts(body);
  return body.outerHTML === before ? html : documentElement.outerHTML;
}

export const pastePlugin = (): Plugin => new Plugin({ props: { transformPastedHTML: prepare } });
