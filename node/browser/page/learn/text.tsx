// A lesson's text: the documents and sections that it links to.
import { useLayoutEffect, useMemo, useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { viewFields } from "../editor/stored.ts";
import { reach, useLoaded } from "../read.ts";
import type { Link } from "../records/links.tsx";
import { report, routeTo, useSpace } from "../state.ts";
import { excerpt, type Source, sourcesOf } from "./excerpt.ts";
import { Prose } from "./prose.tsx";
import { type Lesson, lessonsOf, type Syllabus } from "./views.ts";

export function LessonText({ syllabus, lesson }: { syllabus: Syllabus; lesson: Lesson }) {
  const all = useMemo(() => lessonsOf(syllabus).flatMap(sourcesOf), [syllabus]);
  const sources = sourcesOf(lesson);
  if (sources.length === 0) return <p class="muted">The teacher has not added a text to this lesson.</p>;
  return (
    <>
      {sources.map((link) => (
        <LinkedText key={hex(link.reference)} link={link} all={all} />
      ))}
    </>
  );
}

const gone = <p class="notice">A text of this lesson was deleted, or has not arrived yet.</p>;

function LinkedText({ link, all }: { link: Link; all: Link[] }) {
  const { client } = useSpace();
  const find = async () => (link.type === "Document" ? link.element : ((await reach(client, hex(link.element), "->block_of:64 Document")) ?? null));
  const document = useLoaded(link.state, find, [all]);
  if (link.state !== "live" || document === null) return gone;
  return document ? <DocumentPart key={hex(document)} document={document} link={link} all={all} /> : null;
}

function DocumentPart({ document, link, all }: { document: Uint8Array; link: Link; all: Link[] }) {
  const { client } = useSpace();
  const [source, setSource] = useState<Source>();
  // With the editor's fields, the two share one subscription.
  useLayoutEffect(
    () => client.subscribe("view_document", viewFields(document), (body) => setSource(body as unknown as Source), (denial) => report("load the lesson's text", denial)),
    [],
  );

  // A block that became a heading later has a Section of its own, which leads to it.
  const headings = new Set(source?.sections?.map(({ section }) => hex(section)));
  const apart = source ? all.filter(({ type, element }) => type === "Section" && !headings.has(hex(element))).map(({ element }) => hex(element)) : [];
  const readBlocks = () => Promise.all(apart.map((section) => reach(client, section, "->block_of Block")));
  const blocks = useLoaded(apart.join(), readBlocks);
  const headingOf = ({ element }: Link) => hex(blocks?.[apart.indexOf(hex(element))] ?? element);

  if (!source || !blocks) return null;
  const content = source.exists && (link.type === "Document" ? source.content.content : excerpt(source, link, all, headingOf));
  if (!content) return gone;
  return (
    <article aria-label="Lesson text">
      <Prose document={document} content={content} />
      <small class="muted">
        From <a href={routeTo("documents", document)}>{source.title || "Untitled"}</a>
      </small>
    </article>
  );
}
