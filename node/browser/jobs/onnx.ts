// Runs ONNX graphs on ONNX Runtime Web's CPU provider. The other side is sim/runner/tab/models.go.

import * as ort from "onnxruntime-web/wasm";
import { downloadModule } from "./download.ts";

export interface Tensor {
  type: "float32" | "int64";
  shape: readonly number[];
  /** The elements, little-endian. Those of an input fill their buffer. */
  data: Uint8Array;
}

export interface Session {
  graph: ort.InferenceSession;
  inputNames: string[];
  outputNames: string[];
}

export async function openSession(file: Uint8Array, inputNames: string[], outputNames: string[]): Promise<Session> {
  ort.env.wasm.numThreads = 1; // as in the native runner
  ort.env.wasm.wasmBinary ??= await downloadModule("onnxruntime");
  return { graph: await ort.InferenceSession.create(file, { executionProviders: ["wasm"] }), inputNames, outputNames };
}

/** Returns the outputs, which must all be f32. */
export async function runSession({ graph, inputNames, outputNames }: Session, inputs: Tensor[]): Promise<Tensor[]> {
  const feeds = inputs.map(({ type, shape, data }, i) => {
    const values = type === "int64" ? new BigInt64Array(data.buffer) : new Float32Array(data.buffer);
    return [inputNames[i], new ort.Tensor(values, shape)] as const;
  });
  const outputs = await graph.run(Object.fromEntries(feeds), outputNames);
  return outputNames.map((name) => {
    const { data, dims } = outputs[name];
    if (!(data instanceof Float32Array)) throw new Error(`the output ${name} is not f32`);
    return { type: "float32", shape: dims, data: new Uint8Array(data.buffer, data.byteOffset, data.byteLength) };
  });
}
