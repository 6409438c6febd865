// The views of Goals, which node/internal/apps/goals/doc.go has in full. days.ts says how the page reads their day numbers.
import type { Link } from "../records/links.tsx";
import type { Hint, Summary } from "../views.ts";

export interface Progress {
  status: "planned" | "active" | "done";
  tasks: number;
  done: number;
  work: number;
  work_done: number;
  percent: number;
  deadline: number;
  finish: number;
  late: boolean;
}

/** An older node release does not say who created an element. */
export interface Created {
  creator?: Uint8Array;
}

export interface Goal extends Created {
  goal: Uint8Array;
  title: string;
  priority: number;
  progress: Progress;
  links: Link[];
  hints: Hint[];
}

export interface Milestone extends Created {
  milestone: Uint8Array;
  title: string;
  progress: Progress;
}

export interface PlanEvent extends Created {
  event: Uint8Array;
  title: string;
  start: number;
  status: "planned" | "done";
}

export interface Resource extends Created {
  resource: Uint8Array;
  name: string;
  capacity: number;
  /** The member for whom it stands. It then has no name. */
  user?: Uint8Array;
}

export interface Load extends Resource {
  tasks: number;
  work: number;
  peak: number;
  overloaded_days: number;
}

export type Status = "todo" | "doing" | "done";

export interface Card extends Created {
  task: Uint8Array;
  title: string;
  status: Status;
  priority: number;
  deadline: number;
  estimate: number;
  spent: number;
  blocked: boolean;
  goal: Summary | null;
  part_of: Summary | null;
  owner: Summary | null;
  /** The member for whom the owner stands. */
  assignee?: Uint8Array;
  event: Summary | null;
  links: Link[];
  hints: Hint[];
}

export interface Column {
  name: Status | "planned";
  count: number;
  cards: Card[];
}

export interface Span {
  task: Uint8Array;
  title: string;
  start: number;
  finish: number;
}

export interface Bar extends Span {
  slack: number;
  deadline: number;
  late: boolean;
}

export interface Timeline {
  today: number;
  finish: number;
  critical_path: Span[];
  bars: Bar[];
  milestones: Milestone[];
  events: PlanEvent[];
}

export interface MapNode {
  task: Uint8Array;
  title: string;
  status: Status;
  layer: number;
  outside: boolean;
}

export interface MapEdge {
  task: Uint8Array;
  depends_on: Uint8Array;
  suspended: boolean;
}

declare module "../views.ts" {
  interface Views {
    view_goals: { goals: Goal[]; events: PlanEvent[]; resources: Resource[]; tasks: number; suspended: number };
    view_progress: { milestones: Milestone[] };
    view_kanban: { columns: Column[] };
    view_timeline: Timeline;
    view_dependencies: { nodes: MapNode[]; edges: MapEdge[] };
    view_load: { resources: Load[] };
  }
}
