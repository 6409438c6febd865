// Counts what the Adapter of the tab and of the benchmark asks of a stand-in for WebGPU.
import assert from "node:assert/strict";

import { Adapter } from "../../../../node/browser/jobs/webgpu.ts";

let counts;

function device(features) {
  const object = () => {
    counts.alive++;
    return { destroy: () => counts.alive-- };
  };
  const pass = { setPipeline() {}, setBindGroup() {}, dispatchWorkgroups: () => counts.dispatches++, end() {} };
  const encoder = {
    beginComputePass({ timestampWrites }) {
      counts.passes++;
      counts.stamped += timestampWrites ? 1 : 0;
      return pass;
    },
    resolveQuerySet: (_set, _first, _count, buffer) => new BigUint64Array(buffer.bytes).set([1_000_000n, 43_000_000n]),
    copyBufferToBuffer: (source, _from, copy) => (copy.bytes = source.bytes),
    finish() {},
  };
  return {
    features,
    queue: { submit() {}, async onSubmittedWorkDone() {} },
    pushErrorScope() {},
    popErrorScope: async () => null,
    createBuffer({ size }) {
      const buffer = { ...object(), size, bytes: new ArrayBuffer(size), getMappedRange: () => buffer.bytes, unmap() {}, async mapAsync() {} };
      return buffer;
    },
    createQuerySet: object,
    createShaderModule() {},
    createComputePipeline: () => ({ getBindGroupLayout() {} }),
    createBindGroup() {},
    createCommandEncoder: () => encoder,
  };
}

const dispatches = 1024;
const program = {
  source: "",
  buffers: [{ data: new Uint8Array([1, 2, 3, 4]), size: 8 }],
  passes: Array.from({ length: dispatches }, () => ({ entry: "main", bind: [0], groups: [1, 1, 1] })),
  output: 0,
  size: 4,
};

globalThis.GPUBufferUsage = {};
globalThis.GPUMapMode = {};
for (const offered of [[], ["timestamp-query"]]) {
  const requestDevice = async ({ requiredFeatures }) => device(new Set(requiredFeatures));
  const gpu = { requestAdapter: async () => ({ info: {}, features: new Set(offered), requestDevice }) };
  Object.defineProperty(globalThis, "navigator", { value: { gpu }, configurable: true });
  const adapter = await Adapter.open({ timestamps: true });

  counts = { passes: 0, dispatches: 0, stamped: 0, alive: 0 };
  assert.deepEqual([...(await adapter.run(program))], [1, 2, 3, 4]);
  assert.deepEqual(counts, { passes: 1, dispatches, stamped: 0, alive: 0 });

  counts = { passes: 0, dispatches: 0, stamped: 0, alive: 0 };
  const { output, phases } = await adapter.runTimed(program);
  assert.deepEqual([...output], [1, 2, 3, 4]);
  assert.deepEqual(counts, { passes: 1, dispatches, stamped: offered.length, alive: 0 });
  assert.equal(phases.timestamps, offered.length > 0);
  assert.equal(phases.compute === 42, phases.timestamps);
}
