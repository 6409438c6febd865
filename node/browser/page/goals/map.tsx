// The dependency map: tasks as buttons, over arrows in SVG.
import type { CSSProperties } from "preact";
import { useMemo, useRef, useState } from "preact/hooks";
import { hex } from "../bytes.ts";
import { useFollowed } from "../read.ts";
import { options } from "../records/fields.tsx";
import { Group } from "../records/parts.tsx";
import { count, Empty, px } from "../widgets.tsx";
import { formatEnd } from "./days.ts";
import { type Arrow, boxHeight, boxWidth, type Layout, layOut, neighbour } from "./layout.ts";
import { limit, statusNames, useScope } from "./plan.ts";
import { useTimeline } from "./timeline.tsx";
import type { MapEdge, MapNode, Timeline } from "./views.ts";

export function DependencyMap() {
  const { goal } = useScope();
  const map = useFollowed("view_dependencies", { goal: goal?.goal, limit });
  const timeline = useTimeline();
  if (!map || !timeline) return null;
  if (map.nodes.length > 0) return <Diagram nodes={map.nodes} edges={map.edges} timeline={timeline} />;
  return (
    <Empty icon="branch" title="No tasks yet">
      Add tasks on the board. Then open one, and choose which tasks it comes after.
    </Empty>
  );
}

interface StyledArrow extends Arrow {
  kind: "plain" | "critical" | "suspended";
}

function Diagram({ nodes, edges, timeline }: { nodes: MapNode[]; edges: MapEdge[]; timeline: Timeline }) {
  const { opened, open } = useScope();
  const [zoom, setZoom] = useState("1");
  const [focused, setFocused] = useState("");
  const area = useRef<HTMLDivElement>(null);

  const byID = new Map(nodes.map((node) => [hex(node.task), node]));
  const layers = new Map([...byID].map(([id, node]) => [id, node.layer]));
  const path = timeline.critical_path.map(({ task }) => hex(task));
  const critical = new Map(path.map((task, i) => [task, path.at(i + 1)]));
  const arrows = edges.map((edge): StyledArrow => {
    const from = hex(edge.depends_on);
    const to = hex(edge.task);
    const descent = (layers.get(from) ?? 0) - (layers.get(to) ?? 0) || from.localeCompare(to);
    return { from, to, backward: descent > 0, kind: edge.suspended ? "suspended" : critical.get(from) === to ? "critical" : "plain" };
  });
  const structure = arrows.map(({ from, to, backward }) => `${from}${backward ? "<" : ">"}${to}`).join();
  const layout = useMemo(() => layOut(arrows, layers), [structure]);
  const placed = [...(layout?.centres ?? [])];
  const loose = [...byID].filter(([id]) => !layout?.centres.has(id)).sort(([, a], [, b]) => a.layer - b.layer);
  const order = [...placed, ...loose].map(([id]) => id);
  const tabStop = byID.has(focused) ? focused : order[0];

  const onKeyDown = (event: KeyboardEvent, id: string) => {
    const next = event.altKey ? undefined : neighbour(event.key, id, order, arrows, layout?.centres);
    if (next === undefined) return;
    event.preventDefault();
    area.current?.querySelector<HTMLElement>(`[data-element="${next}"]`)?.focus();
  };
  const box = (id: string, position?: CSSProperties) => {
    const node = byID.get(id);
    if (!node) return null;
    const after = arrows.filter(({ to }) => to === id).map(({ from }) => byID.get(from)?.title);
    const facts = [statusNames[node.status], critical.has(id) && "critical", node.outside && "elsewhere"];
    const classes = ["map-task", node.status, critical.has(id) && "critical", node.outside && "outside", opened === id && "opened"];
    return (
      <button
        key={id}
        type="button"
        class={classes.filter(Boolean).join(" ")}
        style={{ width: px(boxWidth), height: px(boxHeight), ...position }}
        data-element={id}
        title={node.title}
        aria-description={after.length > 0 ? `Comes after ${after.join(", ")}` : undefined}
        tabIndex={id === tabStop ? 0 : -1}
        onFocus={() => setFocused(id)}
        onKeyDown={(event) => onKeyDown(event, id)}
        onClick={() => open(node.task)}
      >
        <span>{node.title}</span> <small>{facts.filter(Boolean).join(" · ")}</small>
      </button>
    );
  };

  const suspended = edges.filter((edge) => edge.suspended).length;
  return (
    <>
      <div class="map-bar">
        <CriticalPath timeline={timeline} />
        <select aria-label="Zoom" value={zoom} onChange={(event) => setZoom(event.currentTarget.value)}>
          {options([100, 75, 50, 25].map((percent) => [String(percent / 100), `${percent}%`]))}
        </select>
      </div>
      <div class="map-area" ref={area} role="group" aria-label="Dependency map" aria-describedby="map-help">
        {!layout && <p class="notice">These are too many dependencies to draw. Open a single goal, or follow them with the arrow keys.</p>}
        {suspended > 0 && <p class="notice">{`${count(suspended, "dashed arrow")} would close a circle, and ${suspended === 1 ? "has" : "have"} no effect. Open a task to remove one.`}</p>}
        {layout && placed.length > 0 && (
          <div class="map-canvas" style={{ width: px(layout.width), height: px(layout.height), zoom }}>
            <Arrows layout={layout} arrows={arrows} focused={focused} />
            {placed.map(([id, { x, y }]) => box(id, { left: px(x - boxWidth / 2), top: px(y - boxHeight / 2) }))}
          </div>
        )}
        {loose.length > 0 && (
          <Group title={layout ? "Without dependencies" : "Tasks, in an order that their dependencies allow"}>
            <div class="map-loose" style={{ zoom }}>
              {loose.map(([id]) => box(id))}
            </div>
          </Group>
        )}
      </div>
      <p class="pane-footer" id="map-help">
        An arrow leads to the task that comes later. The left and right keys follow arrows, up and down go through all tasks, and Enter opens one.
      </p>
    </>
  );
}

function CriticalPath({ timeline: { critical_path: path, finish } }: { timeline: Timeline }) {
  if (path.length === 0) return <p class="muted">All tasks are done.</p>;
  return (
    <p>
      <strong>{`Critical path, to ${formatEnd(finish)}: `}</strong>
      {path.map(({ title }) => title).join(" → ")}
    </p>
  );
}

function Arrows({ layout, arrows, focused }: { layout: Layout; arrows: StyledArrow[]; focused: string }) {
  return (
    <svg width={layout.width} height={layout.height} aria-hidden="true">
      {["plain", "critical", "suspended"].map((kind) => (
        <marker key={kind} id={`map-head-${kind}`} class={kind} viewBox="0 0 10 10" refX="9" refY="5" markerUnits="userSpaceOnUse" markerWidth="10" markerHeight="10" orient="auto">
          <path d="M0 0l10 5-10 5z" />
        </marker>
      ))}
      {arrows.map(({ from, to, kind }, i) => (
        <path key={from + to} class={`map-arrow ${kind}${from === focused || to === focused ? " near" : ""}`} d={layout.paths[i]} marker-end={`url(#map-head-${kind})`} />
      ))}
    </svg>
  );
}
