import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { firstElement, hex } from "../bytes.ts";
import { Icon } from "../icons.tsx";
import { routeTo, useSpace, useView, useWrite } from "../state.ts";
import type { Card, Column, Goal } from "../views.ts";
import { count, Creator, IconButton, Split } from "../widgets.tsx";

type Stage = Column["name"];

const stageNames: Record<Stage, string> = { todo: "To do", planned: "Planned", doing: "In progress", done: "Done" };

/** The stages to the left and right. A task is planned by scheduling it for an event, so none can be moved there. */
const neighbours: Record<Stage, [Stage?, Stage?]> = {
  todo: [undefined, "doing"],
  planned: ["todo", "doing"],
  doing: ["todo", "done"],
  done: ["doing", undefined],
};

const priorities = ["No priority", "Low", "High", "Urgent"];

const limit = 1000;

export function Goals({ element }: { element: string }) {
  const write = useWrite();
  const goals = useView("view_goals", { limit })?.goals ?? [];
  const open = goals.find(({ goal }) => hex(goal) === element);
  const create = async (title: string) => {
    const accepted = await write("create the goal", "create_goal", { title });
    if (accepted) location.hash = routeTo("goals", firstElement(accepted.body.op as Uint8Array));
    return accepted !== undefined;
  };
  const links = [
    <a key="all" href={routeTo("goals")} aria-current={open ? undefined : "page"}>
      <Icon name="goals" />
      <span class="label">All tasks</span>
    </a>,
    ...goals.map((goal) => (
      <a key={hex(goal.goal)} class="goal" href={routeTo("goals", goal.goal)} aria-current={goal === open ? "page" : undefined}>
        <span class="label">{goal.title}</span>
        <small aria-hidden="true">{`${goal.progress.done}/${goal.progress.tasks}`}</small>
        <progress aria-hidden="true" max={Math.max(goal.progress.tasks, 1)} value={goal.progress.done} />
      </a>
    )),
  ];
  return (
    <Split title="Goals" list="Goals" links={links} creator={<Creator label="New goal" create={create} />}>
      <Board key={open && hex(open.goal)} goal={open} />
    </Split>
  );
}

function Board({ goal }: { goal?: Goal }) {
  const { canWrite } = useSpace();
  const write = useWrite();
  const columns = useView("view_kanban", { limit, ...(goal && { goal: goal.goal }) })?.columns ?? [];
  const dragged = useRef<{ card: Card; from: Stage }>();
  const [target, setTarget] = useState<Stage>();
  const [announcement, setAnnouncement] = useState("");

  // A card that changes its column is a new element, which must get the focus again.
  const board = useRef<HTMLDivElement>(null);
  const followed = useRef<string>();
  useLayoutEffect(() => {
    if (document.activeElement === document.body) board.current?.querySelector<HTMLElement>(`[data-task="${followed.current}"]`)?.focus();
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
            showGoal={!goal}
            move={(to) => void move(card, name, to)}
            onDrag={() => (dragged.current = { card, from: name })}
          />
        ))}
      </ul>
      {count === 0 && <p class="placeholder">{name === "todo" || !canWrite ? "No tasks" : "Drag tasks here"}</p>}
    </section>
  );
  const total = columns.reduce((sum, { count }) => sum + count, 0);
  return (
    <>
      <div class="pane-header">
        <h2>{goal?.title ?? "All tasks"}</h2>
        <span class="muted">{`${columns.find(({ name }) => name === "done")?.count ?? 0} of ${count(total, "task")} done`}</span>
      </div>
      <div class="board" ref={board} onPointerDown={() => (followed.current = undefined)}>
        {columns.filter(({ name, count }) => name !== "planned" || count > 0).map(column)}
      </div>
      <p class="pane-footer" id="board-help">
        {canWrite ? "Drag a task to another column, or focus it and press the left or right arrow." : "As a guest you cannot change tasks."}
      </p>
      <p class="visually-hidden" aria-live="polite">
        {announcement}
      </p>
    </>
  );
}

function TaskCard(props: { card: Card; stage: Stage; showGoal: boolean; move: (to?: Stage) => void; onDrag: () => void }) {
  const { canWrite } = useSpace();
  const write = useWrite();
  const { task, title, priority, blocked, goal } = props.card;
  const [left, right] = neighbours[props.stage];
  const remove = () => {
    if (confirm(`Delete “${title}” for everyone?`)) void write("delete the task", "delete_task", { task });
  };
  return (
    <li
      class="task"
      data-task={hex(task)}
      tabIndex={0}
      aria-label={title}
      aria-describedby="board-help"
      draggable={canWrite}
      onDragStart={(event) => {
        event.dataTransfer?.setData("text/plain", title);
        props.onDrag();
      }}
      onKeyDown={(event) => {
        if (event.target !== event.currentTarget || event.altKey || !["ArrowLeft", "ArrowRight"].includes(event.key)) return;
        event.preventDefault();
        props.move(event.key === "ArrowLeft" ? left : right);
      }}
    >
      <p>{title}</p>
      {props.showGoal && goal && <small class="muted">{goal.title}</small>}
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
        {blocked && <span class="chip priority-3">Blocked</span>}
        {canWrite && (
          <span class="actions">
            {left && <IconButton icon="left" label={`Move to ${stageNames[left]}`} onClick={() => props.move(left)} />}
            {right && <IconButton icon="right" label={`Move to ${stageNames[right]}`} onClick={() => props.move(right)} />}
            <IconButton icon="trash" label="Delete task" onClick={remove} />
          </span>
        )}
      </div>
    </li>
  );
}
