// The node's worker, which scripts/web.sh bundles as node.js. ../node-worker.ts is the other side.

import type { Answer, Call } from "./protocol.ts";
import { Wasm } from "./wasm.ts";

const loaded = Wasm.load(new URL("node.wasm", location.href));
let last: Promise<unknown> = loaded.catch(() => {}); // each call reports that failure

async function execute({ name, args }: Call): Promise<Answer> {
  try {
    const wasm = await loaded;
    const method = wasm[name].bind(wasm) as (...args: unknown[]) => unknown;
    return { result: await method(...args) };
  } catch (error) {
    return { error: error instanceof Error ? error.message : String(error) };
  }
}

onmessage = ({ data }: MessageEvent<Call>) => {
  last = last.then(async () => postMessage(await execute(data)));
};
