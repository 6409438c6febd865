// Captures the microphone, and encodes it into frames.

import { type Block, encoderConfig, frameBytes, frameSamples, frameSeconds, loudness, sampleRate } from "./format.ts";

export interface MicrophoneListener {
  /** Takes each 20 ms of sound, before it is encoded. */
  block(samples: Block): void;
  /** Sends a frame, and resolves to the number that wait ahead of it. */
  send(frame: Uint8Array): Promise<number>;
  /** The microphone has stopped for good. */
  lost(why: string): void;
}

// Frames leave at the rate at which they come, so a backlog after a stall would stay as delay. Dropping frames ends it.
const backlogToDropQuiet = 2;
const backlogToDropAny = 15;
const quiet = 0.01;

const advice: Record<string, string | undefined> = {
  NotAllowedError: "The microphone is blocked. Allow it in this site's settings.",
  NotFoundError: "This device has no microphone, so you can only listen.",
  NotReadableError: "The microphone cannot be opened. Another program may be using it.",
};

/** Returns nothing if the browser, like Firefox, refuses a microphone whose rate is not the context's. */
function sourceIn(context: AudioContext, stream: MediaStream): MediaStreamAudioSourceNode | undefined {
  try {
    return context.createMediaStreamSource(stream);
  } catch (error) {
    if ((error as Error).name === "NotSupportedError") return undefined;
    throw error;
  }
}

export class Microphone {
  private readonly encoder: AudioEncoder;
  private readonly framer: AudioWorkletNode;
  private encoded = 0;
  private answered = 0; // the others that were encoded are on their way to the node, which may be busy
  private backlog = 0; // in the node

  /** Rejects with a message for the user. */
  static async open(context: AudioContext, noiseSuppression: boolean, listener: MicrophoneListener): Promise<Microphone> {
    let stream: MediaStream | undefined;
    let own: AudioContext | undefined;
    try {
      stream = await navigator.mediaDevices.getUserMedia({ audio: { channelCount: 1, echoCancellation: true, noiseSuppression } });
      let source = sourceIn(context, stream);
      if (!source) {
        own = new AudioContext(); // at the device's rate
        source = own.createMediaStreamSource(stream);
      }
      await source.context.audioWorklet.addModule("microphone.js");
      return new Microphone(source, own, stream, listener);
    } catch (cause) {
      void own?.close();
      stream?.getTracks().forEach((track) => track.stop());
      const { name, message } = cause as Error;
      throw new Error(advice[name] ?? `The microphone cannot be used: ${message}`, { cause });
    }
  }

  private constructor(
    private readonly source: MediaStreamAudioSourceNode,
    private ownContext: AudioContext | undefined,
    private readonly stream: MediaStream,
    private readonly listener: MicrophoneListener,
  ) {
    this.framer = new AudioWorkletNode(source.context, "framer", { numberOfOutputs: 0, channelCount: 1, channelCountMode: "explicit" });
    this.encoder = new AudioEncoder({ output: (chunk) => this.send(chunk), error: ({ message }) => this.fail(`The Opus encoder has failed: ${message}`) });
    this.encoder.configure(encoderConfig);
    this.framer.port.onmessage = ({ data }: MessageEvent<Block>) => this.encode(data);
    this.source.connect(this.framer);
    for (const track of stream.getTracks()) track.onended = () => this.fail("The microphone was disconnected.");
  }

  /** A muted microphone sends silence, which keeps the connections open. */
  setMuted(muted: boolean): void {
    for (const track of this.stream.getTracks()) track.enabled = !muted;
  }

  close(): void {
    this.framer.port.onmessage = null;
    this.source.disconnect();
    void this.ownContext?.close();
    this.ownContext = undefined;
    for (const track of this.stream.getTracks()) track.stop();
    if (this.encoder.state !== "closed") this.encoder.close();
  }

  private fail(why: string): void {
    this.close();
    this.listener.lost(why);
  }

  private encode(data: Block): void {
    this.listener.block(data);
    const stale = this.backlog + this.encoded - this.answered > backlogToDropAny;
    if (stale || (this.backlog > backlogToDropQuiet && loudness(data) < quiet)) {
      this.backlog = Math.max(0, this.backlog - 1);
      return;
    }
    const timestamp = this.encoded * frameSeconds * 1e6;
    const sound = new AudioData({ format: "f32-planar", sampleRate, numberOfChannels: 1, numberOfFrames: frameSamples, timestamp, data });
    this.encoded++;
    this.encoder.encode(sound);
    sound.close();
  }

  private send(chunk: EncodedAudioChunk): void {
    // The node would cut a longer packet in two.
    if (chunk.byteLength > frameBytes) return this.fail("This browser's Opus encoder does not keep a constant bit rate.");
    const frame = new Uint8Array(chunk.byteLength);
    chunk.copyTo(frame);
    void this.listener.send(frame).then((backlog) => {
      this.answered++;
      this.backlog = backlog;
    });
  }
}
