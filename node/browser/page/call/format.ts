// The sound of a call: mono Opus at a constant 24 kbit/s, so that a packet of 20 ms is exactly one of Messenger's frames.

export const sampleRate = 48_000;
export const frameSeconds = 0.02;
export const frameSamples = sampleRate * frameSeconds;
export const frameBytes = 60;

/** The samples of one frame. */
export type Block = Float32Array<ArrayBuffer>;

export const decoderConfig: AudioDecoderConfig = { codec: "opus", sampleRate, numberOfChannels: 1 };

export const encoderConfig: AudioEncoderConfig = {
  ...decoderConfig,
  bitrate: (8 * frameBytes) / frameSeconds,
  bitrateMode: "constant",
  opus: { frameDuration: frameSeconds * 1e6 },
};

/** Returns the root mean square of some samples. */
export function loudness(samples: Float32Array): number {
  let sum = 0;
  for (const sample of samples) sum += sample * sample;
  return Math.sqrt(sum / samples.length);
}
