// Chooses the hosts and the interval of the message diagram, loads its messages, and handles zooming.
import type { Message, Moment, Run, StoryLine, Traffic } from "./api.ts";
import { Diagram } from "./diagram.ts";
import { $, count, el, hosts as parseHosts, instant, plural, seconds } from "./dom.js";
import { stepAddress } from "./links.ts";
import { Loader } from "./loader.ts";
import { followDrag, type Interval } from "./time_axis.ts";

const defaultSpan = 400e6;
const leastSpan = 10e3;
const maxDefaultLanes = 32;
const maxLanes = 48; // the server's limit
const maxHops = 24; // of an operation's path that get lanes, so that the selected host has one
const noTraffic: Traffic = { messages: [], signings: [], down: [] };

/** What the other panels add to the diagram. */
export interface Highlights {
  story: StoryLine[];
  path: Message[];
  /** The packets by which the open operation came to the selected host. */
  pathToHost: Message[];
}

export class LanesPanel {
  private interval: Interval;
  private hosts: number[] = [];
  private chosenHosts?: number[]; // by the user
  private moment?: Moment;
  private highlights: Highlights = { story: [], path: [], pathToHost: [] };
  private traffic = noTraffic;
  private loaded = ""; // the parameters of the latest request
  private diagram?: Diagram;
  private fitted: number[] = []; // the times of fitLatest, until the interval is drawn or changes otherwise
  private readonly box = $("lanes");
  private readonly status = $("lanes-status");
  private readonly kind = $<HTMLSelectElement>("lanes-kind");
  private readonly loader = new Loader<Traffic>("lanes", this.status);

  constructor(private readonly run: Run) {
    this.interval = this.within(0, defaultSpan);
    this.kind.append(...run.packet_kinds.map((kind) => el("option", {}, kind)));
    this.kind.addEventListener("change", () => void this.update());
    $("zoom-in").addEventListener("click", () => this.zoom(1 / 2));
    $("zoom-out").addEventListener("click", () => this.zoom(2));
    $("earlier").addEventListener("click", () => this.pan(-1 / 2));
    $("later").addEventListener("click", () => this.pan(1 / 2));
    $("lanes-hosts").addEventListener("change", () => this.chooseHosts($<HTMLInputElement>("lanes-hosts")));
    this.box.addEventListener("wheel", (event) => this.onWheel(event), { passive: false });
    this.box.addEventListener("pointerdown", (event) => this.onPointerDown(event));
    new ResizeObserver(() => this.draw()).observe(this.box);
  }

  /** Shows a moment. The interval and the lanes stay as they are while they include it. */
  show(moment: Moment, highlights: Highlights): void {
    const { from, to } = this.interval;
    const hasMoved = moment.at !== this.moment?.at;
    if (hasMoved && (moment.at < from || moment.at > to)) this.interval = this.within(moment.at - (to - from) / 2, to - from);
    const isOtherHost = moment.host?.host !== this.moment?.host?.host;
    this.moment = moment;
    this.highlights = highlights;
    void this.update();
    if (isOtherHost) this.revealSelectedLane();
  }

  private revealSelectedLane(): void {
    const lane = this.box.querySelector(".lane.selected")?.getBoundingClientRect();
    const visible = this.box.getBoundingClientRect();
    if (lane && (lane.top < visible.top || lane.bottom > visible.bottom)) this.box.scrollTop += lane.top - visible.top - visible.height / 2;
  }

  /** Sets the interval so that it includes some times, and chooses the lanes again. `show` must follow. */
  fit(times: number[], moment?: Moment): void {
    if (times.length === 0) return;
    const [first, last] = [Math.min(...times), Math.max(...times)];
    const margin = Math.max((last - first) * 0.12, (defaultSpan - (last - first)) / 2);
    this.interval = this.within(first - margin, last - first + 2 * margin);
    this.moment = moment;
    this.hosts = [];
    this.fitted = [];
  }

  /** Is `fit` for as many of the latest times as the diagram can show with their messages. */
  fitLatest(times: number[]): void {
    this.fit(times);
    this.fitted = times;
  }

  /** Drops the earlier half of the fitted interval, and reports whether there was one to drop. */
  private narrow(): boolean {
    const span = this.interval.to - this.interval.from;
    if (this.fitted.length === 0 || span <= leastSpan) return false;
    const [first, last] = [Math.min(...this.fitted), Math.max(...this.fitted)];
    const later = this.fitted.filter((at) => at >= (first + last) / 2);
    this.fit(later, this.moment);
    this.fitted = later;
    if (first === last) this.interval = this.within(last - span / 4, span / 2);
    return true;
  }

  /** Returns the interval of a length that begins as close to `from` as the run allows. */
  private within(from: number, span: number): Interval {
    const length = Math.round(Math.min(this.run.end, Math.max(leastSpan, span)));
    const start = Math.round(Math.max(0, Math.min(from, this.run.end - length)));
    return { from: start, to: start + length };
  }

  /** Scales the interval. The anchor keeps its place; by default it is the selected time, if that is visible. */
  private zoom(factor: number, anchor = this.moment?.at ?? 0): void {
    const { from, to } = this.interval;
    const fixed = anchor >= from && anchor <= to ? anchor : (from + to) / 2;
    this.setInterval(fixed - (fixed - from) * factor, (to - from) * factor);
  }

  private pan(share: number): void {
    const { from, to } = this.interval;
    this.setInterval(from + (to - from) * share, to - from);
  }

  private setInterval(from: number, span: number): void {
    this.fitted = [];
    this.interval = this.within(from, span);
    void this.update();
  }

  private onWheel(event: WheelEvent): void {
    const isZoom = event.ctrlKey || event.metaKey; // a pinch on a touchpad also sets ctrlKey
    const isSideways = Math.abs(event.deltaX) > Math.abs(event.deltaY);
    if (!this.diagram || (!isZoom && !isSideways)) return;
    event.preventDefault();
    if (isZoom) this.zoom(2 ** Math.max(-1, Math.min(1, event.deltaY / 100)), this.diagram.timeAt(this.position(event).x));
    else this.pan(event.deltaX / this.box.clientWidth);
  }

  private position(event: MouseEvent): { x: number; y: number } {
    const { left, top } = this.box.getBoundingClientRect();
    return { x: event.clientX - left, y: event.clientY - top + this.box.scrollTop };
  }

  /** A drag zooms to its interval. A click goes to the step under the pointer, or else to that host and time. */
  private onPointerDown(down: PointerEvent): void {
    const { diagram } = this;
    if (down.button !== 0 || !diagram || !(down.target instanceof SVGElement)) return;
    const start = this.position(down);
    const address = down.target.closest("[data-address]")?.getAttribute("data-address");
    followDrag(down, this.box, diagram, (dragged) => {
      const host = diagram.hostAt(start.y);
      const at = diagram.timeAt(start.x);
      if (dragged) this.setInterval(dragged.from, dragged.to - dragged.from);
      else if (address) location.hash = address;
      else if (host) location.hash = stepAddress({ host, at: diagram.isName(start.x) ? (this.moment?.at ?? at) : at });
    });
  }

  private chooseHosts(input: HTMLInputElement): void {
    const text = input.value.replaceAll(" ", "");
    const isList = /^\d+(-\d+)?(,\d+(-\d+)?)*$/.test(text) && text.split(/[,-]/).every((n) => Number(n) >= 1 && Number(n) <= this.run.nodes);
    const chosen = isList ? [...parseHosts(text)] : [];
    const isValid = text === "" || (chosen.length > 0 && chosen.length <= maxLanes);
    input.setCustomValidity(isValid ? "" : `Give at most ${maxLanes} of the hosts 1 to ${this.run.nodes}, as in 1-5,9.`);
    if (!input.reportValidity()) return;
    this.chosenHosts = text === "" ? undefined : chosen;
    this.hosts = [];
    void this.update();
  }

  private currentMessages(): Message[] {
    const host = this.moment?.host;
    return host ? [host.packet ?? [], host.effects.flatMap((effect) => effect.packet ?? [])].flat() : [];
  }

  /**
   * Returns all hosts of a small run, those of the explanation first. Of a large run, it returns those that the other
   * panels name, and the selected host's peers.
   */
  private defaultHosts(): number[] {
    const all = this.run.hosts.flatMap((host, i) => (host.absent ? [] : i + 1));
    const ends = (message: Message) => [message.from.host, message.to.host];
    const { story } = this.highlights;
    const pathToHost = this.highlights.pathToHost.slice(-maxHops);
    const inStory = story.flatMap((line) => (line.message ? ends(line.message) : line.step.host)).filter(Boolean);
    if (all.length <= maxDefaultLanes) return [...new Set([...inStory, ...all])];
    const host = this.moment?.host;
    const needed = [host?.host ?? 0, host?.packet?.from.host ?? 0, ...pathToHost.flatMap(ends)].filter(Boolean);
    if (this.hosts.length > 0 && needed.every((number) => this.hosts.includes(number))) return this.hosts;
    const related = [...pathToHost.flatMap(ends), ...needed, ...inStory, ...this.currentMessages().flatMap(ends), ...(host?.peers ?? [])].filter(Boolean);
    return [...new Set(related.length > 0 ? related : all)].slice(0, maxDefaultLanes);
  }

  private async update(): Promise<void> {
    this.hosts = this.chosenHosts ?? this.defaultHosts();
    const { from, to } = this.interval;
    const parameters = { hosts: this.hosts.join(), from: instant(from), to: instant(to), kind: this.kind.value };
    this.draw();
    if (this.loaded === JSON.stringify(parameters)) return;
    this.loaded = JSON.stringify(parameters);
    const traffic = await this.loader.load(parameters);
    if (!traffic) return;
    const isCurrent = from === this.interval.from && to === this.interval.to; // a fit may have come meanwhile
    if (isCurrent && traffic.too_many && this.narrow()) {
      this.loaded = "";
      return this.update();
    }
    if (isCurrent) this.fitted = [];
    this.traffic = traffic;
    const messages = traffic.too_many ? "Too many messages to draw" : plural(traffic.messages.length, "message");
    const present = this.run.hosts.filter((host) => !host.absent).length;
    const lanes = this.hosts.length < present ? `${count(this.hosts.length)} of ${count(present)} hosts` : "all hosts";
    const advice = traffic.too_many ? " Zoom in, or choose a kind or fewer hosts." : "";
    this.status.textContent = `${messages} between ${lanes}, from ${seconds(from)} to ${seconds(to)}.${advice}`;
    this.draw();
  }

  private draw(): void {
    const { run, hosts, interval, traffic, moment, box } = this;
    if (!moment || box.clientWidth === 0 || hosts.length === 0) return;
    const selected = { host: moment.host?.host ?? moment.asleep ?? 0, at: moment.at };
    const scene = { run, hosts, interval, traffic, selected, current: this.currentMessages(), ...this.highlights };
    this.diagram = new Diagram(scene, box.clientWidth, box.clientHeight);
    box.replaceChildren(this.diagram.svg);
  }
}
