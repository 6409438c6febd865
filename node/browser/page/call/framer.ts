// Cuts a signal into frames at the call's sampling rate.

import { type Block, frameSamples, sampleRate } from "./format.ts";

export class Framer {
  private block = new Float32Array(frameSamples);
  private filled = 0;
  private previous = 0;
  private position = 1; // of the next output, from 0 at the previous input to 1 at the coming one

  constructor(
    private readonly inputRate: number,
    private readonly emit: (block: Block) => void,
  ) {}

  /** Takes samples at the input's rate, and interpolates between them. At the call's own rate they pass unchanged. */
  push(samples: Iterable<number>): void {
    for (const sample of samples) {
      for (; this.position <= 1; this.position += this.inputRate / sampleRate) this.add(this.previous * (1 - this.position) + sample * this.position);
      this.position--;
      this.previous = sample;
    }
  }

  private add(sample: number): void {
    this.block[this.filled] = sample;
    this.filled++;
    if (this.filled < frameSamples) return;
    this.emit(this.block);
    this.block = new Float32Array(frameSamples);
    this.filled = 0;
  }
}
