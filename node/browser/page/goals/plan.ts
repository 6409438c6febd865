// What all screens of Goals know: the whole space's plan, and the part of it that is open.
import { createContext } from "preact";
import { useContext, useMemo } from "preact/hooks";
import { hex } from "../bytes.ts";
import type { Needs } from "../records/needs.tsx";
import { useView } from "../state.ts";
import { useToday } from "./days.ts";
import type { Card, Goal, MapEdge, PlanEvent, Resource, Status, Timeline } from "./views.ts";

/** The most items of a list that the node shows. */
export const limit = 1000;

export const statusNames: Record<Status, string> = { todo: "To do", doing: "In progress", done: "Done" };

export const priorities = ["No priority", "Low", "High", "Urgent"];

/** Its identity changes with any part of it, so it is the cause of the reads about one goal. */
export interface Plan extends Needs {
  today: number;
  goals: Goal[];
  events: PlanEvent[];
  resources: Resource[];
  /** By task, in hexadecimal. */
  cards: Map<string, Card>;
  edges: MapEdge[];
  timeline: Timeline;
}

/** Returns the plan, or nothing until it has arrived. */
export function useWholePlan(): Plan | undefined {
  const today = useToday();
  const overview = useView("view_goals", { today, limit });
  const board = useView("view_kanban", { limit });
  const map = useView("view_dependencies", { limit });
  const timeline = useView("view_timeline", { today, limit });
  return useMemo(() => {
    if (!overview || !board || !map || !timeline) return undefined;
    const cards = new Map(board.columns.flatMap((column) => column.cards).map((card) => [hex(card.task), card]));
    const titles = new Map(map.nodes.map((node) => [hex(node.task), node.title]));
    const needs = new Map<string, string[]>();
    for (const edge of map.edges) {
      const list = needs.get(hex(edge.task)) ?? [];
      list.push(hex(edge.depends_on));
      needs.set(hex(edge.task), list);
    }
    return {
      ...overview,
      today,
      cards,
      edges: map.edges,
      timeline,
      titleOf: (task) => (cards.get(task)?.title ?? titles.get(task)) || "Untitled",
      needsOf: (task) => needs.get(task) ?? [],
    };
  }, [today, overview, board, map, timeline]);
}

export interface Scope {
  plan: Plan;
  /** Absent for all tasks. */
  goal?: Goal;
  /** The element whose details are shown, in hexadecimal. */
  opened?: string;
  open: (element: Uint8Array) => void;
}

export const ScopeContext = createContext<Scope | undefined>(undefined);

export function useScope(): Scope {
  const scope = useContext(ScopeContext);
  if (!scope) throw new Error("useScope needs a ScopeContext");
  return scope;
}

export const isOverdue = ({ status, deadline }: Card, today: number): boolean => status !== "done" && deadline > 0 && deadline <= today;
