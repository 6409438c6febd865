// Places the tasks of the dependency map with dagre, from left to right, and finds the neighbours of one for the arrow keys.
import { type EdgeLabel, Graph, type GraphLabel, layout, type NodeLabel, type Point } from "@dagrejs/dagre";

export const boxWidth = 168;
export const boxHeight = 66;

/** From the task that comes first. Tasks are named by their ids in hexadecimal. */
export interface Arrow {
  from: string;
  to: string;
  /** Set if it leads from right to left, as only a suspended one can. With these reversed, the arrows form no cycle. */
  backward: boolean;
}

/** Returns the ends of an arrow from left to right. */
const endsOf = ({ from, to, backward }: Arrow): [string, string] => (backward ? [to, from] : [from, to]);

export interface Layout {
  width: number;
  height: number;
  /** The centres of the tasks, column by column from the top. */
  centres: Map<string, Point>;
  /** An SVG path for each arrow. That of a forged one from a task to itself is empty. */
  paths: string[];
}

/** dagre runs on the page's thread, and its time grows with the tasks and with the columns that each arrow crosses. */
const maxTasks = 200;
const maxCrossedColumns = 800;

/** Between its ends, an edge of dagre has a point in a gap and one in a column, by turns. */
const inColumns = (points: Point[]): Point[] => points.slice(1, -1).filter((_, i) => i % 2 === 1);

/** Returns a path from the side of one task to that of another. It bends only between columns, so it passes under no task. */
function route(stops: Point[]): string {
  const [from, next] = stops;
  const half = (Math.sign(next.x - from.x) * boxWidth) / 2;
  const bends = stops.slice(1).map(({ x, y }, i) => {
    const middle = (stops[i].x + x) / 2;
    return `H${stops[i].x + half}C${middle} ${stops[i].y} ${middle} ${y} ${x - half * 1.1} ${y}H${x - half}`;
  });
  return `M${from.x + half} ${from.y}${bends.join("")}`;
}

/** Lays out the tasks that have arrows, given each task's layer. It returns nothing if they are too many. */
export function layOut(arrows: Arrow[], layers: Map<string, number>): Layout | undefined {
  const tasks = new Set(arrows.flatMap(({ from, to }) => [from, to]));
  const crossed = arrows.reduce((sum, { from, to }) => sum + Math.max(Math.abs((layers.get(to) ?? 0) - (layers.get(from) ?? 0)), 1), 0);
  if (tasks.size > maxTasks || crossed > maxCrossedColumns) return undefined;
  if (tasks.size === 0) return { width: 0, height: 0, centres: new Map(), paths: [] };

  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>();
  graph.setGraph({ rankdir: "LR", nodesep: 20, ranksep: 64, marginx: 4, marginy: 4 });
  for (const task of tasks) graph.setNode(task, { width: boxWidth, height: boxHeight });
  for (const arrow of arrows) if (arrow.from !== arrow.to) graph.setEdge(...endsOf(arrow), {});
  layout(graph);

  const centreOf = (task: string): Point => ({ x: graph.node(task).x ?? 0, y: graph.node(task).y ?? 0 });
  const centres = [...tasks].map((task): [string, Point] => [task, centreOf(task)]).sort(([, a], [, b]) => a.x - b.x || a.y - b.y);
  const paths = arrows.map((arrow) => {
    if (arrow.from === arrow.to) return "";
    const [left, right] = endsOf(arrow);
    const stops = [centreOf(left), ...inColumns(graph.edge(left, right).points ?? []), centreOf(right)];
    return route(arrow.backward ? stops.reverse().map(({ x, y }) => ({ x, y: y - boxHeight / 4 })) : stops);
  });
  const { width = 0, height = 0 } = graph.graph();
  return { width, height, centres: new Map(centres), paths };
}

/** Returns the task that a key leads to. Left and right follow an arrow; up and down go through all tasks in `order`. */
export function neighbour(key: string, task: string, order: string[], arrows: Arrow[], centres?: Map<string, Point>): string | undefined {
  const distance = (other: string) => Math.abs((centres?.get(other)?.y ?? 0) - (centres?.get(task)?.y ?? 0));
  const nearest = (others: string[]) => others.toSorted((a, b) => distance(a) - distance(b)).at(0) ?? task;
  switch (key) {
    case "ArrowLeft":
      return nearest(arrows.filter(({ to }) => to === task).map(({ from }) => from));
    case "ArrowRight":
      return nearest(arrows.filter(({ from }) => from === task).map(({ to }) => to));
    case "ArrowUp":
      return order[order.indexOf(task) - 1] ?? task;
    case "ArrowDown":
      return order[order.indexOf(task) + 1] ?? task;
    case "Home":
      return order.at(0);
    case "End":
      return order.at(-1);
    default:
      return undefined;
  }
}
