// One goal, or all tasks: its four screens, and beside them the details of one element.
import { useLayoutEffect, useRef } from "preact/hooks";
import { hex } from "../bytes.ts";
import { BackToList } from "../layout.tsx";
import { Switch } from "../records/parts.tsx";
import { CopyLink } from "../spaces/links.tsx";
import { Shared, useView } from "../state.ts";
import { count, IconButton } from "../widgets.tsx";
import { Board } from "./board.tsx";
import { Dashboard } from "./dashboard.tsx";
import { Details } from "./details.tsx";
import "./goals.css";
import { DependencyMap } from "./map.tsx";
import { limit, type Plan, ScopeContext } from "./plan.ts";
import { TimelineChart } from "./timeline.tsx";
import type { Goal } from "./views.ts";

const screens = ["Board", "Timeline", "Dependencies", "Dashboard"] as const;

/** It stays while the user goes from goal to goal. */
const chosenScreen = new Shared<(typeof screens)[number]>("Board");

export function GoalPane(props: { plan: Plan; goal?: Goal; opened?: string; setOpened: (element?: string) => void }) {
  const { plan, goal, opened, setOpened } = props;
  const screen = chosenScreen.use();
  const columns = useView("view_kanban", { limit, ...(goal && { goal: goal.goal }) })?.columns ?? [];
  const open = (element: Uint8Array) => setOpened(hex(element));

  // When the details close, the focus returns to their element, which may have moved meanwhile.
  const main = useRef<HTMLDivElement>(null);
  const closed = useRef<string | undefined>(undefined);
  useLayoutEffect(() => {
    if (!opened && closed.current && document.activeElement === document.body) {
      const origin = main.current?.querySelector<HTMLElement>(`[data-element="${closed.current}"]`);
      (origin ?? main.current)?.focus();
    }
    closed.current = opened;
  }, [opened]);

  const total = columns.reduce((sum, column) => sum + column.count, 0);
  const done = columns.find(({ name }) => name === "done")?.count ?? 0;
  return (
    <ScopeContext.Provider value={{ plan, goal, opened, open }}>
      <div class="plan">
        <div class="plan-main" ref={main} tabIndex={-1}>
          <div class="pane-header">
            <BackToList />
            <h2>{goal?.title ?? "All tasks"}</h2>
            {goal && <IconButton icon="edit" label="Open goal" onClick={() => open(goal.goal)} />}
            {goal && <CopyLink element={goal.goal} />}
            <span class="muted">{`${done} of ${count(total, "task")} done`}</span>
          </div>
          <Switch label="Screens" choices={screens} chosen={screen} choose={(choice) => chosenScreen.update(() => choice)} />
          {screen === "Board" && <Board columns={columns} />}
          {screen === "Timeline" && <TimelineChart />}
          {screen === "Dependencies" && <DependencyMap />}
          {screen === "Dashboard" && <Dashboard columns={columns} />}
        </div>
        {opened && <Details key={opened} element={opened} columns={columns} close={() => setOpened(undefined)} />}
      </div>
    </ScopeContext.Provider>
  );
}
