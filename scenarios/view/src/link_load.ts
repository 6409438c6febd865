// The selected host's downlink and uplink: their load over time, what filled them, and what was lost.
import type { HostLinks, LinkLoad, LinkRow, Moment, Run } from "./api.ts";
import { $, type Child, count, el, fold, instant, plural, seconds, table } from "./dom.js";
import { bytes, LinkPlot } from "./link_plot.ts";
import { replaceContent, stepAddress } from "./links.ts";
import { Loader } from "./loader.ts";
import { followDrag, type Interval } from "./time_axis.ts";

const leastSpan = 1e6;

/** A response, with what it was asked for. */
interface Loaded {
  host: number;
  interval: Interval;
  links: HostLinks;
}

export class LinksPanel {
  private interval: Interval;
  private moment?: Moment;
  private requested = ""; // the parameters of the latest request
  private loaded?: Loaded;
  private plot?: LinkPlot;
  private readonly box = $("link-plot");
  private readonly status = $("link-status");
  private readonly details = $("link-details");
  private readonly loader = new Loader<HostLinks>("links", this.details);

  constructor(private readonly run: Run) {
    this.interval = { from: 0, to: run.end };
    $("link-zoom-in").addEventListener("click", () => this.zoom(1 / 2));
    $("link-zoom-out").addEventListener("click", () => this.zoom(2));
    $("link-whole").addEventListener("click", () => this.setInterval({ from: 0, to: run.end }));
    this.box.addEventListener("pointerdown", (event) => this.onPointerDown(event));
    new ResizeObserver(() => this.draw()).observe(this.box);
  }

  show(moment: Moment): void {
    this.moment = moment;
    void this.update();
  }

  /** Scales the interval around the selected time. */
  private zoom(factor: number): void {
    const span = Math.min(this.run.end, Math.round((this.interval.to - this.interval.from) * factor));
    const from = Math.round(Math.max(0, Math.min((this.moment?.at ?? 0) - span / 2, this.run.end - span)));
    this.setInterval({ from, to: from + span });
  }

  private setInterval(interval: Interval): void {
    if (interval.to - interval.from >= leastSpan) this.interval = interval;
    void this.update();
  }

  /** A drag zooms to its interval, and a click goes to its time. */
  private onPointerDown(down: PointerEvent): void {
    const { plot, loaded } = this;
    if (down.button !== 0 || !plot || !loaded) return;
    const at = plot.timeAt(down.clientX - this.box.getBoundingClientRect().left);
    followDrag(down, this.box, plot, (dragged) => {
      if (dragged) this.setInterval(dragged);
      else location.hash = stepAddress({ host: loaded.host, at });
    });
  }

  private async update(): Promise<void> {
    const { interval } = this;
    const host = this.moment?.host?.host ?? this.moment?.asleep;
    $("link-load").hidden = host === undefined;
    $("nolinks").hidden = host !== undefined;
    if (host === undefined) return;
    this.draw();
    const parameters = { host, from: instant(interval.from), to: instant(interval.to) };
    if (this.requested === JSON.stringify(parameters)) return;
    this.requested = JSON.stringify(parameters);
    const links = await this.loader.load(parameters);
    if (!links) return;
    this.loaded = { host, interval, links };
    this.status.textContent = `Host ${host}, from ${seconds(interval.from)} to ${seconds(interval.to)}`;
    replaceContent(this.details, describeLink(links.down, "downlink", "sender"), describeLink(links.up, "uplink", "receiver"), losses(this.loaded), disconnects(this.loaded));
    this.draw();
  }

  private draw(): void {
    const { loaded, moment, box } = this;
    if (!loaded || !moment || box.clientWidth === 0) return;
    this.plot = new LinkPlot(loaded.links, loaded.interval, moment.at, box.clientWidth);
    box.replaceChildren(this.plot.svg);
  }
}

function describeLink({ summary, kinds, peers }: LinkLoad, name: string, peerRole: string): Child[] {
  const sentence = el("p", { class: "link-summary" }, `${summary[0].toUpperCase()}${summary.slice(1)}.`);
  if (kinds.length === 0) return [sentence];
  const caption = "By kind. Repeats are operations and chunks that the receiver had been sent before";
  return [sentence, fold(name, false, `What the ${name} carried`, shareTable(caption, "kind", kinds), shareTable(`By ${peerRole}`, peerRole, peers))];
}

function shareTable(caption: string, first: string, rows: LinkRow[]): HTMLElement {
  const parts = (row: LinkRow) => [row.fresh, row.repeats, row.retransmitted, row.headers, row.acks];
  const sum = (values: number[]) => values.reduce((a, b) => a + b, 0);
  const total = sum(rows.flatMap(parts));
  const cells = (row: LinkRow) => [row.name, `${((100 * sum(parts(row))) / total).toFixed(1)} %`, ...parts(row).map((value) => (value >= 0.5 ? bytes(value) : ""))];
  const columns = ["share", "fresh", "repeats", "resent", "headers", "acks"].map((title): [string, string] => [title, "n"]);
  const body = rows.map((row) => ({ cells: cells(row) }));
  return table(caption, [[first], ...columns], body);
}

function timeLink(host: number, at: number): HTMLElement {
  return el("a", { href: stepAddress({ host, at }) }, seconds(at));
}

function losses({ host, links }: Loaded): Child {
  const total = links.losses.reduce((sum, group) => sum + group.packets, 0);
  if (total === 0) return el("p", {}, "No packet was lost.");
  const rows = links.losses.map(({ why, packets, retried, first, last }) => ({
    cells: [why, count(packets), count(retried), timeLink(host, first), timeLink(host, last)],
  }));
  const columns: [string, string][] = [["why", "wrap"], ["packets", "n"], ["retried", "n"], ["first", "n"], ["last", "n"]];
  return fold("losses", true, plural(total, "lost packet"), table(`From or to host ${host}`, columns, rows));
}

function disconnects({ host, links }: Loaded): Child {
  const { disconnects: list, more = 0 } = links;
  if (list.length === 0) return el("p", {}, "No connection was lost.");
  const rows = list.map(({ at, peer, why }) => ({ cells: [timeLink(host, at), peer, why] }));
  const caption = more > 0 ? `The first ${count(list.length)}; zoom in for the others` : `Without those that host ${host} closed itself`;
  const title = plural(list.length + more, "lost connection or failed dial", "lost connections or failed dials");
  return fold("disconnects", true, title, table(caption, [["time"], ["peer", "n"], ["why", "wrap"]], rows));
}
