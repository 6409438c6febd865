// The schedule of the open tasks as bars, with milestones and events.
import type { ComponentChildren } from "preact";
import { hex } from "../bytes.ts";
import { useFollowed } from "../read.ts";
import { Tag } from "../records/parts.tsx";
import { count, Empty } from "../widgets.tsx";
import { formatDay, formatEnd, formatSpan } from "./days.ts";
import { limit, useScope } from "./plan.ts";
import type { Bar, Milestone, PlanEvent, Timeline } from "./views.ts";

export function useTimeline(): Timeline | undefined {
  const { plan, goal } = useScope();
  const ofGoal = useFollowed("view_timeline", goal && { goal: goal.goal, today: plan.today, limit });
  return goal ? ofGoal : plan.timeline;
}

/** The days from `first` on that the chart shows, in `columns` equal steps. */
interface Axis {
  first: number;
  step: number;
}

const columns = 6;

/** Dates beyond twice the work's length, or a month, do not stretch the axis: one far date would squeeze all bars. */
function axisOf({ today, finish, bars, milestones, events }: Timeline): Axis {
  const horizon = finish + Math.max(finish - today, 30);
  const dates = [...bars.map((bar) => bar.deadline), ...milestones.map(({ progress }) => progress.deadline), ...events.map(({ start }) => start + 1)];
  const days = Math.max(finish, ...dates.filter((day) => day <= horizon)) - today;
  const step = Math.max(Math.ceil(days / columns), 1);
  return { first: today, step: step > 5 ? 7 * Math.ceil(step / 7) : step };
}

const percentOf = ({ step }: Axis, days: number) => `${(100 * days) / (step * columns)}%`;

function Stretch({ axis, kind, from, to }: { axis: Axis; kind: string; from: number; to: number }) {
  return <span class={`gantt-${kind}`} style={{ left: percentOf(axis, from - axis.first), width: percentOf(axis, to - from) }} />;
}

/** A mark for a day that the axis does not have is left out; the row's text has its date. */
function Mark({ axis, kind, day }: { axis: Axis; kind: string; day: number }) {
  const days = day - axis.first;
  if (days < 0 || days > axis.step * columns) return null;
  return <span class={`gantt-${kind}`} style={{ left: percentOf(axis, days) }} />;
}

function Row(props: { element: Uint8Array; title: string; facts: (string | false)[]; late?: boolean; children: ComponentChildren }) {
  const { opened, open } = useScope();
  const id = hex(props.element);
  return (
    <li>
      <button type="button" class={opened === id ? "gantt-row opened" : "gantt-row"} data-element={id} onClick={() => open(props.element)}>
        <span class="gantt-label">
          <span>
            {props.title} {props.late && <Tag tone="bad">Late</Tag>}
          </span>{" "}
          <small class="muted">{props.facts.filter(Boolean).join(" · ")}</small>
        </span>
        <span class="gantt-track">{props.children}</span>
      </button>
    </li>
  );
}

const due = (deadline: number) => deadline > 0 && `due ${formatEnd(deadline)}`;

function TaskRow({ axis, bar, critical }: { axis: Axis; bar: Bar; critical: boolean }) {
  const slack = critical ? "critical" : bar.slack > 0 ? `can slip ${count(bar.slack, "day")}` : "cannot slip";
  return (
    <Row element={bar.task} title={bar.title} late={bar.late} facts={[formatSpan(bar.start, bar.finish), slack, due(bar.deadline)]}>
      {bar.slack > 0 && <Stretch axis={axis} kind="slack" from={bar.finish} to={bar.finish + bar.slack} />}
      <Stretch axis={axis} kind={critical ? "bar critical" : "bar"} from={bar.start} to={bar.finish} />
      {bar.deadline > 0 && <Mark axis={axis} kind="deadline" day={bar.deadline} />}
    </Row>
  );
}

function MilestoneRow({ axis, milestone: { milestone, title, progress } }: { axis: Axis; milestone: Milestone }) {
  const ahead = progress.done < progress.tasks;
  const state = ahead ? formatEnd(progress.finish) : progress.tasks > 0 ? "reached" : "no tasks";
  return (
    <Row element={milestone} title={title} late={progress.late} facts={["Milestone", state, due(progress.deadline)]}>
      {ahead && <Mark axis={axis} kind="milestone" day={progress.finish} />}
      {progress.deadline > 0 && <Mark axis={axis} kind="deadline" day={progress.deadline} />}
    </Row>
  );
}

function EventRow({ axis, event: { event, title, start } }: { axis: Axis; event: PlanEvent }) {
  return (
    <Row element={event} title={title} facts={["Event", start > 0 ? formatDay(start) : "no date"]}>
      <Mark axis={axis} kind="event" day={start} />
    </Row>
  );
}

const legend = { "bar critical": "Critical path", bar: "Task", slack: "Can slip", deadline: "Deadline", milestone: "Milestone", event: "Event" };

export function TimelineChart() {
  const timeline = useTimeline();
  if (!timeline) return null;
  const { bars, milestones, events } = timeline;
  if (bars.length + milestones.length + events.length === 0) {
    return (
      <Empty icon="goals" title="Nothing to schedule">
        Open tasks appear here from today on, by their estimates and dependencies.
      </Empty>
    );
  }
  const axis = axisOf(timeline);
  const critical = new Set(timeline.critical_path.map(({ task }) => hex(task)));
  return (
    <>
      <div class="gantt" style={{ "--columns": columns }}>
        <div class="gantt-row gantt-axis">
          <strong>{bars.length > 0 ? `Earliest finish: ${formatEnd(timeline.finish)}` : "No open tasks"}</strong>
          <span class="gantt-ticks" aria-hidden="true">
            {Array.from({ length: columns }, (_, i) => (
              <small key={i}>{i === 0 ? "Today" : formatDay(axis.first + i * axis.step)}</small>
            ))}
          </span>
        </div>
        <ul aria-label="Timeline">
          {bars.map((bar) => (
            <TaskRow key={hex(bar.task)} axis={axis} bar={bar} critical={critical.has(hex(bar.task))} />
          ))}
          {milestones.map((milestone) => (
            <MilestoneRow key={hex(milestone.milestone)} axis={axis} milestone={milestone} />
          ))}
          {events.map((event) => (
            <EventRow key={hex(event.event)} axis={axis} event={event} />
          ))}
        </ul>
      </div>
      <p class="pane-footer gantt-legend" aria-hidden="true">
        {Object.entries(legend).map(([kind, text]) => (
          <span key={kind}>
            <span class={`gantt-${kind}`} /> {text}
          </span>
        ))}
      </p>
    </>
  );
}
