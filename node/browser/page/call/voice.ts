// Reads captions aloud. Only a voice on this device will do: any other would send the text to its maker's server.

/** Captions beyond these are only shown, so that the voice does not fall ever further behind. */
const maxQueued = 3;

const synthesis = globalThis.speechSynthesis as SpeechSynthesis | undefined;

export function localVoice(): SpeechSynthesisVoice | undefined {
  const english = synthesis?.getVoices().filter(({ localService, lang }) => localService && /^en\b/i.test(lang.replace("_", "-"))) ?? [];
  return english.find((voice) => voice.default) ?? english.at(0);
}

export class Voice {
  /** Holding them also keeps Chromium from collecting them before their last event. */
  private readonly queued = new Set<SpeechSynthesisUtterance>();

  /** `changed` is called when the voice starts or stops, and when the browser has found other voices. */
  constructor(private readonly changed: () => void) {
    synthesis?.addEventListener("voiceschanged", changed);
  }

  get speaking(): boolean {
    return this.queued.size > 0;
  }

  say(text: string): void {
    const voice = localVoice();
    if (!voice || this.queued.size >= maxQueued) return;
    const utterance = new SpeechSynthesisUtterance(text);
    utterance.voice = voice;
    utterance.lang = voice.lang;
    const ended = () => {
      this.queued.delete(utterance);
      this.changed();
    };
    utterance.onend = ended;
    utterance.onerror = ended;
    this.queued.add(utterance);
    synthesis?.speak(utterance);
    this.changed();
  }

  stop(): void {
    if (this.speaking) synthesis?.cancel();
    this.queued.clear();
    this.changed();
  }

  close(): void {
    synthesis?.removeEventListener("voiceschanged", this.changed);
    this.stop();
  }
}
