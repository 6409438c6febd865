// The panel with the details of a task, a goal, a milestone, an event or a resource.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { hex } from "../bytes.ts";
import { CheckField, NumberField, TitleField } from "../records/fields.tsx";
import { CopyLink } from "../spaces/links.tsx";
import { routeTo, useSpace } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import { IconButton } from "../widgets.tsx";
import { DayField, DeadlineField, type Kind, PriorityField, useManageable, useUpdate } from "./editing.tsx";
import { useScope } from "./plan.ts";
import { TaskForm } from "./task.tsx";
import type { Column, Created, Goal, Milestone, PlanEvent, Resource } from "./views.ts";

interface Found extends Created {
  kind: Kind;
  id: Uint8Array;
  title: string;
  form: ComponentChildren;
}

/** The open goal's columns may have tasks that the whole plan leaves out. */
function useFound(element: string, columns: Column[]): Found | undefined {
  const { nameOf } = useSpace();
  const { plan } = useScope();
  const is = (id: Uint8Array) => hex(id) === element;
  const card = plan.cards.get(element) ?? columns.flatMap(({ cards }) => cards).find(({ task }) => is(task));
  if (card) return { kind: "task", creator: card.creator, id: card.task, title: card.title, form: <TaskForm card={card} /> };
  const goal = plan.goals.find(({ goal }) => is(goal));
  if (goal) return { kind: "goal", creator: goal.creator, id: goal.goal, title: goal.title, form: <GoalForm goal={goal} /> };
  const milestone = plan.timeline.milestones.find(({ milestone }) => is(milestone));
  if (milestone) return { kind: "milestone", creator: milestone.creator, id: milestone.milestone, title: milestone.title, form: <MilestoneForm milestone={milestone} /> };
  const event = plan.events.find(({ event }) => is(event));
  if (event) return { kind: "event", creator: event.creator, id: event.event, title: event.title, form: <EventForm event={event} /> };
  const resource = plan.resources.find(({ resource }) => is(resource));
  if (!resource) return undefined;
  const title = resource.user ? nameOf(resource.user) : resource.name;
  return { kind: "resource", creator: resource.creator, id: resource.resource, title, form: <ResourceForm resource={resource} /> };
}

const afterDeletion: Record<Kind, string> = {
  task: "",
  goal: "Its tasks stay, without a goal.",
  milestone: "Its tasks stay in the goal.",
  event: "Its tasks no longer wait for it.",
  resource: "Its tasks become unassigned.",
};

export function Details({ element, columns, close }: { element: string; columns: Column[]; close: () => void }) {
  const { canWrite } = useSpace();
  const discard = useDeletion();
  const found = useFound(element, columns);
  const manageable = useManageable(found);
  const panel = useRef<HTMLElement>(null);
  useLayoutEffect(() => panel.current?.focus(), []);

  const leave = () => {
    panel.current?.focus(); // a field saves when it loses the focus
    close();
  };
  const remove = async ({ kind, id }: Found) => {
    if (!(await discard({ noun: kind, element: id, consequence: afterDeletion[kind] }))) return;
    close();
    if (kind === "goal") location.hash = routeTo("goals");
  };
  return (
    <aside class="plan-details" aria-label="Details" ref={panel} tabIndex={-1} onKeyDown={(event) => event.key === "Escape" && leave()}>
      <div class="pane-header">
        <h2>{found?.kind ?? "Details"}</h2>
        {found && <CopyLink element={found.id} />}
        <IconButton icon="close" label="Close details" onClick={leave} />
      </div>
      <div class="plan-form">
        {found ? found.form : <p class="muted">This was deleted, or has not arrived yet.</p>}
        {found && canWrite && (
          <>
            {manageable && <button type="button" class="record-delete" onClick={() => void remove(found)}>{`Delete the ${found.kind}`}</button>}
            <small class="muted">
              {(manageable || found.kind === "task") && "Each change is saved at once."}
              {!manageable && ` Only its creator or an admin can ${found.kind === "task" ? "delete" : "change or delete"} this ${found.kind}.`}
            </small>
          </>
        )}
      </div>
    </aside>
  );
}

function GoalForm({ goal }: { goal: Goal }) {
  const readOnly = !useManageable(goal);
  const update = useUpdate("goal", goal.goal);
  return (
    <div class="record-fields">
      <TitleField label="Title" value={goal.title} readOnly={readOnly} save={(title) => update({ title })} />
      <PriorityField priority={goal.priority} readOnly={readOnly} update={update} />
      <DeadlineField deadline={goal.progress.deadline} readOnly={readOnly} update={update} />
    </div>
  );
}

function MilestoneForm({ milestone }: { milestone: Milestone }) {
  const readOnly = !useManageable(milestone);
  const update = useUpdate("milestone", milestone.milestone);
  return (
    <>
      <div class="record-fields">
        <TitleField label="Title" value={milestone.title} readOnly={readOnly} save={(title) => update({ title })} />
        <DeadlineField deadline={milestone.progress.deadline} readOnly={readOnly} update={update} />
      </div>
      <p class="muted">To add a task, open it and choose this milestone.</p>
    </>
  );
}

function EventForm({ event }: { event: PlanEvent }) {
  const readOnly = !useManageable(event);
  const update = useUpdate("event", event.event);
  return (
    <>
      <div class="record-fields">
        <TitleField label="Title" value={event.title} readOnly={readOnly} save={(title) => update({ title })} />
        <DayField label="Date" day={event.start} readOnly={readOnly} save={(start) => update({ start })} />
        <CheckField label="It has happened" value={event.status === "done"} readOnly={readOnly} save={(done) => update({ status: done ? "done" : "planned" })} />
      </div>
      <p class="muted">A task that waits for this event starts no earlier than its date.</p>
    </>
  );
}

function ResourceForm({ resource }: { resource: Resource }) {
  const { nameOf } = useSpace();
  const readOnly = !useManageable(resource);
  const update = useUpdate("resource", resource.resource);
  return (
    <div class="record-fields">
      <TitleField label="Name" value={resource.user ? nameOf(resource.user) : resource.name} readOnly={readOnly || resource.user !== undefined} save={(name) => update({ name })} />
      <NumberField label="Tasks at once" min={1} max={100} value={resource.capacity} readOnly={readOnly} save={(capacity) => update({ capacity })} />
    </div>
  );
}
