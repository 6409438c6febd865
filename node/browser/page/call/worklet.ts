// The audio worklet, which scripts/web.sh bundles as microphone.js. It cuts the microphone's signal into frames.

import { Framer } from "./framer.ts";

// TypeScript's declarations for the page lack those of a worklet's scope.
declare class AudioWorkletProcessor {
  readonly port: MessagePort;
}
declare function registerProcessor(name: string, processor: typeof AudioWorkletProcessor): void;
declare const sampleRate: number;

class FramingProcessor extends AudioWorkletProcessor {
  private readonly framer = new Framer(sampleRate, (block) => this.port.postMessage(block, [block.buffer]));

  process(inputs: Float32Array[][]): boolean {
    this.framer.push(inputs[0].at(0) ?? []);
    return true;
  }
}

registerProcessor("framer", FramingProcessor);
