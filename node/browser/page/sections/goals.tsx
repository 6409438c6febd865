import { useEffect, useState } from "preact/hooks";
import { firstElement, hex } from "../bytes.ts";
import { GoalPane } from "../goals/pane.tsx";
import { type Plan, useWholePlan } from "../goals/plan.ts";
import { Icon } from "../icons.tsx";
import { Split } from "../layout.tsx";
import { isElementID, reach, useLoaded } from "../read.ts";
import { useRedirect } from "../redirect.ts";
import { routeTo, useSpace, useWrite } from "../state.ts";
import { Creator } from "../widgets.tsx";

const allTasks = () => routeTo("goals", "all");

/** The element is "all", a goal, or a task or a milestone, whose details then open in its goal. */
export function Goals({ element }: { element: string }) {
  const write = useWrite();
  const plan = useWholePlan();
  const goals = plan?.goals ?? [];
  const open = goals.find(({ goal }) => hex(goal) === element);
  const [opened, setOpened] = useState<string>();
  const home = useHome(plan, open ? "" : element);
  const redirect = useRedirect();
  useEffect(() => {
    if (home === undefined) return;
    setOpened(element);
    redirect(home);
  }, [home, element, redirect]);

  const show = (route: string) => {
    setOpened(undefined);
    location.hash = route;
  };
  const create = async (title: string) => {
    const accepted = await write("create the goal", "create_goal", { title });
    if (accepted) show(routeTo("goals", firstElement(accepted.body.op as Uint8Array)));
    return accepted !== undefined;
  };
  const close = () => setOpened(undefined);
  const links = [
    <a key="all" href={allTasks()} aria-current={open ? undefined : "page"} onClick={close}>
      <Icon name="goals" />
      <span class="label">All tasks</span>
    </a>,
    ...goals.map((goal) => (
      <a key={hex(goal.goal)} class="goal" href={routeTo("goals", goal.goal)} aria-current={goal === open ? "page" : undefined} onClick={close}>
        <span class="label">{goal.title}</span>
        <small aria-hidden="true">{`${goal.progress.done}/${goal.progress.tasks}`}</small>
        <progress aria-hidden="true" max={Math.max(goal.progress.tasks, 1)} value={goal.progress.done} />
      </a>
    )),
  ];
  return (
    <Split title="Goals" list="Goals" chosen={element !== ""} links={links} creator={<Creator label="New goal" create={create} />}>
      {plan && <GoalPane key={open && hex(open.goal)} plan={plan} goal={open} opened={opened} setOpened={setOpened} />}
    </Split>
  );
}

/** Returns the address of the screen that has a task, a milestone, an event or a resource, once that is known. */
function useHome(plan: Plan | undefined, element: string): string | undefined {
  const { client } = useSpace();
  const find = async () => {
    if (!plan || !isElementID(element)) return undefined;
    const card = plan.cards.get(element);
    if (card) return card.goal ? routeTo("goals", card.goal.element) : allTasks();
    const shared = [...plan.events.map(({ event }) => event), ...plan.resources.map(({ resource }) => resource)];
    if (shared.some((id) => hex(id) === element)) return allTasks();
    const goal = await reach(client, element, "->part_of:2 Goal");
    return goal && routeTo("goals", goal);
  };
  return useLoaded(element, find, [plan]);
}
