// The audio worklet, which scripts/web.sh bundles as microphone.js. It cuts the microphone's signal into frames.

import { frameSamples } from "./format.ts";

// TypeScript's declarations for the page lack those of a worklet's scope.
declare class AudioWorkletProcessor {
  readonly port: MessagePort;
}
declare function registerProcessor(name: string, processor: typeof AudioWorkletProcessor): void;

class Framer extends AudioWorkletProcessor {
  private block = new Float32Array(frameSamples);
  private filled = 0;

  process(inputs: Float32Array[][]): boolean {
    for (const sample of inputs[0].at(0) ?? []) {
      this.block[this.filled] = sample;
      this.filled++;
      if (this.filled < frameSamples) continue;
      this.port.postMessage(this.block, [this.block.buffer]);
      this.block = new Float32Array(frameSamples);
      this.filled = 0;
    }
    return true;
  }
}

registerProcessor("framer", Framer);
