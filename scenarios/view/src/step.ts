// The input and the effects of a host's step, with their packets decoded and linked.
import type { Effect, Host, Packet } from "./api.ts";
import { type Child, count, el, fold, plural, seconds } from "./dom.js";
import { fieldList, linked, stepLink } from "./links.ts";

export function describeStep(host: Host): Child[] {
  const title = el("span", {}, "Effects of this step ", el("small", {}, plural(host.effects.length, "effect")));
  return [
    host.packet && receivedPacket(host.packet),
    fold("effects", true, title, el("ol", { class: "effects" }, host.effects.map(effectItem))),
    el("p", { class: "step-actions" }, el("a", { href: "#tab=compare&with=before" }, "Compare the state before and after this step")),
  ];
}

function receivedPacket(packet: Packet): HTMLElement {
  const { from, to } = packet;
  const transit = ((to.at - packet.sent) / 1e6).toFixed(1);
  const origin =
    from.n > 0
      ? [stepLink(from, `Sent by host ${from.host} in step ${count(from.n)}`), ` at ${seconds(packet.sent)}, ${transit} ms earlier.`]
      : "No recorded step sent these bytes.";
  const title = el("span", {}, "Received packet ", el("small", {}, `${packet.kind}, ${count(packet.size)} B`));
  return fold("packet", true, title, el("div", { class: "packet" }, el("p", {}, origin), waits(packet), fieldList(packet.fields)));
}

function waits(packet: Packet): Child {
  return packet.waits !== undefined && el("p", {}, `${packet.waits} `, el("a", { href: "#tab=links" }, "Show this host's links"));
}

function effectItem(effect: Effect, index: number): HTMLElement {
  const { packet } = effect;
  if (!effect.carried) return el("li", {}, el("span", { class: "not" }, linked(effect.linked)), " (not executed: the host crashed)");
  if (!packet) return el("li", {}, linked(effect.linked));
  const summary = packet.to.host > 0 ? `send ${packet.kind} to host ${packet.to.host}, ${count(packet.size)} B` : effect.linked.map((part) => part.text);
  return el("li", { class: "send" }, fold(`send ${index}`, false, summary, fieldList(packet.fields)), arrival(packet));
}

function arrival(packet: Packet): Child {
  if (packet.lost) return el("span", { class: "lost" }, packet.fate);
  return packet.to.n > 0 && stepLink(packet.to, `arrives at ${seconds(packet.to.at)}`);
}
