// Runs ONNX graphs on ONNX Runtime Web. The other side is internal/jobs/runner/tab/models.go.

import * as onCPU from "onnxruntime-web/wasm";
import * as onGPU from "onnxruntime-web/webgpu";
import { downloadModule } from "./download.ts";
import { isSoftware, requestAdapter } from "./webgpu.ts";

/** The runtime has two builds. That for WebGPU is twice as large, so a browser without an adapter does not download it. */
const runtimes = {
  cpu: { ort: onCPU, module: "onnxruntime", provider: "wasm" },
  webgpu: { ort: onGPU, module: "onnxruntime-webgpu", provider: "webgpu" },
};

/** Rejects if models should not run on WebGPU. The worker's name is the user's choice: see modelDevice. */
export async function checkModelGPU(): Promise<void> {
  if (self.name === "cpu") throw new Error("the user has chosen the CPU");
  const adapter = await requestAdapter();
  if (self.name !== "webgpu" && isSoftware(adapter)) throw new Error("the adapter is emulated, and far slower than the CPU");
}

export interface Tensor {
  type: "float32" | "int64";
  shape: readonly number[];
  /** The elements, little-endian. Those of an input fill their buffer. */
  data: Uint8Array;
}

export interface Session {
  graph: onCPU.InferenceSession;
  Tensor: typeof onCPU.Tensor;
  inputNames: string[];
  outputNames: string[];
}

export async function openSession(device: keyof typeof runtimes, file: Uint8Array, inputNames: string[], outputNames: string[]): Promise<Session> {
  const { ort, module, provider } = runtimes[device];
  ort.env.wasm.numThreads = 1; // as in the native runner
  ort.env.wasm.wasmBinary ??= await downloadModule(module);
  const errorsOnly = 3; // WebGPU leaves the operators on shapes to the CPU, and warns of it
  const graph = await ort.InferenceSession.create(file, { executionProviders: [provider], logSeverityLevel: errorsOnly });
  return { graph, Tensor: ort.Tensor, inputNames, outputNames };
}

/** Returns the outputs, which must all be f32. */
export async function runSession({ graph, Tensor, inputNames, outputNames }: Session, inputs: Tensor[]): Promise<Tensor[]> {
  const feeds = inputs.map(({ type, shape, data }, i) => {
    const values = type === "int64" ? new BigInt64Array(data.buffer) : new Float32Array(data.buffer);
    return [inputNames[i], new Tensor(values, shape)] as const;
  });
  const outputs = await graph.run(Object.fromEntries(feeds), outputNames);
  return outputNames.map((name) => {
    const { data, dims } = outputs[name];
    if (!(data instanceof Float32Array)) throw new Error(`the output ${name} is not f32`);
    return { type: "float32", shape: dims, data: new Uint8Array(data.buffer, data.byteOffset, data.byteLength) };
  });
}
