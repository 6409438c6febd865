// The state of every application, from its own overview.
import type { VNode } from "preact";
import { hex } from "../bytes.ts";
import { ElementLink } from "../elements.tsx";
import { formatEnd, useToday } from "../goals/days.ts";
import { channelLabel, useChannels } from "../messenger/channels.tsx";
import { useRead } from "../read.ts";
import { routeTo, useSpace } from "../state.ts";
import { When } from "../times.tsx";
import type { Summary } from "../views.ts";
import { Badge, count } from "../widgets.tsx";
import { Bar, Card, maxRows, Priorities, Projects } from "./cards.tsx";
import type { HubView } from "./views.ts";

/** The node's limit for a list. */
const maxListed = 1000;

/** A task is due if its deadline is at most this many days away. */
const dueDays = 7;

export function Dashboard({ hub }: { hub: HubView }) {
  return (
    <div class="hub-cards overview">
      <Goals />
      <Tasks />
      <Unread />
      <Documents hub={hub} />
      <Courses />
      <Calls />
      <Projects activity={hub} />
      <Priorities activity={hub} />
    </div>
  );
}

interface Goal {
  goal: Uint8Array;
  title: string;
  priority: number;
  progress: { status: string; tasks: number; done: number; late: boolean };
}

function Goals() {
  const view = useRead<{ goals: Goal[] }>("view_goals", { today: useToday(), limit: maxListed });
  const isDone = ({ progress }: Goal) => Number(progress.status === "done");
  const goals = view?.goals.toSorted((a, b) => isDone(a) - isDone(b) || b.priority - a.priority);
  const rows = goals?.map(({ goal, title, progress }) => (
    <li key={hex(goal)}>
      <a href={routeTo("goals", goal)}>{title || "Untitled"}</a> {progress.late && progress.status !== "done" && <span class="chip priority-3">Late</span>}{" "}
      <small>{`${progress.done} of ${count(progress.tasks, "task")}`}</small>
      <Bar value={progress.done} of={progress.tasks} />
    </li>
  ));
  return <Card title="Goals" icon="goals" section="goals" rows={rows} empty="No goals yet." />;
}

interface Task {
  task: Uint8Array;
  title: string;
  /** The day after the last, or 0. */
  deadline: number;
  blocked: boolean;
}

function Tasks() {
  const today = useToday();
  const view = useRead<{ columns: { name: string; count: number; cards: Task[] }[] }>("view_kanban", { limit: maxListed });
  const open = view?.columns.filter(({ name }) => name !== "done");
  const isDue = ({ deadline }: Task) => deadline > 0 && deadline <= today + dueDays + 1;
  const urgency = (task: Task) => (isDue(task) ? task.deadline : Number.MAX_SAFE_INTEGER);
  const tasks = open?.flatMap(({ cards }) => cards).filter((task) => isDue(task) || task.blocked).sort((a, b) => urgency(a) - urgency(b));
  const rows = tasks?.slice(0, maxRows).map((task) => (
    <li key={hex(task.task)}>
      <a href={routeTo("goals", task.task)}>{task.title || "Untitled"}</a> {task.blocked && <span class="chip priority-2">Blocked</span>}{" "}
      {isDue(task) && task.deadline <= today && <span class="chip priority-3">Overdue</span>}
      {isDue(task) && task.deadline > today && <small>{task.deadline === today + 1 ? "Due today" : `Due ${formatEnd(task.deadline)}`}</small>}
    </li>
  ));
  return (
    <Card title="Tasks due or blocked" icon="check" section="goals" rows={rows} total={tasks?.length} empty="Nothing is blocked, or due within a week.">
      {open?.some((column) => column.count > column.cards.length) && <p class="muted">Of the {maxListed} most urgent tasks of each column.</p>}
    </Card>
  );
}

function Unread() {
  const channels = useChannels()?.filter(({ unread }) => unread > 0).sort((a, b) => b.unread_mentions - a.unread_mentions);
  const rows = channels?.map((card) => (
    <li key={hex(card.channel)}>
      <a href={routeTo("chat", card.channel)}>{channelLabel(card)}</a>{" "}
      {card.unread_mentions > 0 && <small>{count(card.unread_mentions, "mention")}</small>}
      <Badge unread={card.unread} />
    </li>
  ));
  return <Card title="Unread" icon="chat" section="chat" rows={rows} empty="You have read everything." />;
}

/** Those with the latest events come first, and then the newest. */
function Documents({ hub }: { hub: HubView }) {
  const { nameOf } = useSpace();
  const view = useRead<{ documents: { document: Uint8Array; title: string; words: number }[] }>("view_documents", { limit: maxRows });
  const rows = new Map<string, VNode>();
  for (const { project, author, time } of hub.items) {
    const key = hex(project.element);
    if (project.type !== "Document" || rows.has(key)) continue;
    rows.set(
      key,
      <li key={key}>
        <ElementLink to={project} />{" "}
        <small>
          <span class="label">{nameOf(author)}</span> <When time={time} />
        </small>
      </li>,
    );
  }
  for (const { document, title, words } of view?.documents.toReversed() ?? []) {
    const key = hex(document);
    if (rows.has(key)) continue;
    rows.set(
      key,
      <li key={key}>
        <a href={routeTo("documents", document)}>{title || "Untitled"}</a> <small>{count(words, "word")}</small>
      </li>,
    );
  }
  return <Card title="Recent documents" icon="documents" section="documents" rows={view && [...rows.values()].slice(0, maxRows)} empty="No documents yet." />;
}

interface Course {
  course: Uint8Array;
  title: string;
  standing: { percent: number; complete: boolean };
  next: { lesson: Summary | null } | null;
}

function Courses() {
  const view = useRead<{ courses: Course[]; count: number }>("view_courses", { limit: 50 });
  const stage = ({ standing }: Course) => (standing.complete ? 2 : standing.percent > 0 ? 0 : 1);
  const rows = view?.courses.toSorted((a, b) => stage(a) - stage(b)).map(({ course, title, standing, next }) => (
    <li key={hex(course)}>
      <a href={routeTo("learn", course)}>{title || "Untitled"}</a> <small>{standing.complete ? "Complete" : `${standing.percent}%`}</small>
      <Bar value={standing.percent} of={100} />
      {next?.lesson && !standing.complete && (
        <p class="muted label">
          Next: <ElementLink to={next.lesson} />
        </p>
      )}
    </li>
  ));
  return <Card title="Courses" icon="learn" section="learn" rows={rows} total={view?.count} empty="No courses yet." />;
}

function Calls() {
  const view = useRead<{ rooms: { room: Uint8Array; title: string; active_calls: number }[] }>("view_rooms", { limit: maxListed });
  const rows = view?.rooms.filter((room) => room.active_calls > 0).map(({ room, title, active_calls: calls }) => (
    <li key={hex(room)}>
      <a href={routeTo("messenger", room)}>{title || "Untitled"}</a> <span class="chip priority-1">{count(calls, "call")}</span>
    </li>
  ));
  return <Card title="Active calls" icon="messenger" section="messenger" rows={rows} empty="Nobody is in a call." />;
}
