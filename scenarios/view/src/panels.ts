// The panels that follow a cause, and the tabs. scripts/web.sh builds page/panels.js from this file.
import type { Moment, Run, Step } from "./api.ts";
import { CausePanel } from "./cause.ts";
import { ComparePanel } from "./compare.ts";
import { $ } from "./dom.js";
import { LanesPanel } from "./lanes.ts";
import { LinksPanel } from "./link_load.ts";
import { OperationPanel, pathTo } from "./operation.ts";

export { linked, operationLink } from "./links.ts";
export { describeStep } from "./step.ts";

const tabs = ["messages", "links", "operation", "compare", "network", "apps", "verdicts", "search"];

/** Holds the part of the page's address that is not the moment. A link changes only the parameters that it has. */
export class Panels {
  private tab = tabs[0];
  private other = "before"; // what the selected host is compared with
  private checker = "";
  private moment?: Moment;
  private explained = Promise.resolve();
  private readonly cause: CausePanel;
  private readonly lanes: LanesPanel;
  private readonly links: LinksPanel;
  private readonly operation: OperationPanel;
  private readonly compare = new ComparePanel();

  /** `onStory` gets the time of the last line of each explanation. */
  constructor(
    private readonly run: Run,
    private readonly onStory: (end: number) => void,
  ) {
    this.cause = new CausePanel(run);
    this.lanes = new LanesPanel(run);
    this.links = new LinksPanel(run);
    this.operation = new OperationPanel(run, () => this.showPath());
    void this.operation.open("");
    $("cause").hidden = !run.explainable;
    $("tab-links").hidden = run.recording === true;
    $<HTMLInputElement>("with").max = String(run.nodes);
    onSubmit("operation-form", () => ({ op: $<HTMLInputElement>("op").value.trim() }));
    onSubmit("compare-form", () => ({ with: $<HTMLInputElement>("with").value || "before" }));
  }

  /** Takes the parameters of an address. `show` must follow. */
  follow(parameters: URLSearchParams): void {
    this.openTab(parameters.get("tab") ?? (parameters.has("app") ? "apps" : this.tab));
    this.other = parameters.get("with") ?? this.other;
    this.checker = parameters.get("checker") ?? this.checker;
    if (this.run.explainable && !this.cause.shows(this.checker)) this.explained = this.explain();
    const id = parameters.get("op") ?? this.operation.id;
    if (id !== this.operation.id) {
      $<HTMLInputElement>("op").value = id;
      void this.operation.open(id).then(() => this.refresh());
    }
  }

  private async explain(): Promise<void> {
    await this.cause.open(this.checker);
    this.onStory(Math.max(0, ...this.cause.lines.map((line) => line.at)));
    this.refresh();
  }

  /** Returns the parameters for the page's address. */
  address(): string {
    const values = { tab: this.tab, op: this.operation.id, with: this.tab === "compare" ? this.other : "", checker: this.checker };
    return String(new URLSearchParams(Object.entries(values).filter(([, value]) => value !== "")));
  }

  openTab(tab: string): void {
    this.tab = tabs.includes(tab) ? tab : tabs[0];
    for (const name of tabs) {
      $(`panel-${name}`).hidden = name !== this.tab;
      $(`tab-${name}`).ariaCurrent = name === this.tab ? "page" : null;
    }
  }

  /** Waits for the explanation, and returns the step to open the page at. There is none if explain failed. */
  async keyStep(): Promise<Step | undefined> {
    await this.explained;
    return this.cause.keyStep();
  }

  /** Fits the diagram to the last steps of the explanation, up to one of them. */
  fitCause(last: Step): void {
    const times = this.cause.lines.filter(({ step }) => step.n > 0 && step.at <= last.at).flatMap(({ step, message }) => [step.at, message?.sent ?? step.at]);
    this.lanes.fitLatest(times);
  }

  show(moment: Moment): void {
    this.moment = moment;
    this.refresh();
  }

  private refresh(): void {
    const { moment } = this;
    if (!moment) return;
    this.cause.show(moment);
    if (this.tab === "links") this.links.show(moment);
    if (this.tab === "operation") this.operation.show(moment);
    if (this.tab === "compare") void this.compare.show(moment, this.other);
    if (this.tab !== "messages") return;
    const { holders } = this.operation;
    const path = [...holders.values()].flatMap((holder) => holder.received ?? []);
    this.lanes.show(moment, { story: this.cause.lines, path, pathToHost: pathTo(holders, moment.host?.host ?? 0) });
  }

  private showPath(): void {
    const { operation } = this.operation;
    const origin = operation?.signed ?? operation?.first_sent;
    const times = operation?.hosts.flatMap(({ received }) => (received ? [received.sent, received.to.at] : [])) ?? [];
    this.lanes.fit(origin ? [origin.at, ...times] : times, this.moment);
    location.hash = "tab=messages";
  }
}

/** Makes a form change the page's address. */
function onSubmit(id: string, parameters: () => Record<string, string>): void {
  $(id).addEventListener("submit", (event) => {
    event.preventDefault();
    location.hash = String(new URLSearchParams(parameters()));
  });
}
