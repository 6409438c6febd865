// A worker of the runner. It starts the Go program in internal/jobs/runner/tab, which computes the jobs with the code of the native
// runner, and gives it the browser's WebAssembly engine, WebGPU and ONNX Runtime Web.

import "go-wasm-exec";
import { downloadAgent, downloadModelFile, downloadModule, isBuiltIn } from "./download.ts";
import type { ModelFile } from "./models.ts";
import { checkModelGPU, openSession, runSession, type Session, type Tensor } from "./onnx.ts";
import type { PostedJob } from "./protocol.ts";
import { progress, report } from "./report.ts";
import { createSandbox, type GoExports } from "./sandbox.ts";
import { recallVariants, rememberVariants } from "./variants.ts";
import { Adapter, type Commands } from "./webgpu.ts";

const describe = (error: unknown) => (error instanceof Error ? error.message : String(error));
const abandon = (why: string) => report({ type: "broken", why });

let exports: GoExports;
let adapter: Adapter;
const sandbox = createSandbox(() => exports, abandon);
const jobs = new ReadableStream<PostedJob>({
  start(queue) {
    addEventListener("message", (event: MessageEvent<PostedJob>) => queue.enqueue(event.data));
  },
}).getReader();

// Go runs in the callbacks of promises, so that is where its crashes appear.
addEventListener("unhandledrejection", (event) => abandon(describe(event.reason)));

/** What the Go package internal/jobs/worker can call. */
const lgosJobs = {
  ...sandbox.functions,
  describe,
  abandon,
  inform: (text: string) => console.info("jobs: " + text),
  nextJob: async () => (await jobs.read()).value,
  finish(result: { out: Uint8Array<ArrayBuffer>; work: string; err: string; device: string }) {
    report({ type: "done", result: { ...result, work: BigInt(result.work) } }, [result.out.buffer]);
  },
  module: downloadModule,
  agent: downloadAgent,
  isBuiltIn,
  modelFile: (file: ModelFile) => downloadModelFile(file, new URL("..", location.href), progress),
  openGPU: async () => (adapter = await Adapter.open()),
  execute: (commands: string, data: Uint8Array<ArrayBuffer>) => adapter.execute(JSON.parse(commands) as Commands, data).finally(progress),
  browser: () => navigator.userAgent,
  recallVariants,
  rememberVariants,
  checkModelGPU,
  openSession,
  runSession: (session: Session, inputs: Tensor[]) => runSession(session, inputs).finally(progress),
};

async function main(): Promise<void> {
  Object.assign(globalThis, { lgosJobs });
  const go = new Go();
  const imports = { ...go.importObject, sandbox: sandbox.imports };
  const { instance } = await WebAssembly.instantiate(await downloadModule("runner"), imports);
  exports = instance.exports as unknown as GoExports;
  await go.run(instance);
  throw new Error("the worker crashed, perhaps for lack of memory; the browser's console has the details");
}

main().catch((error: unknown) => abandon(describe(error)));
