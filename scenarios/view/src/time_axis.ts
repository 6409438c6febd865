// What the plots over time share: their ticks, and the selection of an interval with the pointer.
import { el } from "./dom.js";

export interface Interval {
  from: number;
  to: number;
}

const pixelsPerTick = 90;
const leastDrag = 6; // pixels; a shorter one is a click

/** Returns round times for an axis of a width in pixels. */
export function tickTimes({ from, to }: Interval, width: number): number[] {
  const least = Math.max(1000, ((to - from) * pixelsPerTick) / width);
  const power = 10 ** Math.floor(Math.log10(least));
  const every = power * ([1, 2, 5].find((factor) => factor * power >= least) ?? 10);
  const times: number[] = [];
  for (let at = Math.ceil(from / every) * every; at <= to; at += every) times.push(at);
  return times;
}

interface Plot {
  svg: SVGElement;
  timeAt(x: number): number;
}

/** Shades what the pointer drags across. At its release, `done` gets that interval, or nothing after a click. */
export function followDrag(down: PointerEvent, box: HTMLElement, plot: Plot, done: (dragged?: Interval) => void): void {
  const xOf = (event: PointerEvent) => event.clientX - box.getBoundingClientRect().left;
  const start = xOf(down);
  const selection = el("svg:rect", { class: "selection", height: "100%" });
  const listeners = new AbortController();
  const listen = (type: "pointermove" | "pointerup" | "pointercancel", handle: (x: number) => void) =>
    addEventListener(type, (event) => handle(xOf(event)), { signal: listeners.signal });
  const end = () => {
    listeners.abort();
    selection.remove();
  };
  listen("pointercancel", end);
  listen("pointermove", (x) => {
    selection.setAttribute("x", String(Math.min(x, start)));
    selection.setAttribute("width", String(Math.abs(x - start)));
    plot.svg.append(selection);
  });
  listen("pointerup", (x) => {
    end();
    const isDrag = Math.abs(x - start) >= leastDrag;
    done(isDrag ? { from: plot.timeAt(Math.min(x, start)), to: plot.timeAt(Math.max(x, start)) } : undefined);
  });
}
