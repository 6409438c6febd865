// The differences between two hosts, or between one before and after a step.
import type { Comparison, Difference, Moment, Side } from "./api.ts";
import { $, type Child, count, el, fold, instant, plural, seconds, table } from "./dom.js";
import { linked, replaceContent, stepLink } from "./links.ts";
import { Loader } from "./loader.ts";

export class ComparePanel {
  private readonly box = $("comparison");
  private readonly loader = new Loader<Comparison>("compare", this.box);

  /** Compares the moment's host with `other`, which is a host's number or "before". */
  async show(moment: Moment, other: string): Promise<void> {
    const { host } = moment;
    const isStep = other === "before";
    $<HTMLInputElement>("with").value = isStep ? "" : other;
    if (!host) {
      this.loader.cancel();
      replaceContent(this.box, el("p", { class: "quiet" }, "Select a host that has booted, to compare it."));
      return;
    }
    const isAtStep = isStep || host.event.at === moment.at;
    const when = isAtStep ? { n: host.n } : { at: instant(moment.at) };
    const comparison = await this.loader.load({ host: host.host, with: other, ...when });
    if (!comparison) return;
    const title = isStep ? `Host ${host.host} before and after step ${count(host.n)}` : `Hosts ${host.host} and ${other} at ${seconds(moment.at)}`;
    const names = isStep ? ["before", "after"] : [`host ${host.host}`, `host ${other}`];
    replaceContent(
      this.box,
      el("h3", {}, title),
      el("ul", { class: "plain" }, describeSide(comparison.left), describeSide(comparison.right)),
      comparison.sections.map((section) => describeDifference(section, names)),
    );
  }
}

function describeSide({ step, not_running: notRunning }: Side): HTMLElement {
  if (notRunning) return el("li", {}, `Host ${step.host} ${notRunning}, so there is nothing to compare.`);
  return el("li", {}, stepLink(step, `Host ${step.host} after step ${count(step.n)}`), `, at ${seconds(step.at)}`);
}

function describeDifference({ title, same, rows, more = 0 }: Difference, [left, right]: string[]): Child {
  if (rows.length === 0) return el("p", { class: "equal" }, `${title} `, el("small", {}, `equal, ${plural(same, "entry", "entries")}`));
  const value = (text: string) => text || el("span", { class: "lost" }, "missing");
  const cells = rows.map((row) => ({ cells: [linked(row.name), value(row.left), value(row.right)] }));
  const summary = el("span", {}, `${title} `, el("small", {}, `${plural(rows.length + more, "difference")}, ${count(same)} equal`));
  const caption = more > 0 ? `The first ${count(rows.length)} differences` : "Differences";
  return fold(title, true, summary, table(caption, [["entry", "wrap"], [left, "wrap"], [right, "wrap"]], cells));
}
