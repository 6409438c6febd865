// The steps that explain finds, as links.
import type { Explanation, Moment, Run, Step, StoryLine } from "./api.ts";
import { $, type Child, el, fragment, seconds } from "./dom.js";
import { hostName, linked, replaceContent, stepAddress } from "./links.ts";
import { Loader } from "./loader.ts";

const pollMilliseconds = 250;

export class CausePanel {
  lines: StoryLine[] = [];
  private items: HTMLElement[] = [];
  private checker?: string;
  private moment?: Moment;
  private readonly box = $("story");
  private readonly loader = new Loader<Explanation>("explanation", this.box);

  constructor(private readonly run: Run) {}

  /** Shows the explanation of a checker's failure, or explain's own choice for "". It resolves when that is ready or has failed. */
  async open(checker: string): Promise<void> {
    this.checker = checker;
    this.lines = [];
    this.items = [];
    const failures = this.run.verdicts.filter((verdict) => verdict.outcome === "fail");
    const verdict = failures.find((failure) => failure.checker === checker) ?? failures.at(0);
    const progress = el("p", { class: "quiet", role: "status" }, "Looking for the cause…");
    replaceContent(this.box, verdict?.linked && el("p", { class: "failure" }, linked(verdict.linked)), progress);
    while (progress.isConnected) {
      const explanation = await this.loader.load({ checker });
      if (!explanation) return;
      if (explanation.lines) return this.render(explanation, explanation.lines);
      const text = `Looking for the cause: ${explanation.progress}…`;
      if (progress.textContent !== text) progress.textContent = text;
      await new Promise((resolve) => setTimeout(resolve, pollMilliseconds));
    }
  }

  shows(checker: string): boolean {
    return this.checker === checker;
  }

  /** Returns the step at which the page opens: the marked one, or else the first. */
  keyStep(): Step | undefined {
    const steps = this.lines.filter((line) => line.step.n > 0);
    return (steps.find((line) => line.mark !== undefined) ?? steps.at(0) ?? this.lines.at(0))?.step;
  }

  /** Marks the lines of the moment. Their addresses are renewed, because they include the open application. */
  show(moment: Moment): void {
    this.moment = moment;
    this.lines.forEach(({ step }, i) => {
      const isHost = step.host === (moment.host?.host ?? 0);
      const isCurrent = isHost && (step.n > 0 ? step.n === moment.host?.n : step.at === moment.at);
      this.items[i].ariaCurrent = isCurrent ? "step" : null;
      this.items[i].querySelector("a")?.setAttribute("href", stepAddress(step));
    });
  }

  private render(explanation: Explanation, lines: StoryLine[]): void {
    const { failure = [], context = [], conclusions = [], compare } = explanation;
    this.lines = lines;
    this.items = lines.map((line) => this.item(line));
    const compareAddress = compare && `${fragment({ at: compare.at, host: compare.host })}&tab=compare&with=${compare.other}`;
    replaceContent(
      this.box,
      el("p", { class: "failure" }, linked(failure)),
      this.otherFailures(explanation.checker),
      context.map((text) => el("p", { class: text[0].text.startsWith("Cause: ") ? "context root" : "context" }, linked(text))),
      el("ol", { class: "story" }, this.items),
      conclusions.map((text) => el("p", {}, linked(text))),
      compare && el("p", {}, el("a", { href: compareAddress }, `Compare hosts ${compare.host} and ${compare.other} at ${seconds(compare.at)}`)),
    );
    if (this.moment) this.show(this.moment);
  }

  private item(line: StoryLine): HTMLElement {
    const link = el("a", { href: stepAddress(line.step), class: "step" }, `${seconds(line.at)}, ${hostName(this.run, line.step.host)}`);
    const mark = line.mark !== undefined && el("strong", {}, ` ←\u00a0${line.mark}`);
    return el("li", { class: (line.mark !== undefined || line.end === true) && "marked" }, link, " ", linked(line.text), mark);
  }

  private otherFailures(shown?: string): Child {
    const others = this.run.verdicts.filter(({ outcome, checker }) => outcome === "fail" && checker !== shown);
    const links = others.map(({ checker }, i) => [i > 0 && ", ", el("a", { href: `#checker=${encodeURIComponent(checker)}` }, checker)]);
    return links.length > 0 && el("p", { class: "other-failures" }, "Explain another failure: ", links);
  }
}
