// Cuts the microphone's signal into utterances by its loudness, and converts them to the input of the speech jobs.

import { type Block, frameSamples, loudness, sampleRate } from "./format.ts";

// In frames of 20 ms.
const lead = 15; // kept from before the first loud frame
const leastVoiced = 10; // anything shorter is a click or a cough
const longest = 750;
const floorWindow = 250;

/** A frame is voiced if it is this much louder than the quietest recent one, and above an absolute level. */
const overFloor = 3;
const leastLoudness = 0.008;

/** Returns how many quiet frames end an utterance. A word or two translates badly alone, so it waits for more. */
function pauseAfter(voiced: number, length: number): number {
  if (length >= 500) return 8;
  return voiced >= leastVoiced && voiced < 75 ? 100 : 35;
}

export class Utterances {
  private blocks: Block[] = [];
  private readonly recent: number[] = []; // loudness
  private voiced = 0; // frames of the current utterance; 0 if there is none
  private quiet = 0; // frames since the last voiced one

  constructor(private readonly emit: (speech: Uint8Array) => void) {}

  get speaking(): boolean {
    return this.voiced > 0;
  }

  add(block: Block): void {
    const level = loudness(block);
    this.recent.push(level);
    if (this.recent.length > floorWindow) this.recent.shift();
    this.blocks.push(block);
    if (level > Math.max(leastLoudness, overFloor * Math.min(...this.recent))) {
      this.voiced++;
      this.quiet = 0;
    } else {
      this.quiet++;
    }
    if (!this.speaking) this.blocks = this.blocks.slice(-lead);
    else if (this.quiet >= pauseAfter(this.voiced, this.blocks.length) || this.blocks.length >= longest) this.finish();
  }

  private finish(): void {
    if (this.voiced >= leastVoiced) this.emit(toSpeech(this.blocks));
    this.blocks = [];
    this.voiced = 0;
  }
}

const speechRate = 16_000;
const decimation = sampleRate / speechRate;

/** A low-pass filter at 7 kHz: a sinc under a Hann window. */
const reach = 24;
const taps = Array.from({ length: 2 * reach + 1 }, (_, i) => {
  const cutoff = (2 * 7000) / sampleRate;
  const x = Math.PI * (i - reach);
  return (x === 0 ? cutoff : Math.sin(cutoff * x) / x) * (0.5 + 0.5 * Math.cos(x / (reach + 1)));
});

/** Returns little-endian samples of 16 bits at 16 kHz. */
function toSpeech(blocks: Block[]): Uint8Array {
  const padded = new Float32Array(blocks.length * frameSamples + 2 * reach);
  blocks.forEach((block, i) => padded.set(block, reach + i * frameSamples));
  const count = (blocks.length * frameSamples) / decimation;
  const speech = new DataView(new ArrayBuffer(2 * count));
  for (let i = 0; i < count; i++) {
    let sum = 0;
    for (let k = 0; k < taps.length; k++) sum += taps[k] * padded[i * decimation + k];
    speech.setInt16(2 * i, Math.round(32767 * Math.max(-1, Math.min(1, sum))), true);
  }
  return new Uint8Array(speech.buffer);
}
