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
    copyBufferToBuffer: (source, from, copy, to, size) => new Uint8Array(copy.bytes).set(new Uint8Array(source.bytes, from, size), to),
    finish() {},
  };
  return {
    features,
    queue: {
      submit() {},
      async onSubmittedWorkDone() {},
      writeBuffer: (buffer, to, data, at, size) => new Uint8Array(buffer.bytes).set(data.subarray(at, at + size), to),
    },
    pushErrorScope() {},
    popErrorScope: async () => null,
    createBuffer({ size }) {
      const buffer = { ...object(), size, bytes: new ArrayBuffer(size), getMappedRange: (at, length) => buffer.bytes.slice(at, at + length), unmap() {}, async mapAsync() {} };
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
const job = {
  writes: [{ buffer: 1, at: 4, size: 4 }],
  dispatches: Array.from({ length: dispatches }, () => [3, 1, 1, 1]),
  reads: [{ buffer: 1, at: 0, size: 4 }],
  readSize: 64,
};
const objects = {
  reset: true,
  buffers: [{ id: 1, size: 8 }],
  pipelines: [{ id: 2, source: "", entry: "main" }],
  groups: [{ id: 3, pipeline: 2, entries: [{ binding: 1, buffer: 1, offset: 0, size: 8 }] }],
};
const data = new Uint8Array([0, 0, 0, 0, 1, 2, 3, 4]);

globalThis.GPUBufferUsage = {};
globalThis.GPUMapMode = {};
for (const offered of [[], ["timestamp-query"]]) {
  const requestDevice = async ({ requiredFeatures }) => device(new Set(requiredFeatures));
  const gpu = { requestAdapter: async () => ({ info: {}, features: new Set(offered), requestDevice }) };
  Object.defineProperty(globalThis, "navigator", { value: { gpu }, configurable: true });
  const adapter = await Adapter.open();
  const execute = async (commands, want) => {
    counts = { passes: 0, dispatches: 0, stamped: 0, alive: 0 };
    const { output, phases } = await adapter.execute(commands, data);
    assert.deepEqual([...output.subarray(0, 4)], [1, 2, 3, 4]);
    assert.deepEqual(counts, { passes: 1, dispatches, stamped: 0, ...want });
    return phases;
  };

  await execute({ ...objects, ...job }, { alive: 2 }); // the buffer, and one to read from
  await execute(job, { alive: 0 });
  await execute({ ...objects, ...job }, { alive: 0 }); // a reset destroys as many as it creates
  const phases = await execute({ ...job, timed: true }, { stamped: offered.length, alive: 2 * offered.length });
  assert.equal(phases.timestamps, offered.length > 0);
  assert.equal(phases.compute === 42e6, phases.timestamps);
  await assert.rejects(adapter.execute({ ...job, drop: [1, 3] }, data), /does not exist/);
  assert.equal(counts.alive, 2 * offered.length - 1);
}
