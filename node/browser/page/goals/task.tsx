// The form of a task.
import { clip, firstElement, hex } from "../bytes.ts";
import { useFollowed } from "../read.ts";
import { NumberField, type Option, options, SelectField, TitleField } from "../records/fields.tsx";
import { Links } from "../records/links.tsx";
import { NeedAdder } from "../records/needs.tsx";
import { Group, keepFocus, Tag } from "../records/parts.tsx";
import { useSpace, useWrite } from "../state.ts";
import type { Summary } from "../views.ts";
import { IconButton, maxTitle } from "../widgets.tsx";
import { formatDay, formatSpan } from "./days.ts";
import { DeadlineField, PriorityField, useUpdate } from "./editing.tsx";
import { limit, statusNames, useScope } from "./plan.ts";
import type { Card, MapEdge } from "./views.ts";

const maxDays = 1000;

export function TaskForm({ card }: { card: Card }) {
  const readOnly = !useSpace().canWrite;
  const { plan } = useScope();
  const write = useWrite();
  const { task } = card;
  const update = useUpdate("task", task);
  const milestones = useFollowed("view_progress", card.goal ? { goal: card.goal.element, limit } : undefined)?.milestones ?? [];
  const move = (part_of?: Uint8Array) => write("move the task", "move_task", { task, part_of });
  const bar = plan.timeline.bars.find((bar) => hex(bar.task) === hex(task));
  return (
    <>
      <div class="record-fields">
        <TitleField label="Title" value={card.title} readOnly={readOnly} save={(title) => update({ title })} />
        <SelectField label="Status" value={card.status} readOnly={readOnly} save={(status) => update({ status })}>
          {options(Object.entries(statusNames))}
        </SelectField>
        <PriorityField priority={card.priority} readOnly={readOnly} update={update} />
        <NumberField label="Estimate, days" max={maxDays} value={card.estimate} readOnly={readOnly} save={(estimate) => update({ estimate })} />
        <NumberField label="Spent, days" max={maxDays} value={card.spent} readOnly={readOnly} save={(spent) => update({ spent })} />
        <DeadlineField deadline={card.deadline} readOnly={readOnly} update={update} />
        <AssigneeField card={card} />
        <ElementField label="Goal" current={card.goal} choices={plan.goals.map(({ goal, title }) => [goal, title])} save={move} />
        <ElementField
          label="Milestone"
          current={card.part_of?.type === "Milestone" ? card.part_of : null}
          choices={milestones.map(({ milestone, title }) => [milestone, title])}
          save={(milestone) => move(milestone ?? card.goal?.element)}
        />
        <ElementField
          wide
          label="Waits for the event"
          current={card.event}
          choices={plan.events.filter(({ status }) => status === "planned").map(({ event, title, start }) => [event, start ? `${title}, ${formatDay(start)}` : title])}
          save={(event) => write("schedule the task", "schedule_task", { task, event })}
        />
      </div>
      {bar && (
        <p class="muted">
          {`At the earliest: ${formatSpan(bar.start, bar.finish)} `}
          {bar.late && <Tag tone="bad">Misses its deadline</Tag>}
        </p>
      )}
      <Dependencies task={task} />
      <Links element={task} links={card.links} hints={card.hints} />
    </>
  );
}

interface ElementFieldProps {
  label: string;
  current: Summary | null;
  choices: [Uint8Array, string][];
  /** Without an element it clears the field. */
  save: (element?: Uint8Array) => Promise<unknown>;
  wide?: boolean;
}

function ElementField({ label, current, choices, save, wide }: ElementFieldProps) {
  const { canWrite } = useSpace();
  const value = current ? hex(current.element) : "";
  const offered = choices.map(([id, title]): Option => [hex(id), title]);
  if (current && !offered.some(([id]) => id === value)) offered.push([value, current.title]);
  const choose = (choice: string) => save(choices.find(([id]) => hex(id) === choice)?.[0]);
  return (
    <SelectField label={label} value={value} wide={wide} readOnly={!canWrite} save={choose}>
      {options([["", "None"], ...offered])}
    </SelectField>
  );
}

/** Offers the members, and the resources that stand for none. */
function AssigneeField({ card }: { card: Card }) {
  const { canWrite, members, nameOf, hasSuccession } = useSpace();
  const resources = useScope().plan.resources.filter(({ user }) => !user);
  const write = useWrite();
  const { task, owner, assignee } = card;
  const users = members.map(({ user }) => user);
  if (assignee && !users.some((user) => hex(user) === hex(assignee))) users.push(assignee);
  const shortName = (user: Uint8Array) => clip(nameOf(user), maxTitle);
  const offered = hasSuccession ? users : users.filter((user) => !resources.some(({ name }) => name === shortName(user)));
  /** Before charter version 3, a member gets a resource of the same name. */
  const assignByName = async (name: string) => {
    const created = await write("assign the task", "create_resource", { name });
    return created && write("assign the task", "assign_task", { task, resource: firstElement(created.body.op as Uint8Array) });
  };
  const assign = (choice: string) => {
    const user = users.find((user) => hex(user) === choice);
    if (!user) return write("assign the task", "assign_task", { task, resource: resources.find(({ resource }) => hex(resource) === choice)?.resource });
    return hasSuccession ? write("assign the task", "assign_member", { task, user }) : assignByName(shortName(user));
  };
  const chosen = assignee ?? owner?.element;
  return (
    <SelectField label="Assignee" value={chosen ? hex(chosen) : ""} readOnly={!canWrite} save={assign}>
      {options([["", "Nobody"], ...resources.map(({ resource, name }): Option => [hex(resource), name]), ...offered.map((user): Option => [hex(user), nameOf(user)])])}
    </SelectField>
  );
}

function Dependencies({ task }: { task: Uint8Array }) {
  const { client, canWrite } = useSpace();
  const { plan, open } = useScope();
  const write = useWrite();
  const id = hex(task);
  const remove = ({ task, depends_on }: MapEdge) => {
    keepFocus();
    void write("remove the dependency", "remove_dependency", { task, depends_on });
  };
  const row = (edge: MapEdge, other: Uint8Array) => (
    <li key={hex(other)}>
      <span>
        <button type="button" class="record-name" onClick={() => open(other)}>
          {plan.titleOf(hex(other))}
        </button>
      </span>
      {plan.cards.get(hex(other))?.status === "done" && <Tag tone="good">Done</Tag>}
      {edge.suspended && <Tag tone="warn">Suspended</Tag>}
      {canWrite && <IconButton icon="close" label={`Remove the dependency with ${plan.titleOf(hex(other))}`} onClick={() => remove(edge)} />}
    </li>
  );
  const before = plan.edges.filter((edge) => hex(edge.task) === id);
  const after = plan.edges.filter((edge) => hex(edge.depends_on) === id);
  const candidates = [...plan.cards].map(([other, { title }]): Option => [other, title]).sort((a, b) => a[1].localeCompare(b[1]));
  const add = (needed: string) => client.write("add_dependency", { task, depends_on: plan.cards.get(needed)?.task });
  return (
    <>
      <Group title="Comes after">
        {before.length === 0 && <p class="muted">It waits for no other task.</p>}
        <ul class="record-list">{before.map((edge) => row(edge, edge.depends_on))}</ul>
        {canWrite && <NeedAdder noun="dependency" element={id} needs={plan} candidates={candidates} add={add} />}
      </Group>
      {after.length > 0 && (
        <Group title="Comes before">
          <ul class="record-list">{after.map((edge) => row(edge, edge.task))}</ul>
        </Group>
      )}
      {[...before, ...after].some((edge) => edge.suspended) && (
        <p class="notice">Dependencies that were added at the same time form a circle. The newest has no effect until one of them is removed.</p>
      )}
    </>
  );
}
