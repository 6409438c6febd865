// The frame of a dashboard's card, and the cards about activity, which the whole space and each feed have.
import type { ComponentChildren } from "preact";
import { hex } from "../bytes.ts";
import { ElementLink, nounOf } from "../elements.tsx";
import { Icon, type IconName } from "../icons.tsx";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { count } from "../widgets.tsx";
import type { Activity } from "./views.ts";

/** How many rows a card shows. */
export const maxRows = 5;

interface Props {
  title: string;
  icon: IconName;
  /** The section to which the title leads. */
  section?: string;
  /** List items, or nothing while they are not known. */
  rows: ComponentChildren[] | undefined;
  empty: string;
  /** How many there are, if `rows` has only some. */
  total?: number;
  children?: ComponentChildren;
}

export function Card({ title, icon, section, rows, empty, total = rows?.length ?? 0, children }: Props) {
  const shown = rows?.slice(0, maxRows) ?? [];
  return (
    <section class="hub-card" aria-label={title}>
      <h3>
        <Icon name={icon} />
        {section ? <a href={routeTo(section)}>{title}</a> : title}
      </h3>
      {rows?.length === 0 && <p class="muted">{empty}</p>}
      {shown.length > 0 && <ul>{shown}</ul>}
      {total > shown.length && <p class="muted">and {total - shown.length} more</p>}
      {children}
    </section>
  );
}

/** A bar that repeats a number beside it. */
export function Bar({ value, of }: { value: number; of: number }) {
  return <span class="hub-bar" aria-hidden="true" style={{ "--part": `${of > 0 ? (100 * value) / of : 0}%` }} />;
}

/** The resource of a member who was given a task has no name. */
const standsForMember = ({ type, title }: { type: string; title: string }) => type === "Resource" && title === "";

export function Projects({ activity }: { activity: Activity }) {
  const projects = activity.by_project.filter(({ project }) => project.state === "live" && project.type !== "UserIdentity" && !standsForMember(project));
  const rows = projects.slice(0, maxRows).map(({ project, count: n }) => (
    <li key={hex(project.element)}>
      <ElementLink to={project} /> <small>{count(n, "event")}</small>
      <Bar value={n} of={projects[0].count} />
    </li>
  ));
  return <Card title="Activity by project" icon="hub" rows={rows} empty="Nothing has happened lately." />;
}

/** These types are parts of something else, and have no name that would tell the user which. */
const unnamed = new Set(["Block", "Section", "MediaStream", "ProgressRecord", "Subscription", "UserIdentity"]);

export function Priorities({ activity }: { activity: Activity }) {
  const rows = activity.priorities.filter(({ subject }) => !unnamed.has(subject.type) && !standsForMember(subject)).slice(0, maxRows).map(({ subject }) => (
    <li key={hex(subject.element)}>
      <ElementLink to={subject} /> <small>{nounOf(subject.type)}</small>
    </li>
  ));
  return <Card title="Priorities" icon="numbers" rows={rows} empty="What is new, busy or mentions you comes first here." />;
}

/** The signed digests, each of which ends a period. */
export function Periods({ activity: { digests, pending } }: { activity: Activity }) {
  const { nameOf, canWrite } = useSpace();
  const write = useWrite();
  const rows = digests.filter(({ exact, events }) => events > 0 || !exact).map(({ digest, author, exact, events }) => (
    <li key={hex(digest)}>
      <span>Signed by {nameOf(author)}</span> <small>{exact ? count(events, "event") : "Not exact, so ignored"}</small>
    </li>
  ));
  return (
    <Card title="Signed digests" icon="checks" rows={rows} empty="A signed digest ends a period. Older events then weigh less in the priorities.">
      <p class="hub-card-end">
        <span class="muted">{pending > 0 ? `${count(pending, "event")} in no digest yet` : "All events are covered"}</span>
        {canWrite && pending > 0 && <button onClick={() => void write("sign a digest", "publish_digest", {})}>Sign one now</button>}
      </p>
    </Card>
  );
}
