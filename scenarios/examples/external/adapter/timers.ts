import type { Step } from "./protocol.ts";

type Callback = (...args: unknown[]) => void;

interface Timer {
  run: () => void;
  period?: number;
}

/** As in Node.js, a delay that is out of range counts as 1 ms. */
function delayOf(value: unknown): number {
  const ms = Number(value);
  return ms >= 1 && ms < 2 ** 31 ? ms : 1;
}

/** The timers of one boot. Their handles are numbers, as in a browser. */
export class Timers {
  readonly #pending = new Map<number, Timer>();
  #lastID = 0;

  constructor(private readonly step: Step) {}

  set(after: number, run: () => void, period?: number): number {
    this.#lastID++;
    this.#pending.set(this.#lastID, { run, period });
    this.step.emit({ type: "set_timer", id: this.#lastID, after });
    return this.#lastID;
  }

  fire(id: number): void {
    const timer = this.#pending.get(id);
    if (timer?.period === undefined) this.#pending.delete(id);
    else this.step.emit({ type: "set_timer", id, after: timer.period });
    timer?.run();
  }

  /** Returns the functions for a global scope. */
  globals() {
    const clear = (id: number) => {
      if (this.#pending.delete(id)) this.step.emit({ type: "cancel_timer", id });
    };
    return {
      setTimeout: (f: Callback, ms: unknown, ...args: unknown[]) => this.set(delayOf(ms), () => f(...args)),
      setInterval: (f: Callback, ms: unknown, ...args: unknown[]) => this.set(delayOf(ms), () => f(...args), delayOf(ms)),
      setImmediate: (f: Callback, ...args: unknown[]) => this.set(0, () => f(...args)),
      clearTimeout: clear,
      clearInterval: clear,
      clearImmediate: clear,
    };
  }
}
