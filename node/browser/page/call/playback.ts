// Decodes frames and plays each at the time that the node's jitter buffer has given it. There is no second buffer here.

import { decoderConfig, frameSeconds, loudness, sampleRate } from "./format.ts";

/** How long after its turn a frame is played, which leaves time to decode one that the node released at the last moment. */
const decodingSeconds = 0.04;

/** The clocks are compared over this many replies, and realigned once they are this far apart. */
const clockWindow = 250;
const clockTolerance = 0.03;

const loweredVolume = 0.25;

export class Playback {
  private readonly volume: GainNode;
  private readonly streams = new Map<string, StreamDecoder>();
  private offset?: number; // from the node's clock to the audio clock, in seconds
  private leastLag = Infinity; // in this window; the reply that came fastest tells the most about the clocks
  private replies = 0;

  /** `heard` is told how loud each frame of a stream is. */
  constructor(
    private readonly context: AudioContext,
    private readonly heard: (stream: string, loudness: number) => void,
  ) {
    this.volume = new GainNode(context);
    this.volume.connect(context.destination);
  }

  /** Takes the time of a reply on the node's clock, in seconds. The audio clock drifts from that, and stops while it is suspended. */
  synchronize(now: number): void {
    const lag = this.context.currentTime - now;
    this.leastLag = Math.min(this.leastLag, lag);
    this.replies++;
    const windowEnds = this.replies % clockWindow === 0;
    if (this.offset === undefined || lag < this.offset - clockTolerance) this.offset = lag;
    else if (windowEnds && this.leastLag > this.offset + clockTolerance) this.offset = this.leastLag;
    if (windowEnds) this.leastLag = Infinity;
  }

  /** Plays a frame at a time on the node's clock. */
  play(stream: string, at: number, frame: Uint8Array): void {
    let decoder = this.streams.get(stream);
    if (!decoder?.usable) {
      decoder?.close();
      decoder = new StreamDecoder((sound, start) => this.schedule(stream, sound, start));
      this.streams.set(stream, decoder);
    }
    decoder.decode(frame, at + (this.offset ?? 0) + decodingSeconds);
  }

  /** Lowers the call's sound, while a voice reads a caption. */
  setLowered(lowered: boolean): void {
    this.volume.gain.setTargetAtTime(lowered ? loweredVolume : 1, this.context.currentTime, 0.05);
  }

  /** Frees the decoders of all streams but some. */
  keepOnly(streams: string[]): void {
    for (const [stream, decoder] of this.streams) {
      if (streams.includes(stream)) continue;
      decoder.close();
      this.streams.delete(stream);
    }
  }

  private schedule(stream: string, sound: AudioData, start: number): void {
    if (start < this.context.currentTime || sound.numberOfFrames === 0) return;
    const samples = new Float32Array(sound.numberOfFrames);
    sound.copyTo(samples, { planeIndex: 0, format: "f32-planar" });
    const buffer = new AudioBuffer({ length: samples.length, sampleRate: sound.sampleRate });
    buffer.copyToChannel(samples, 0);
    const source = new AudioBufferSourceNode(this.context, { buffer });
    source.connect(this.volume);
    source.start(Math.round(start * sampleRate) / sampleRate, 0, frameSeconds); // whole samples, so that frames join without a click
    this.heard(stream, loudness(samples));
  }
}

/** The most frames that a decoder may owe. One that swallows frames is replaced. */
const maxUndecoded = 100;

/** A malformed frame closes a decoder, and costs only the frames that were in it. */
class StreamDecoder {
  private readonly starts: number[] = []; // of the frames that are being decoded
  private readonly decoder: AudioDecoder;
  private decoded = 0;

  constructor(output: (sound: AudioData, start: number) => void) {
    this.decoder = new AudioDecoder({
      output: (sound) => {
        output(sound, this.starts.shift() ?? 0);
        sound.close();
      },
      error: () => this.close(),
    });
    this.decoder.configure(decoderConfig);
  }

  get usable(): boolean {
    return this.decoder.state === "configured" && this.starts.length < maxUndecoded;
  }

  decode(data: Uint8Array, start: number): void {
    this.starts.push(start);
    this.decoder.decode(new EncodedAudioChunk({ type: "key", timestamp: this.decoded * frameSeconds * 1e6, data }));
    this.decoded++;
  }

  close(): void {
    if (this.decoder.state !== "closed") this.decoder.close();
  }
}
