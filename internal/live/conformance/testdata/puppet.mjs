// The puppet of puppet_test.go on the browser driver. It converts between Go's JSON and the types of step.ts.

import { Driver } from "../../../../node/browser/src/driver.ts";

const utf8 = (text) => new TextEncoder().encode(text);
const base64 = (text) => Uint8Array.from(atob(text ?? ""), (c) => c.charCodeAt(0));
const page = ({ Records, Bytes }) => ({ records: Records, bytes: Bytes });

const effectFields = {
  Dial: (e) => ({ conn: e.Conn, peer: e.Peer, negotiate: e.Negotiate }),
  Describe: (e) => ({ type: e.Type, peer: e.Peer, session: e.Session, sdp: e.SDP }),
  Close: (e) => ({ conn: e.Conn }),
  Send: (e) => ({ conn: e.Conn, channel: e.Channel, bytes: base64(e.Bytes) }),
  SetTimer: (e) => ({ id: BigInt(e.ID), after: e.After / 1e6 }),
  Read: (e) => ({ id: BigInt(e.ID), prefix: utf8(e.Prefix), start: utf8(e.Start), limit: page(e.Limit) }),
  Commit: (e) => ({
    id: BigInt(e.ID),
    strict: e.Strict,
    put: (e.Put ?? []).map((record) => ({ key: utf8(record.Key), value: base64(record.Value) })),
    delete: (e.Delete ?? []).map(utf8),
  }),
};

const toScript = (steps) =>
  (steps ?? []).map((effects) => effects.map(({ Kind, Fields }) => ({ kind: Kind, ...effectFields[Kind](Fields) })));

// Go matches the names of fields without regard to case.
function toGo(name, value) {
  if (name === "key") return new TextDecoder().decode(value);
  if (name === "entropy") return [...value];
  if (typeof value === "bigint") return Number(value);
  return value instanceof Uint8Array ? btoa(Array.from(value, (byte) => String.fromCharCode(byte)).join("")) : value;
}

let driver;
let script;
const requested = []; // the scripts of the requests that wait
let nextConn = 1;

// A step takes time, as in the node's worker, so that events also come during one.
async function step(input) {
  if (input.kind === "Request") script = requested.shift();
  else globalThis.report(JSON.stringify({ Kind: input.kind, Fields: input }, toGo));
  const effects = script.shift() ?? [];
  await new Promise((resolve) => setTimeout(resolve, 1));
  for (const effect of effects) if (effect.kind === "Dial") nextConn = effect.conn + 1;
  return effects;
}

globalThis.boot = async (json) => {
  const spec = JSON.parse(json);
  script = toScript(spec.Script);
  driver = await Driver.open({
    process: { firstPage: page(spec.FirstPage), step, accept: () => nextConn++ },
    database: "conformance",
    onReply: () => {},
    onFailure: (error) => reportError(error),
  });
};

globalThis.run = (json) => {
  requested.push(toScript(JSON.parse(json)));
  driver.request(1n, new Uint8Array());
};
