// Plots the throughput, the rate and the queue of a host's downlink and uplink over one time axis.
import type { HostLinks, LinkPoint } from "./api.ts";
import { el, seconds } from "./dom.js";
import { type Interval, tickTimes } from "./time_axis.ts";

const left = 68;
const right = 10;
const top = 16;
const titleHeight = 17;
const plotHeight = 38;
const rowHeight = titleHeight + plotHeight;
const mostHeadroom = 10; // a rate above this multiple of the peak throughput is off the scale, so that the throughput stays visible

function withPrefix(value: number, unit: string): string {
  const prefixes = ["", "k", "M", "G", "T"];
  let scaled = value;
  while (scaled >= 999.5 && prefixes.length > 1) {
    scaled /= 1000;
    prefixes.shift();
  }
  return `${Number(scaled.toPrecision(3))} ${prefixes[0]}${unit}`;
}

export const bytes = (value: number): string => withPrefix(Math.round(value), "B");
const bits = (value: number): string => withPrefix(Math.round(value), "bit/s");
const delay = (ns: number): string => (ns < 1e9 ? `${Math.round(ns / 1e6)} ms` : `${(ns / 1e9).toFixed(1)} s`);

type Value = (point: LinkPoint) => number;

/** One plot: an area and a line on one scale. The line has gaps where it is 0 or off the scale. */
interface Row {
  points: LinkPoint[];
  title: string;
  /** Describes the point at the selected time. */
  read: (point: LinkPoint) => string;
  area: { value: Value; role: string };
  line: { value: Value; role: string };
  most: number;
  format: (value: number) => string;
}

function peak(points: LinkPoint[], value: Value): number {
  return Math.max(0, ...points.map(value));
}

function rowsOf(name: string, points: LinkPoint[]): Row[] {
  const peakThroughput = peak(points, (point) => point.throughput);
  const rateOnScale = peak(points, ({ rate }) => (rate <= mostHeadroom * peakThroughput ? rate : 0));
  const throughput: Row = {
    points,
    title: `${name} throughput`,
    read: (point) => `${bits(point.throughput)} of ${point.rate > 0 ? bits(point.rate) : "an unlimited rate"}`,
    area: { value: (point) => point.throughput, role: "throughput" },
    line: { value: (point) => point.rate, role: "rate" },
    most: Math.max(peakThroughput, rateOnScale),
    format: bits,
  };
  const queue: Row = {
    points,
    title: `${name} queue`,
    read: (point) => `${bytes(point.queued)}, for ${delay(point.delay)}` + (point.unsent > 0 ? `; ${bytes(point.unsent)} in send buffers` : ""),
    area: { value: (point) => point.queued, role: "queued" },
    line: { value: (point) => point.unsent, role: "unsent" },
    most: peak(points, (point) => Math.max(point.queued, point.unsent)),
    format: bytes,
  };
  return [throughput, queue];
}

export class LinkPlot {
  readonly svg: SVGElement;
  private readonly plotWidth: number;
  private readonly height: number;

  constructor(
    links: HostLinks,
    private readonly interval: Interval,
    private readonly selected: number,
    width: number,
  ) {
    const rows = [...rowsOf("Downlink", links.down.points), ...rowsOf("Uplink", links.up.points)];
    this.plotWidth = width - left - right;
    this.height = top + rows.length * rowHeight + 2;
    const label = `Throughput and queues from ${seconds(interval.from)} to ${seconds(interval.to)}. The text below describes them.`;
    const drawn = rows.map((row, i) => this.row(row, top + i * rowHeight));
    this.svg = el("svg:svg", { width, height: this.height, role: "img", "aria-label": label }, this.axis(), this.cursor(), drawn);
  }

  /** Returns the time at a distance from the plot's left edge. */
  timeAt(x: number): number {
    const { from, to } = this.interval;
    return Math.round(from + Math.min(1, Math.max(0, (x - left) / this.plotWidth)) * (to - from));
  }

  private x(at: number): number {
    const { from, to } = this.interval;
    return left + (this.plotWidth * (at - from)) / Math.max(to - from, 1);
  }

  private showsSelected(): boolean {
    return this.selected >= this.interval.from && this.selected <= this.interval.to;
  }

  private axis(): SVGElement[] {
    return tickTimes(this.interval, this.plotWidth).map((at) => {
      const x = this.x(at);
      const text = el("svg:text", { x, y: 11, "text-anchor": x > left + this.plotWidth - 25 ? "end" : "middle" }, seconds(at));
      return el("svg:g", { class: "time" }, text, el("svg:line", { x1: x, x2: x, y1: top - 2, y2: this.height }));
    });
  }

  private cursor(): SVGElement | false {
    const x = this.x(this.selected);
    return this.showsSelected() && el("svg:line", { class: "cursor", x1: x, x2: x, y1: top - 2, y2: this.height });
  }

  private row(row: Row, y: number): SVGElement {
    const { points, area, line, most } = row;
    const bottom = y + rowHeight;
    const yOf = (value: number) => (bottom - (plotHeight * value) / Math.max(most, 1)).toFixed(1);
    const endOf = (i: number) => this.x(points[i + 1]?.at ?? this.interval.to).toFixed(1);
    const areaPath = points.map((point, i) => `V${yOf(area.value(point))}H${endOf(i)}`).join("");
    const isDrawn = (point?: LinkPoint) => point !== undefined && line.value(point) > 0 && line.value(point) <= most;
    const linePath = points.map((point, i) => {
      const start = isDrawn(points[i - 1]) ? "V" : `M${this.x(point.at).toFixed(1)} `;
      return isDrawn(point) ? `${start}${yOf(line.value(point))}H${endOf(i)}` : "";
    });
    const current = this.showsSelected() ? points.findLast((point) => point.at <= this.selected) : undefined;
    return el(
      "svg:g",
      { class: "link-row" },
      el("svg:path", { class: area.role, d: `M${left} ${bottom}${areaPath}V${bottom}Z` }),
      el("svg:path", { class: line.role, d: linePath.join("") }),
      el("svg:line", { class: "base", x1: left, x2: left + this.plotWidth, y1: bottom, y2: bottom }),
      el("svg:text", { x: left - 4, y: bottom - plotHeight + 8, "text-anchor": "end" }, row.format(most)),
      el("svg:text", { class: "title", x: left + 4, y: y + titleHeight - 4 }, row.title),
      current && el("svg:text", { class: "reading", x: left + this.plotWidth, y: y + titleHeight - 4, "text-anchor": "end" }, row.read(current)),
    );
  }
}
