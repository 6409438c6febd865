// The figures of a goal or of all tasks, and the lists of milestones, events and resources.
import type { ComponentChildren } from "preact";
import type { Fields } from "../../src/client.ts";
import { Hints } from "../agents/hints.tsx";
import { AgentButton } from "../agents/run.tsx";
import { firstElement, hex } from "../bytes.ts";
import { useFollowed } from "../read.ts";
import { Links } from "../records/links.tsx";
import { Figure, Group, Meter, Tag } from "../records/parts.tsx";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { count, Creator } from "../widgets.tsx";
import { formatDay, formatEnd } from "./days.ts";
import type { Kind } from "./editing.tsx";
import { isOverdue, limit, useScope } from "./plan.ts";
import { useTimeline } from "./timeline.tsx";
import type { Column, Goal, Progress, Timeline } from "./views.ts";

export function Dashboard({ columns }: { columns: Column[] }) {
  const { goal } = useScope();
  const timeline = useTimeline();
  if (!timeline) return null;
  return (
    <div class="record-page">
      <div>
        <Figures columns={columns} timeline={timeline} />
        {goal && <Forecast goal={goal} />}
        {goal ? <Milestones goal={goal} timeline={timeline} /> : <GoalList />}
        <Resources />
        <Events />
        {goal && <Links element={goal.goal} links={goal.links} hints={goal.hints.filter(({ kind }) => kind !== "forecast")} />}
      </div>
    </div>
  );
}

function Figures({ columns, timeline }: { columns: Column[]; timeline: Timeline }) {
  const { plan, goal } = useScope();
  const progress = goal?.progress;
  const cards = columns.flatMap((column) => column.cards);
  const countOf = (name: Column["name"]) => columns.find((column) => column.name === name)?.count ?? 0;
  const total = columns.reduce((sum, column) => sum + column.count, 0);
  const blocked = cards.filter((card) => card.blocked).length;
  const late = timeline.bars.filter((bar) => bar.late).length;
  const overdue = cards.filter((card) => isOverdue(card, plan.today)).length;
  const deadline = progress?.deadline ? `Due ${formatEnd(progress.deadline)}` : undefined;
  const lateness = progress?.late && `${deadline}: ${count(progress.finish - progress.deadline, "day")} late`;
  return (
    <div class="record-figures">
      {progress && <Figure label="Progress" value={`${progress.percent}%`} note={`${progress.work_done} of ${count(progress.work, "day")} of work`} />}
      <Figure label="Tasks done" value={`${countOf("done")} of ${total}`} note={`${countOf("doing")} in progress`} />
      <Figure
        label="Earliest finish"
        value={timeline.bars.length > 0 ? formatEnd(timeline.finish) : total > 0 ? "Done" : "No tasks"}
        note={lateness || deadline}
        tone={lateness ? "bad" : "plain"}
      />
      <Figure label="Blocked" value={String(blocked)} note="By other tasks" tone={blocked > 0 ? "warn" : "plain"} />
      <Figure label="Late tasks" value={String(late)} note={`${overdue} overdue already`} tone={late > 0 ? "bad" : "plain"} />
    </div>
  );
}

function Forecast({ goal }: { goal: Goal }) {
  const { today } = useScope().plan;
  const hints = goal.hints.filter(({ kind }) => kind === "forecast");
  return (
    <Group title="Outlook" tools={<AgentButton label="Forecast the finish" agent="forecast" args={{ goal: goal.goal, today }} />}>
      {hints.length === 0 && <p class="muted">An agent can forecast the finish from the time that finished tasks took, and from who is free.</p>}
      <Hints hints={hints} />
    </Group>
  );
}

/** Creates an element by its title, and opens its details. */
function Adder({ kind, fields }: { kind: Kind; fields: (title: string) => Fields }) {
  const { open } = useScope();
  const write = useWrite();
  const create = async (title: string) => {
    const accepted = await write(`create the ${kind}`, `create_${kind}`, fields(title));
    if (accepted) open(firstElement(accepted.body.op as Uint8Array));
    return accepted !== undefined;
  };
  return <Creator label={`New ${kind}`} create={create} />;
}

function Opener({ element, children }: { element: Uint8Array; children: ComponentChildren }) {
  const { open } = useScope();
  return (
    <button type="button" class="record-name accent" data-element={hex(element)} onClick={() => open(element)}>
      {children}
    </button>
  );
}

function ProgressRow({ title, progress, children }: { title: string; progress: Progress; children: ComponentChildren }) {
  const facts = [
    `${progress.done} of ${count(progress.tasks, "task")} done`,
    progress.done < progress.tasks && `earliest finish ${formatEnd(progress.finish)}`,
    progress.deadline > 0 && `due ${formatEnd(progress.deadline)}`,
  ];
  return (
    <li>
      <div>
        {children} {progress.late && <Tag tone="bad">Late</Tag>}
        {progress.status === "done" && <Tag tone="good">Done</Tag>}
        <p class="muted">{facts.filter(Boolean).join(" · ")}</p>
        <Meter label={`Progress of ${title}`} percent={progress.percent} />
      </div>
    </li>
  );
}

function GoalList() {
  const { goals } = useScope().plan;
  return (
    <Group title="Goals">
      {goals.length === 0 && <p class="muted">There are no goals yet. A goal has its own tasks, milestones and forecast.</p>}
      <ul class="rows">
        {goals.toSorted((a, b) => b.priority - a.priority).map(({ goal, title, progress }) => (
          <ProgressRow key={hex(goal)} title={title} progress={progress}>
            <a href={routeTo("goals", goal)}>{title}</a>
          </ProgressRow>
        ))}
      </ul>
    </Group>
  );
}

function Milestones({ goal, timeline: { milestones } }: { goal: Goal; timeline: Timeline }) {
  return (
    <Group title="Milestones">
      {milestones.length === 0 && <p class="muted">A milestone groups some of the goal's tasks under a deadline of their own.</p>}
      <ul class="rows">
        {milestones.map(({ milestone, title, progress }) => (
          <ProgressRow key={hex(milestone)} title={title} progress={progress}>
            <Opener element={milestone}>{title}</Opener>
          </ProgressRow>
        ))}
      </ul>
      <Adder kind="milestone" fields={(title) => ({ goal: goal.goal, title })} />
    </Group>
  );
}

function Resources() {
  const { nameOf } = useSpace();
  const { plan } = useScope();
  const resources = useFollowed("view_load", { today: plan.today, limit })?.resources ?? [];
  return (
    <Group title="Workload">
      <p class="muted">The people and other resources that tasks are assigned to, across all goals.</p>
      <ul class="rows">
        {resources.map(({ resource, name, user, capacity, tasks, work, peak, overloaded_days: overloaded }) => (
          <li key={hex(resource)}>
            <div>
              <Opener element={resource}>{user ? nameOf(user) : name}</Opener> {overloaded > 0 && <Tag tone="warn">{`Overloaded on ${count(overloaded, "day")}`}</Tag>}
              <p class="muted">{`${count(tasks, "open task")} · ${count(work, "day")} of work · up to ${peak} at once, and can do ${capacity}`}</p>
            </div>
          </li>
        ))}
      </ul>
      <Adder kind="resource" fields={(name) => ({ name })} />
    </Group>
  );
}

function Events() {
  const { events, today } = useScope().plan;
  return (
    <Group title="Events">
      <p class="muted">Dates that the tasks of any goal can wait for, such as a delivery.</p>
      <ul class="rows">
        {events.toSorted((a, b) => a.start - b.start).map(({ event, title, start, status }) => (
          <li key={hex(event)}>
            <div>
              <Opener element={event}>{title}</Opener> {status === "done" && <Tag tone="good">Happened</Tag>}
            </div>
            <span class="muted">{start > 0 ? formatDay(start) : "No date"}</span>
          </li>
        ))}
      </ul>
      <Adder kind="event" fields={(title) => ({ title, start: today })} />
    </Group>
  );
}
