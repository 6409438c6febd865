// Finds the part of a document that a lesson shows.
import type { JSONContent } from "@tiptap/core";
import { hex, operationOf } from "../bytes.ts";
import type { Link } from "../records/links.tsx";
import type { Lesson } from "./views.ts";

/** The label of a lesson's links to its text, as `build_course` writes it. */
export const sourceLabel = "source";

/** Reports whether a link leads to a text that the lesson's teacher has added. */
export const isSource = ({ texts }: Lesson, { reference, direction, state, type }: Link): boolean =>
  direction === "out" && texts.some((text) => hex(text) === hex(reference)) && (state !== "live" || ["Document", "Section", "Block"].includes(type));

export const sourcesOf = (lesson: Lesson): Link[] => lesson.links.filter((link) => isSource(lesson, link));

/** The parts of `view_document` that a lesson needs. Only `exists` is there if that is false. */
export interface Source {
  exists?: boolean;
  title: string;
  content: JSONContent;
  blocks: { block: Uint8Array; links: Link[] }[];
  /** All headings, in reading order. */
  sections?: { section: Uint8Array; title: string; level: number }[];
}

/** The most lessons of `build_course`. The agent joins neighbouring sections until a course has no more. */
const maxBuiltLessons = 24;

/**
 * Returns the content from a link's heading to the next of its level, or to an earlier one that begins another lesson. If
 * sections were joined, only another lesson ends it. It returns nothing if the document has no such heading.
 * `links` are the sources of all the course's lessons, and `headingOf` gives the block that one leads to.
 */
export function excerpt(source: Source, link: Link, links: Link[], headingOf: (link: Link) => string): JSONContent[] | undefined {
  const headings = source.sections ?? [];
  const first = headings.findIndex(({ section }) => hex(section) === headingOf(link));
  if (first < 0) return undefined;

  // The headings of built lessons that were deleted since still end the lesson before.
  const isSibling = ({ reference }: Link) => operationOf(reference) === operationOf(link.reference);
  const builtBlocks = source.blocks.filter((block) => block.links.some(isSibling)).map(({ block }) => hex(block));
  const built = new Set([...builtBlocks, ...links.filter(isSibling).map(headingOf)]);
  const starts = new Set([...built, ...links.map(headingOf)]);
  const joined = built.size >= maxBuiltLessons;
  const next = headings.findIndex(({ section, level }, i) => i > first && (starts.has(hex(section)) || (!joined && level <= headings[first].level)));

  const content = between(source.content.content ?? [], first, next < 0 ? Infinity : next);
  while (content.length > 1 && content.at(-1)?.type === "heading") content.pop(); // the title of the next chapter
  return content;
}

const containers = new Set(["blockquote", "bulletList", "orderedList", "listItem", "table", "tableRow", "tableCell", "tableHeader"]);

/** Returns the blocks from the heading with the index `first` to before that with `end`, within their containers. */
function between(content: JSONContent[], first: number, end: number): JSONContent[] {
  let heading = -1;
  const keep = (node: JSONContent): JSONContent[] => {
    if (containers.has(node.type ?? "")) {
      const kept = (node.content ?? []).flatMap(keep);
      return kept.length > 0 ? [{ ...node, content: kept }] : [];
    }
    if (node.type === "heading") heading++;
    return heading >= first && heading < end ? [node] : [];
  };
  return content.flatMap(keep);
}
