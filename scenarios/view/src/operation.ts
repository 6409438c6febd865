// One operation: its content, its path through the network, and who lacks it.
import type { Change, Holder, Message, Moment, Operation, Run } from "./api.ts";
import { $, type Child, count, el, fold, plural, seconds, table } from "./dom.js";
import { fieldList, hostName, replaceContent, stepAddress, stepLink } from "./links.ts";
import { Loader } from "./loader.ts";

const maxHostsNamed = 24;
const firstRows = 60; // a table of a thousand hosts makes stepping slow

const stateNames: Record<Change["state"], string> = {
  signed: "signed",
  applied: "applied",
  buffered: "buffered until a parent arrives",
  refused: "refused",
  evicted: "evicted from the buffer",
  unsaved: "evicted from disk, and still in memory",
  down: "had it until the host went down",
  restarted: "not applied since a restart",
};

function changeAt(holder: Holder, at: number): Change | undefined {
  return holder.changes.findLast((change) => change.at <= at);
}

function hasIt(holder: Holder, at: number): boolean {
  const state = changeAt(holder, at)?.state;
  return state === "signed" || state === "applied" || state === "unsaved";
}

/** Returns the eviction from disk after which a host went down, if it has not applied the operation since. */
function evictionBehind(holder: Holder, at: number): Change | undefined {
  const last = holder.changes.findLast((change) => change.at <= at && change.state !== "down" && change.state !== "restarted");
  return last?.state === "unsaved" && !hasIt(holder, at) ? last : undefined;
}

function describeState(holder: Holder, at: number): string {
  const change = changeAt(holder, at);
  if (change) return stateNames[change.state] + (change.reason ? ` (${change.reason})` : "");
  const wasReceived = holder.received !== undefined && holder.received.to.at <= at;
  return wasReceived ? "received but not applied" : "missing";
}

/** Returns the packets by which the operation came to a host, the earliest first. */
export function pathTo(holders: Map<number, Holder>, host: number): Message[] {
  const path: Message[] = [];
  let message = holders.get(host)?.received;
  while (message) {
    path.unshift(message);
    const earlier = holders.get(message.from.host)?.received;
    message = earlier && earlier.to.at < message.to.at ? earlier : undefined;
  }
  return path;
}

export class OperationPanel {
  id = "";
  operation?: Operation;
  holders = new Map<number, Holder>();
  private showsAllHosts = false;
  private readonly box = $("operation");
  private readonly loader = new Loader<Operation>("operation", this.box);

  constructor(
    private readonly run: Run,
    private readonly showPath: () => void,
  ) {}

  /** Loads the operation whose id begins with `id`, or closes the panel's operation for "". */
  async open(id: string): Promise<void> {
    this.id = id;
    this.operation = undefined;
    this.holders = new Map();
    this.showsAllHosts = false;
    this.loader.cancel();
    const hint = "Click an operation's id anywhere on the page, or enter its first digits.";
    replaceContent(this.box, el("p", { class: "quiet" }, id ? "Following the operation…" : hint));
    const operation = id ? await this.loader.load({ op: id }) : undefined;
    if (!operation) return;
    this.operation = operation;
    this.holders = new Map(operation.hosts.map((holder) => [holder.host, holder]));
  }

  show(moment: Moment): void {
    const { operation } = this;
    if (!operation) return;
    const button = el("button", { type: "button" }, "Show its path among the messages");
    button.addEventListener("click", this.showPath);
    const selected = moment.host?.host ?? 0;
    replaceContent(
      this.box,
      el("h3", { title: operation.id }, `Operation ${operation.id.slice(0, 12)} `, operation.kind && el("small", {}, operation.kind)),
      el("p", { class: "origin" }, this.origin(operation)),
      this.evictions(operation),
      this.coverage(operation, moment.at, `At ${seconds(moment.at)}`),
      moment.at < this.run.end && this.coverage(operation, this.run.end, "At the end of the run"),
      this.path(selected),
      el("p", {}, button),
      fold("operation content", true, "Content", fieldList(operation.fields)),
      this.hostTable(operation, moment.at, selected),
      operation.hosts.length > firstRows && !this.showsAllHosts && this.allHostsButton(operation, moment),
    );
  }

  private allHostsButton({ hosts }: Operation, moment: Moment): HTMLElement {
    const button = el("button", { type: "button" }, `Show all ${count(hosts.length)} hosts`);
    button.addEventListener("click", () => {
      this.showsAllHosts = true;
      this.show(moment);
    });
    return button;
  }

  private origin({ signed, first_sent: sent }: Operation): Child {
    if (signed) return stepLink(signed, `Signed by ${hostName(this.run, signed.host)} at ${seconds(signed.at)}`);
    if (!sent) return "No host reported signing it in this run.";
    return [stepLink(sent, `First sent by ${hostName(this.run, sent.host)} at ${seconds(sent.at)}`), ". No host reported signing it."];
  }

  /** Links to each host's last eviction of the operation from its disk. */
  private evictions({ hosts }: Operation): Child {
    const all = hosts.flatMap(({ changes }) => changes.findLast((change) => change.state === "unsaved") ?? []);
    const links = all.slice(0, maxHostsNamed).map(({ step }, i) => [i > 0 && ", ", stepLink(step, `host ${step.host} at ${seconds(step.at)}`)]);
    const more = all.length - maxHostsNamed;
    return all.length > 0 && el("p", { class: "evictions" }, "Evicted from disk by ", links, more > 0 && ` and ${count(more)} more`, ".");
  }

  /** Says how many hosts have the operation at a time, and names the others by their state. */
  private coverage({ hosts }: Operation, at: number, when: string): HTMLElement {
    const groups = new Map<string, number[]>();
    const lacking = hosts.filter((holder) => !hasIt(holder, at)).sort((a, b) => a.host - b.host);
    for (const holder of lacking) {
      const state = describeState(holder, at);
      if (!groups.has(state)) groups.set(state, []);
      groups.get(state)?.push(holder.host);
    }
    const items = [...groups].map(([state, numbers]) => el("li", {}, `${state}: `, hostLinks(numbers, at)));
    const summary = `${when}, ${count(hosts.length - lacking.length)} of ${plural(hosts.length, "host")} have it.`;
    return el("div", { class: "coverage" }, el("p", {}, summary), items.length > 0 && el("ul", {}, items));
  }

  private path(host: number): Child {
    const path = pathTo(this.holders, host);
    if (path.length === 0) return false;
    const hops = path.map(({ to, kind }) => [" → ", stepLink(to, `host ${to.host}`), ` (${kind}, ${seconds(to.at)})`]);
    return el("p", { class: "path" }, `Its path to host ${host}: `, sender(path[0]), hops);
  }

  private hostTable({ hosts }: Operation, at: number, selected: number): HTMLElement {
    const shown = hosts.filter((holder, i) => this.showsAllHosts || i < firstRows || holder.host === selected);
    const rows = shown.map((holder) => {
      const { host, received } = holder;
      const change = changeAt(holder, at);
      const state = describeState(holder, at);
      const eviction = evictionBehind(holder, at);
      const hops = pathTo(this.holders, host).length;
      const cells = [
        hostName(this.run, host),
        received ? stepLink(received.to, seconds(received.to.at)) : "",
        received ? [sender(received), ` (${received.kind})`] : "",
        hops > 0 ? hops : "",
        [eviction && [stepLink(eviction.step, "evicted from disk"), "; "], change ? stepLink(change.step, state) : state],
      ];
      return { cells, current: host === selected };
    });
    const columns: [string, string?][] = [["host"], ["first received"], ["from"], ["hops", "n"], [`at ${seconds(at)}`, "wrap"]];
    return table("Its way through the network, in the order of arrival", columns, rows);
  }
}

function sender({ from }: Message): Child {
  if (from.host === 0) return "the simulator";
  return from.n > 0 ? stepLink(from, `host ${from.host}`) : `host ${from.host}`;
}

function hostLinks(numbers: number[], at: number): Child[] {
  const links = numbers.slice(0, maxHostsNamed).map((host, i) => [i > 0 && ", ", el("a", { href: stepAddress({ host, at }) }, host)]);
  const more = numbers.length - maxHostsNamed;
  return [numbers.length === 1 ? "host " : "hosts ", links, more > 0 && ` and ${count(more)} more`];
}
