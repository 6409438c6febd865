// The node's worker, which scripts/web.sh bundles as node.js. ../node-worker.ts is the other side.

import { type Bytes, toHex } from "../bytes.ts";
import type { Answer, Call, Calls } from "./protocol.ts";
import { Wasm } from "./wasm.ts";

/** The node that came with the page. It chooses the one that runs, and uses the profile's keys. */
const bundled = Wasm.fetch(new URL("node.wasm", location.href));
let last: Promise<unknown> = bundled.catch(() => {}); // each call reports that failure

/** The published release that the next `open` starts, if that is not the bundled node. */
let chosen: { hash: string; artefact: Bytes; wasm?: Promise<Wasm> } | undefined;
let running = bundled;

const calls: Calls = {
  publicKey: async (seed) => (await bundled).publicKey(seed),
  member: async (...args) => (await bundled).member(...args),
  application: async (...args) => (await bundled).application(...args),
  checkApplication: async (...args) => (await bundled).checkApplication(...args),
  genesis: async (...args) => (await bundled).genesis(...args),
  asFounder: async (...args) => (await bundled).asFounder(...args),
  hasNews: async (...args) => (await bundled).hasNews(...args),
  async choose(update, records) {
    const artefact = (await bundled).choose(update, records);
    const hash = artefact && toHex(new Uint8Array(await crypto.subtle.digest("SHA-256", artefact)));
    if (hash !== chosen?.hash) chosen = artefact && hash !== undefined ? { hash, artefact } : undefined;
    return hash;
  },
  async open(setup, record) {
    running = chosen ? (chosen.wasm ??= Wasm.unpack(chosen.artefact)) : bundled;
    return (await running).open(setup, record, chosen ? "" : LGOS_COMMIT); // the page does not know a release's commit
  },
  step: async (...args) => (await running).step(...args),
  proof: async (nonce) => (await running).proof(nonce),
  heads: async () => (await running).heads(),
  close: async () => (await running).close(),
};

async function execute({ name, args }: Call): Promise<Answer> {
  try {
    const method = calls[name] as (...args: unknown[]) => unknown;
    return { result: await method(...args) };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}

onmessage = ({ data }: MessageEvent<Call>) => {
  last = last.then(async () => postMessage(await execute(data)));
};
