// This tab's part in a call. It goes on while the user looks at other sections.

import { type Client, Denial, type Fields } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { explain, report, Shared } from "../state.ts";
import { type Block, decoderConfig, encoderConfig, loudness, sampleRate } from "./format.ts";
import { Microphone } from "./microphone.ts";
import { Playback } from "./playback.ts";
import { Utterances } from "./utterances.ts";
import { localVoice, Voice } from "./voice.ts";

export interface Caption {
  key: number;
  user: Uint8Array;
  text: string;
  translated: boolean;
}

export interface Figures {
  stream: Uint8Array;
  played: number;
  late: number;
  skipped: number;
  lost: number;
}

/** A reply to play_call. Times are microseconds. */
interface Playout {
  state: "playing" | "ended";
  stream: Uint8Array;
  now: number;
  frames?: { stream: Uint8Array; at?: number; audio?: Uint8Array }[];
  streams?: Figures[];
  captions?: Omit<Caption, "key">[];
}

export interface CallState {
  call: Call;
  microphone: "opening" | "on" | "muted" | "unavailable";
  /** Why it is unavailable. */
  microphoneProblem?: string;
  /** The job that translates the user's speech. */
  job?: string;
  translating: number;
  translationProblem?: string;
  readAloud: boolean;
  hasVoice: boolean;
  captions: Caption[];
  /** By stream, in hexadecimal. */
  speaking: string[];
  figures: Map<string, Figures>;
}

export const activeCall = new Shared<CallState | undefined>(undefined);

const maxCaptions = 100;
const refreshMs = 400; // of who speaks, and of the figures
const audible = 0.02;

/** Returns why this browser cannot take part in a call, if it cannot. */
export async function whyNoCalls(): Promise<string | undefined> {
  if (!isSecureContext) return "calls need a page that is served over HTTPS";
  const supported =
    "AudioEncoder" in globalThis &&
    "AudioDecoder" in globalThis &&
    (await AudioEncoder.isConfigSupported(encoderConfig)).supported &&
    (await AudioDecoder.isConfigSupported(decoderConfig)).supported;
  return supported ? undefined : "this browser lacks WebCodecs with Opus; use a current Chrome, Edge, Firefox or Safari";
}

export class Call {
  private static current?: Call;

  private readonly context = new AudioContext({ sampleRate, latencyHint: "interactive" });
  private readonly playback = new Playback(this.context, (stream, level) => this.hear(stream, level));
  private readonly voice = new Voice(() => this.onVoiceChanged());
  private readonly timer = setInterval(() => this.refresh(), refreshMs);
  private readonly figures = new Map<string, Figures>();
  private readonly loud = new Set<string>(); // streams, since the last refresh
  private readonly heardAt = new Map<string, number>();
  private microphone?: Microphone;
  private openings = 0; // of the microphone; only the latest counts
  private muted = false;
  private utterances?: Utterances;
  private ownStream = "";
  private captionCount = 0;
  private state: CallState = {
    call: this,
    microphone: "opening",
    translating: 0,
    readAloud: true,
    hasVoice: localVoice() !== undefined,
    captions: [],
    speaking: [],
    figures: new Map(),
  };

  /** Starts the sound of a call that the user has just joined, and leaves any other. */
  static start(client: Client, room: Uint8Array, id: Uint8Array, title: string): void {
    const previous = Call.current;
    if (previous && hex(previous.id) === hex(id)) previous.close();
    else previous?.leave();
    const call = new Call(client, room, id, title);
    Call.current = call;
    call.update({});
    void call.play();
    void call.openMicrophone();
  }

  private constructor(
    private readonly client: Client,
    readonly room: Uint8Array,
    readonly id: Uint8Array,
    readonly title: string,
  ) {}

  leave(): void {
    this.close();
    this.client.write("leave_call", { call: this.id }).catch((error) => {
      if (!(error instanceof Denial && error.code === "no-change")) report("leave the call", error);
    });
  }

  /** Noise suppression is off during a translation, which it makes worse. Browsers change that only for a new capture. */
  async openMicrophone(): Promise<void> {
    this.microphone?.close();
    this.openings++;
    const opening = this.openings;
    const isLatest = () => opening === this.openings && !this.closed;
    this.update({ microphone: "opening", microphoneProblem: undefined });
    const lost = (microphoneProblem: string) => isLatest() && this.update({ microphone: "unavailable", microphoneProblem });
    const listener = { block: (block: Block) => this.onBlock(block), send: (frame: Uint8Array) => this.speak(frame), lost };
    try {
      const microphone = await Microphone.open(this.context, this.state.job === undefined, listener);
      if (!isLatest()) return microphone.close();
      this.microphone = microphone;
      this.setMuted(this.muted);
    } catch (error) {
      lost(explain(error));
    }
  }

  setMuted(muted: boolean): void {
    this.muted = muted;
    this.microphone?.setMuted(muted);
    this.update({ microphone: muted ? "muted" : "on" });
  }

  /** Translates the user's speech with a job whose model the user has allowed, or stops that. */
  setTranslation(job: string | undefined): void {
    if (this.closed || job === this.state.job) return;
    this.utterances = job === undefined ? undefined : new Utterances((speech) => void this.translate(job, speech));
    this.update({ job, translationProblem: undefined });
    if (this.state.microphone !== "unavailable") void this.openMicrophone();
  }

  setReadAloud(readAloud: boolean): void {
    if (!readAloud) this.voice.stop();
    this.update({ readAloud });
  }

  /** Resolves to whether the node took the caption. */
  async sendCaption(text: string): Promise<boolean> {
    try {
      await this.client.read("send_caption", { call: this.id, text });
    } catch (error) {
      report("send the caption", error);
      return false;
    }
    this.addCaption({ user: this.client.identity, text, translated: false });
    return true;
  }

  private get closed(): boolean {
    return Call.current !== this;
  }

  private update(change: Partial<CallState>): void {
    this.state = { ...this.state, ...change };
    if (!this.closed) activeCall.update(() => this.state);
  }

  private close(): void {
    if (this.closed) return;
    Call.current = undefined;
    clearInterval(this.timer);
    this.microphone?.close();
    this.playback.keepOnly([]);
    this.voice.close();
    void this.context.close();
    activeCall.update(() => undefined);
  }

  private async play(): Promise<void> {
    let why: unknown = "you were removed from its room, or joined on another device";
    try {
      await this.client.follow("play_call", { call: this.id }, (reply) => this.onPlayout(reply));
    } catch (error) {
      why = error;
    }
    if (!this.closed) report("stay in the call", why);
    this.close();
  }

  private onPlayout(reply: Fields): boolean {
    const { state, stream, now, frames = [], streams = [], captions = [] } = reply as unknown as Playout;
    if (this.closed || state === "ended") return false;
    this.ownStream ||= hex(stream);
    this.playback.synchronize(now / 1e6);
    for (const { stream, at, audio } of frames) {
      this.heardAt.set(hex(stream), performance.now());
      if (at !== undefined && audio) this.playback.play(hex(stream), at / 1e6, audio);
    }
    for (const figures of streams) this.figures.set(hex(figures.stream), figures);
    for (const caption of captions) {
      this.addCaption(caption);
      if (caption.translated && this.state.readAloud) this.voice.say(caption.text);
    }
    return true;
  }

  private hear(stream: string, level: number): void {
    if (level > audible) this.loud.add(stream);
  }

  private refresh(): void {
    const forgetMs = 10_000;
    for (const [stream, at] of this.heardAt) {
      if (performance.now() - at < forgetMs) continue;
      this.heardAt.delete(stream);
      this.figures.delete(stream);
    }
    this.playback.keepOnly([...this.heardAt.keys()]);
    this.update({ speaking: [...this.loud], figures: new Map(this.figures) });
    this.loud.clear();
  }

  private onBlock(block: Block): void {
    this.hear(this.ownStream, loudness(block));
    // The browser does not cancel the echo of its own voice. Translating that would send captions back and forth for ever.
    if (!this.voice.speaking || this.utterances?.speaking) this.utterances?.add(block);
  }

  private async speak(audio: Uint8Array): Promise<number> {
    try {
      const { queued } = await this.client.read("speak", { call: this.id, audio });
      return Number(queued);
    } catch {
      return 0; // the frame is lost; if the call is over, play() says why
    }
  }

  private async translate(job: string, speech: Uint8Array): Promise<void> {
    this.update({ translating: this.state.translating + 1 });
    let translationProblem: string | undefined;
    try {
      const { state, text, why } = (await this.client.read("translate_speech", { call: this.id, speech, job })) as { state: string; text: string; why: string };
      if (state === "failed") translationProblem = `Your last words were not translated: ${why}.`;
      else if (text !== "") this.addCaption({ user: this.client.identity, text, translated: true });
    } catch (error) {
      const slow = error instanceof Denial && error.code === "limit";
      translationProblem = `Your last words were not translated: ${slow ? "this device cannot keep up with the model" : explain(error)}.`;
    }
    this.update({ translating: this.state.translating - 1, translationProblem });
  }

  private addCaption({ user, text, translated }: Omit<Caption, "key">): void {
    this.captionCount++;
    this.update({ captions: [...this.state.captions.slice(1 - maxCaptions), { key: this.captionCount, user, text, translated }] });
  }

  private onVoiceChanged(): void {
    if (this.closed) return;
    this.playback.setLowered(this.voice.speaking);
    this.update({ hasVoice: localVoice() !== undefined });
  }
}
