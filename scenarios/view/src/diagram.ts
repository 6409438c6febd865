// Draws a lane for each host, and the messages between them. Time runs to the right.
import type { Message, Run, StoryLine, Traffic } from "./api.ts";
import { count, el, plural, seconds } from "./dom.js";
import { hostName, stepAddress } from "./links.ts";
import { type Interval, tickTimes } from "./time_axis.ts";

export interface Scene {
  run: Run;
  hosts: number[];
  interval: Interval;
  traffic: Traffic;
  story: StoryLine[];
  /** The packets by which the open operation reached the hosts. */
  path: Message[];
  /** The packets of the selected step. */
  current: Message[];
  selected: { host: number; at: number };
}

/** The number of one line of the explanation, or the numbers of several. */
interface Badge {
  /** Indexes into the story, in the order of time. */
  lines: number[];
  label: string;
  left: number;
  right: number;
}

const left = 72;
const right = 10;
const top = 22;
const laneHeights = { least: 13, most: 56 };
const lostLength = 16;
const badgeRadius = 7;
const digitWidth = 7;
const crowded = 150; // messages; more are drawn fainter
const kindsWithOperations = ["gossip", "push", "ask", "supply"];

export class Diagram {
  readonly svg: SVGElement;
  private readonly laneHeight: number;
  private readonly height: number;
  private readonly plotWidth: number;

  constructor(
    private readonly scene: Scene,
    width: number,
    availableHeight: number,
  ) {
    const { hosts, interval } = scene;
    this.laneHeight = Math.min(laneHeights.most, Math.max(laneHeights.least, Math.floor((availableHeight - top - 4) / hosts.length)));
    this.height = top + hosts.length * this.laneHeight;
    this.plotWidth = width - left - right;
    const label = `Messages between ${plural(hosts.length, "host")} from ${seconds(interval.from)} to ${seconds(interval.to)}`;
    const clip = el("svg:clipPath", { id: "plot-area" }, el("svg:rect", { x: left - badgeRadius, width, height: this.height }));
    const head = el("svg:marker", { id: "arrowhead", viewBox: "0 0 6 6", refX: 6, refY: 3, markerWidth: 6, markerHeight: 6, markerUnits: "userSpaceOnUse", orient: "auto" });
    head.append(el("svg:path", { d: "M0 0L6 3L0 6z", fill: "context-stroke" }));
    this.svg = el("svg:svg", { width, height: this.height, role: "img", "aria-label": label }, el("svg:defs", {}, clip, head));
    this.svg.append(...hosts.map((host) => this.lane(host)), ...this.axis(), this.plot());
  }

  /** Returns the time at a distance from the diagram's left edge. */
  timeAt(x: number): number {
    const { from, to } = this.scene.interval;
    const share = Math.min(1, Math.max(0, (x - left) / this.plotWidth));
    return Math.round(from + share * (to - from));
  }

  /** Reports whether a distance from the left edge is within the hosts' names. */
  isName(x: number): boolean {
    return x < left;
  }

  hostAt(y: number): number | undefined {
    return this.scene.hosts[Math.floor((y - top) / this.laneHeight)];
  }

  private x(at: number): number {
    const { from, to } = this.scene.interval;
    return left + (this.plotWidth * (at - from)) / Math.max(to - from, 1);
  }

  private y(host: number): number {
    return top + (this.scene.hosts.indexOf(host) + 0.5) * this.laneHeight;
  }

  private shows(host: number, at: number): boolean {
    const { hosts, interval } = this.scene;
    return hosts.includes(host) && at >= interval.from && at <= interval.to;
  }

  private lane(host: number): SVGElement {
    const { run, selected } = this.scene;
    const y = this.y(host);
    const group = run.groups[run.hosts[host - 1].group];
    const classes = ["lane", host === selected.host && "selected", group.liar && "byzantine"].filter(Boolean).join(" ");
    return el(
      "svg:g",
      { class: classes, "data-host": host },
      el("svg:title", {}, `${hostName(run, host)} (${group.name})`),
      el("svg:rect", { x: 0, y: y - this.laneHeight / 2, width: "100%", height: this.laneHeight }),
      el("svg:text", { x: left - 9, y: y + 4, "text-anchor": "end" }, `${group.liar ? "▲" : "host"} ${host}`),
      el("svg:line", { x1: left, x2: left + this.plotWidth, y1: y, y2: y }),
    );
  }

  private axis(): SVGElement[] {
    return tickTimes(this.scene.interval, this.plotWidth).map((at) => {
      const x = this.x(at);
      const anchor = x > left + this.plotWidth - 25 ? "end" : "middle";
      const text = el("svg:text", { x, y: 12, "text-anchor": anchor }, seconds(at));
      return el("svg:g", { class: "time" }, text, el("svg:line", { x1: x, x2: x, y1: top - 5, y2: this.height }));
    });
  }

  private plot(): SVGElement {
    const { traffic, story, path, current } = this.scene;
    const storyMessages = story.flatMap((line) => line.message ?? []);
    return el(
      "svg:g",
      { "clip-path": "url(#plot-area)", class: traffic.messages.length > crowded && "crowded" },
      traffic.down.map(({ host, from, to }) => this.downtime(host, from, to)),
      traffic.messages.map((message) => this.arrow(message, kindsWithOperations.includes(message.kind) ? "data" : "control")),
      path.map((message) => this.arrow(message, "path")),
      storyMessages.map((message) => this.arrow(message, "cause")),
      current.map((message) => this.arrow(message, "current")),
      this.cursor(),
      traffic.signings.map(({ step, op }) => this.signing(step.host, step.at, `${stepAddress(step)}&op=${op}`, op)),
      this.badges(),
    );
  }

  private downtime(host: number, from: number, to: number): SVGElement | false {
    const { hosts, interval } = this.scene;
    const x = this.x(Math.max(from, interval.from));
    const width = this.x(Math.min(to, interval.to)) - x;
    const title = el("svg:title", {}, `host ${host} is down from ${seconds(from)} to ${seconds(to)}`);
    return hosts.includes(host) && width >= 0 && el("svg:rect", { class: "down", x, y: this.y(host) - 4, width, height: 8 }, title);
  }

  private arrow(message: Message, role: string): SVGElement | false {
    const { from, to, sent, lost } = message;
    const { hosts, interval } = this.scene;
    const hasArrived = to.n > 0;
    const arrival = hasArrived ? to.at : sent;
    const isVisible = hosts.includes(from.host) && hosts.includes(to.host) && sent <= interval.to && arrival >= interval.from;
    if (!isVisible) return false;
    const [x1, y1] = [this.x(sent), this.y(from.host)];
    const [x2, y2] = lost ? [x1 + lostLength, this.lossHeight(from.host, to.host)] : [this.x(arrival), this.y(to.host)];
    const fate = lost ? `; ${message.fate}` : hasArrived ? `, received at ${seconds(to.at)}` : "";
    const departure = from.n > 0 ? `, sent at ${seconds(sent)}` : "";
    return el(
      "svg:g",
      { class: `message ${role}${lost ? " lost" : ""}`, "data-address": stepAddress(hasArrived ? to : from) },
      el("svg:title", {}, `${message.kind}, ${count(message.size)} B, from host ${from.host} to host ${to.host}${departure}${fate}`),
      el("svg:line", { class: "target", x1, y1, x2, y2 }),
      el("svg:line", { x1, y1, x2, y2, "marker-end": !lost && "url(#arrowhead)" }),
      lost && el("svg:path", { d: `M${x2 - 3} ${y2 - 3}l6 6m0 -6l-6 6` }),
    );
  }

  /** Returns where a lost message ends: about halfway, but between two lanes, so that it seems to reach no host. */
  private lossHeight(from: number, to: number): number {
    const lanes = Math.round((this.y(to) - this.y(from)) / this.laneHeight);
    return this.y(from) + Math.sign(lanes) * (Math.ceil(Math.abs(lanes) / 2) - 0.5) * this.laneHeight;
  }

  private cursor(): SVGElement | false {
    const { selected, interval } = this.scene;
    const x = this.x(selected.at);
    const isVisible = selected.at >= interval.from && selected.at <= interval.to;
    return isVisible && el("svg:line", { class: "cursor", x1: x, x2: x, y1: top - 5, y2: this.height });
  }

  private signing(host: number, at: number, address: string, op: string): SVGElement | false {
    const title = el("svg:title", {}, `host ${host} signs operation ${op.slice(0, 12)} at ${seconds(at)}`);
    return this.shows(host, at) && el("svg:path", { class: "signing", d: `M${this.x(at)} ${this.y(host) - 5}l5 5l-5 5l-5 -5z`, "data-address": address }, title);
  }

  /** Numbers the lines of the explanation at their times. Lines whose numbers would cover each other share a badge. */
  private badges(): SVGElement[] {
    const { story, hosts } = this.scene;
    return hosts.flatMap((host) => {
      const shown = [...story.keys()].filter((i) => story[i].step.host === host && this.shows(host, story[i].at));
      const badges: Badge[] = [];
      for (const i of shown.sort((a, b) => story[a].at - story[b].at)) {
        let badge = this.layOutBadge([i]);
        for (let last = badges.at(-1); last && last.right > badge.left; last = badges.at(-1)) {
          badges.pop();
          badge = this.layOutBadge([...last.lines, ...badge.lines]);
        }
        badges.push(badge);
      }
      return badges.map((badge) => this.badge(badge, this.y(host)));
    });
  }

  /** Returns a badge that spans the times of some lines, and has room for their numbers. */
  private layOutBadge(lines: number[]): Badge {
    const places = lines.map((i) => this.x(this.scene.story[i].at));
    const [first, last] = [Math.min(...places), Math.max(...places)];
    const label = numbersLabel(lines.map((i) => i + 1));
    const width = Math.max(last - first + 2 * badgeRadius, label.length * digitWidth + 6);
    const start = Math.min(Math.max((first + last - width) / 2, left - badgeRadius), left + this.plotWidth + right - width);
    return { lines, label, left: start, right: start + width };
  }

  private badge(badge: Badge, y: number): SVGElement {
    const { story } = this.scene;
    const lines = badge.lines.map((i) => story[i]);
    const titles = badge.lines.map((i) => `${i + 1}. ${seconds(story[i].at)}, host ${story[i].step.host} ${story[i].text.map((part) => part.text).join("")}`);
    return el(
      "svg:g",
      { class: lines.some(({ mark, end }) => mark || end) ? "number marked" : "number", "data-address": stepAddress(lines[0].step) },
      el("svg:title", {}, titles.join("\n")),
      el("svg:rect", { x: badge.left, y: y - badgeRadius, width: badge.right - badge.left, height: 2 * badgeRadius, rx: badgeRadius }),
      el("svg:text", { x: (badge.left + badge.right) / 2, y: y + 3.5, "text-anchor": "middle" }, badge.label),
    );
  }
}

/** Labels some numbers as 3, 3–5, 3,7 or, if there are more with gaps, 3…9. */
function numbersLabel(numbers: number[]): string {
  const [first, last] = [Math.min(...numbers), Math.max(...numbers)];
  if (first === last) return String(first);
  if (last - first + 1 === numbers.length) return `${first}–${last}`;
  return numbers.length === 2 ? `${first},${last}` : `${first}…${last}`;
}
