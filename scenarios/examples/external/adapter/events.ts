import type { Step } from "./protocol.ts";
import type { Timers } from "./timers.ts";

type Clone = typeof structuredClone;
type CloneOptions = NonNullable<Parameters<Clone>[1]>;

// The events that Node.js itself creates, such as abort, must not show the real time.
Object.defineProperty(Event.prototype, "timeStamp", { get: () => 0 });

/** One end of a MessageChannel. Node's own would deliver between the steps. */
class Port extends EventTarget {
  #other?: Port;
  #onmessage: ((event: Event) => void) | null = null;
  /** The messages that wait for start, until that is called. */
  #held?: unknown[] = [];
  #closed = false;

  constructor(
    private readonly timers: Timers,
    private readonly clone: Clone,
    private readonly message: (data: unknown) => Event,
    other?: Port,
  ) {
    super();
    this.#other = other;
    if (other) other.#other = this;
    this.addEventListener("message", (event) => this.#onmessage?.(event));
  }

  get onmessage() {
    return this.#onmessage;
  }

  set onmessage(handler) {
    this.#onmessage = handler;
    this.start();
  }

  postMessage(data: unknown, transfer?: CloneOptions | CloneOptions["transfer"]): void {
    const copy = this.clone(data, Array.isArray(transfer) ? { transfer } : transfer);
    if (this.#other && !this.#closed) this.#other.#receive(copy);
  }

  start(): void {
    const held = this.#held ?? [];
    this.#held = undefined;
    for (const data of held) this.#receive(data);
  }

  close(): void {
    this.#closed = true;
  }

  #receive(data: unknown): void {
    if (this.#held) this.#held.push(data);
    else this.timers.immediately(() => this.#closed || this.dispatchEvent(this.message(data)));
  }
}

/** Returns the globals for events, abort signals and message channels, on the clock of one boot. */
export function eventGlobals(step: Step, timers: Timers, clone: Clone) {
  const stamp = (event: Event) => Object.defineProperty(event, "timeStamp", { value: step.mono });
  const stamping = (type: new (name: string) => Event) =>
    new Proxy(type, { construct: (target, args, subclass) => stamp(Reflect.construct(target, args, subclass) as Event) });
  const message = (data: unknown) => stamp(new MessageEvent("message", { data }));
  const timeout = (ms: number) => {
    const controller = new AbortController();
    timers.globals().setTimeout(() => controller.abort(new DOMException("The operation timed out", "TimeoutError")), ms);
    return controller.signal;
  };
  return {
    EventTarget,
    Event: stamping(Event),
    CustomEvent: stamping(CustomEvent),
    MessageEvent: stamping(MessageEvent),
    DOMException,
    AbortController,
    AbortSignal: new Proxy(AbortSignal, { get: (target, key): unknown => (key === "timeout" ? timeout : Reflect.get(target, key)) }),
    MessagePort: Port,
    MessageChannel: class {
      readonly port1 = new Port(timers, clone, message);
      readonly port2 = new Port(timers, clone, message, this.port1);
    },
  };
}
