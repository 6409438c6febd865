// What the card of each kind of hint shows.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { formatEnd } from "../goals/days.ts";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { count } from "../widgets.tsx";
import { elementOf, listOf, numberOf, partsOf, plainText, textOf } from "./values.ts";

export interface Card {
  title: string;
  body: ComponentChildren;
  /** The models or heuristics that made it. */
  method: string;
}

const sectionOf = new Map([["Document", "documents"], ["Goal", "goals"], ["Course", "learn"], ["Channel", "chat"]]);

function Named({ element, type, title }: { element: unknown; type: unknown; title: unknown }) {
  const section = sectionOf.get(textOf(type));
  const { roomTitles } = useSpace();
  const id = elementOf(element);
  const name = (id && roomTitles.get(hex(id))) || textOf(title) || "Untitled";
  return section && id ? <a href={routeTo(section, id)}>{name}</a> : <span>{name}</span>;
}

function Items({ list, show }: { list: unknown; show: (item: Record<string, unknown>) => ComponentChildren }) {
  const items = listOf(list).map((item, i) => <li key={i}>{show(partsOf(item))}</li>);
  return items.length > 0 ? <ul>{items}</ul> : null;
}

function Chips({ texts }: { texts: string[] }) {
  const chips = texts.map((text, i) => (
    <span key={i} class="chip">
      {text}
    </span>
  ));
  return chips.length > 0 ? <p class="chips">{chips}</p> : null;
}

function SuggestedLink({ from, link }: { from: unknown; link: Record<string, unknown> }) {
  const write = useWrite();
  const [linked, setLinked] = useState(false);
  const add = async () => setLinked((await write("add the link", "add_link", { from: elementOf(from), to: elementOf(link.element) })) !== undefined);
  return (
    <span class="suggested">
      <Named element={link.element} type={link.type} title={link.title} />
      <span class="muted">{textOf(link.type)}</span>
      {useSpace().canWrite && (
        <button type="button" aria-label={`Link to ${textOf(link.title)}`} disabled={linked} onClick={() => void add()}>
          {linked ? "Linked" : "Link"}
        </button>
      )}
    </span>
  );
}

function summary(value: Record<string, unknown>): Card {
  const methods = partsOf(value.methods);
  const classes = Object.entries(partsOf(value.classes)).filter(([name]) => ["question", "task", "problem"].includes(name));
  const body = (
    <>
      <p>{textOf(value.text)}</p>
      {classes.length > 0 && <p class="muted">{classes.map(([name, n]) => count(numberOf(n), name)).join(", ")}</p>}
      <Chips texts={listOf(value.topics).map(textOf)} />
    </>
  );
  const named = ["text", "classes", "topics"].filter((part) => textOf(methods[part])).map((part) => `${part}: ${textOf(methods[part])}`);
  return { title: `Summary of ${count(numberOf(value.messages), "message")}`, body, method: named.join("; ") || "heuristics" };
}

function digest(value: Record<string, unknown>): Card {
  const document = (d: Record<string, unknown>) => (
    <>
      <Named element={d.document} type="Document" title={d.title} />: {listOf(d.sentences).map(textOf).join(" ")}
    </>
  );
  const body = (
    <>
      <p>{textOf(value.headline)}</p>
      <Items list={value.highlights} show={(h) => <Named element={h.about} type={h.type} title={h.title} />} />
      <Items list={value.documents} show={document} />
      <Chips texts={listOf(value.keywords).map(textOf)} />
    </>
  );
  return { title: "Digest", body, method: textOf(value.method) || "word counts" };
}

function forecast(value: Record<string, unknown>): Card {
  const body = (
    <>
      <p>
        Likely done by <strong>{formatEnd(numberOf(value.p50))}</strong>, and nine times in ten by {formatEnd(numberOf(value.p90))}.
      </p>
      <Items list={value.priorities} show={(t) => `${textOf(t.title)} decides the finish in ${numberOf(t.critical)} % of the simulations`} />
      <Items list={value.estimates} show={(t) => `${textOf(t.title)} will take about ${count(numberOf(t.days), "day")}`} />
    </>
  );
  return { title: "Forecast", body, method: `simulation, from ${count(numberOf(value.history), "finished task")}` };
}

export function cardOf(kind: string, raw: unknown): Card {
  const value = partsOf(raw);
  const method = textOf(value.method);
  switch (kind) {
    case "summary":
      return typeof raw === "string" ? { title: "Summary", body: <p>{raw}</p>, method } : summary(value);
    case "digest":
      return digest(value);
    case "forecast":
      return forecast(value);
    case "class":
      return { title: textOf(raw), body: null, method: "perceptron" };
    case "intent":
      return { title: textOf(value.class), body: null, method };
    case "completion":
      return { title: "Continuation", body: <p>{textOf(value.text) || "It found nothing to add."}</p>, method: method || "n-grams" };
    case "outline": {
      const show = (s: Record<string, unknown>) => (
        <>
          {textOf(s.title) || "Untitled"} <span class="muted">{[count(numberOf(s.words), "word"), textOf(s.keywords)].filter(Boolean).join(" · ")}</span>
        </>
      );
      return { title: "Sections and keywords", body: <Items list={raw} show={show} />, method: "word counts" };
    }
    case "origin":
      return { title: "Drafted by an agent", body: <p>Check the lessons before others rely on them.</p>, method };
    case "route": {
      const show = (r: Record<string, unknown>) => (
        <>
          “{textOf(r.text)}” may belong in <Named element={r.channel} type="Channel" title={r.name} />
        </>
      );
      return { title: "Other channels", body: <Items list={value.routes} show={show} />, method };
    }
    case "links": {
      const show = (link: Record<string, unknown>) => <SuggestedLink key={String(elementOf(link.element))} from={value.about} link={link} />;
      const body = listOf(value.links).length > 0 ? <Items list={value.links} show={show} /> : <p>Nothing else here seems related.</p>;
      return { title: "Suggested links", body, method };
    }
    default:
      return { title: kind, body: <p>{plainText(raw)}</p>, method };
  }
}
