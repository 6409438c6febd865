import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { Tag } from "../records/parts.tsx";
import { useSpace, useWrite } from "../state.ts";
import { useDeletion } from "../trash/deletion.tsx";
import { count, Creator, IconButton } from "../widgets.tsx";
import { formatEnd } from "./days.ts";
import { useManageable } from "./editing.tsx";
import { isOverdue, priorities, statusNames, useScope } from "./plan.ts";
import type { Card, Column } from "./views.ts";

type Stage = Column["name"];

const stageNames: Record<Stage, string> = { ...statusNames, planned: "Planned" };

/** The stages to the left and right. A task is planned by scheduling it for an event, so none can be moved there. */
const neighbours: Record<Stage, [Stage?, Stage?]> = {
  todo: [undefined, "doing"],
  planned: ["todo", "doing"],
  doing: ["todo", "done"],
  done: ["doing", undefined],
};

export function Board({ columns }: { columns: Column[] }) {
  const { goal } = useScope();
  const { canWrite, asReader } = useSpace();
  const write = useWrite();
  const dragged = useRef<{ card: Card; from: Stage } | undefined>(undefined);
  const [target, setTarget] = useState<Stage>();
  const [announcement, setAnnouncement] = useState("");

  // A card that changes its column is a new element, which must get the focus again.
  const board = useRef<HTMLDivElement>(null);
  const followed = useRef<string | undefined>(undefined);
  useLayoutEffect(() => {
    if (document.activeElement === document.body) board.current?.querySelector<HTMLElement>(`[data-element="${followed.current}"]`)?.focus();
  }, [columns]);

  const move = async ({ task, title }: Card, from: Stage, to: Stage | undefined) => {
    if (!to || to === from || !canWrite) return;
    followed.current = hex(task);
    const unplans = from === "planned" && to === "todo";
    const accepted = await write("move the task", unplans ? "schedule_task" : "update_task", unplans ? { task } : { task, status: to });
    if (accepted) setAnnouncement(`Moved ${title} to ${stageNames[to]}`);
  };
  const create = async (title: string) =>
    (await write("create the task", "create_task", { title, ...(goal && { part_of: goal.goal }) })) !== undefined;
  const endDrag = () => {
    dragged.current = undefined;
    setTarget(undefined);
  };

  const column = ({ name, count, cards }: Column) => (
    <section
      key={name}
      class={`column ${name}${target === name ? " target" : ""}`}
      aria-label={stageNames[name]}
      onDragOver={(event) => {
        if (!dragged.current || name === "planned") return;
        event.preventDefault();
        setTarget(name);
      }}
      onDrop={(event) => {
        event.preventDefault();
        if (dragged.current) void move(dragged.current.card, dragged.current.from, name);
        endDrag();
      }}
    >
      <h3>
        {stageNames[name]} <span class="muted">{count}</span>
      </h3>
      {name === "todo" && <Creator label="New task" create={create} />}
      <ul onDragEnd={endDrag}>
        {cards.map((card) => (
          <TaskCard
            key={hex(card.task)}
            card={card}
            stage={name}
            move={(to) => void move(card, name, to)}
            onDrag={() => (dragged.current = { card, from: name })}
          />
        ))}
      </ul>
      {count > cards.length && <p class="placeholder">{`And ${count - cards.length} more`}</p>}
      {count === 0 && <p class="placeholder">{name === "todo" || !canWrite ? "No tasks" : "Drag tasks here"}</p>}
    </section>
  );
  return (
    <>
      <div class="board" ref={board} onPointerDown={() => (followed.current = undefined)}>
        {columns.filter(({ name, count }) => name !== "planned" || count > 0).map(column)}
      </div>
      <p class="pane-footer" id="board-help">
        {canWrite ? "Click a task or press Enter to edit it. Drag it to move it, or press the left or right arrow." : `${asReader} you can open tasks, but not change them.`}
      </p>
      <p class="visually-hidden" aria-live="polite">
        {announcement}
      </p>
    </>
  );
}

function TaskCard(props: { card: Card; stage: Stage; move: (to?: Stage) => void; onDrag: () => void }) {
  const { canWrite } = useSpace();
  const write = useWrite();
  const discard = useDeletion();
  const manageable = useManageable(props.card);
  const { opened, open } = useScope();
  const { task, title, priority } = props.card;
  const [left, right] = neighbours[props.stage];
  const remove = () => void discard({ noun: "task", element: task });
  return (
    <li
      class={opened === hex(task) ? "task opened" : "task"}
      data-element={hex(task)}
      tabIndex={0}
      aria-label={title}
      aria-describedby="board-help"
      draggable={canWrite}
      onDragStart={(event) => {
        event.dataTransfer?.setData("text/plain", title);
        props.onDrag();
      }}
      onClick={(event) => {
        if (!(event.target as Element).closest("button, select")) open(task);
      }}
      onKeyDown={(event) => {
        if (event.target !== event.currentTarget || event.altKey || !["ArrowLeft", "ArrowRight", "Enter"].includes(event.key)) return;
        event.preventDefault();
        if (event.key === "Enter") open(task);
        else props.move(event.key === "ArrowLeft" ? left : right);
      }}
    >
      <span class="actions task-open">
        <IconButton icon="edit" label="Open task" onClick={() => open(task)} />
      </span>
      <p>{title}</p>
      <Facts card={props.card} />
      <div class="task-tools">
        <select
          class={`chip priority-${priority}`}
          aria-label="Priority"
          value={priority}
          disabled={!canWrite}
          onChange={(event) => void write("change the priority", "update_task", { task, priority: Number(event.currentTarget.value) })}
        >
          {priorities.map((word, level) => (
            <option key={level} value={level}>
              {word}
            </option>
          ))}
        </select>
        {canWrite && (
          <span class="actions">
            {left && <IconButton icon="left" label={`Move to ${stageNames[left]}`} onClick={() => props.move(left)} />}
            {right && <IconButton icon="right" label={`Move to ${stageNames[right]}`} onClick={() => props.move(right)} />}
            {manageable && <IconButton icon="trash" label="Delete task" onClick={remove} />}
          </span>
        )}
      </div>
    </li>
  );
}

function Facts({ card }: { card: Card }) {
  const { nameOf } = useSpace();
  const { plan, goal } = useScope();
  const milestone = card.part_of?.type === "Milestone" && card.part_of.title;
  const place = [!goal && card.goal?.title, milestone].filter(Boolean).join(" › ");
  const overdue = isOverdue(card, plan.today);
  return (
    <>
      {place && <small class="muted">{place}</small>}
      <div class="task-facts">
        {card.blocked && <Tag tone="warn">Blocked</Tag>}
        {card.deadline > 0 && <Tag tone={overdue ? "bad" : "plain"}>{`${overdue ? "Was due" : "Due"} ${formatEnd(card.deadline)}`}</Tag>}
        {card.estimate > 0 && <Tag>{count(card.estimate, "day")}</Tag>}
        {card.owner && <Tag tone="accent">{card.assignee ? nameOf(card.assignee) : card.owner.title}</Tag>}
      </div>
    </>
  );
}
