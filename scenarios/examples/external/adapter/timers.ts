import type { Step } from "./protocol.ts";

export type Callback = (...args: unknown[]) => void;

interface Timer {
  run: () => void;
  period?: number;
}

interface Immediate {
  run: () => void;
  /** The time that the chain of immediates which led to this one has taken. */
  elapsed: number;
}

/**
 * Returns the delay of an immediate that another one has set. In Node.js that takes about a microsecond. Here it grows to 1 % of the
 * chain's time and at most 1 ms, so that polling until a deadline does not cost a million steps a second.
 */
function turnTime(elapsed: number): number {
  return Math.min(Math.max(elapsed / 100, 0.001), 1);
}

/** As in Node.js, a delay that is out of range counts as 1 ms. */
function delayOf(value: unknown): number {
  const ms = Number(value);
  return ms >= 1 && ms < 2 ** 31 ? ms : 1;
}

/** The timers of one boot. Their handles are numbers, as in a browser. */
export class Timers {
  readonly #pending = new Map<number, Timer>();
  readonly #immediates = new Map<number, Immediate>();
  #latestImmediate = { step: 0, elapsed: 0 };
  #lastID = 0;

  constructor(private readonly step: Step) {}

  set(after: number, run: () => void, period?: number): number {
    this.#lastID++;
    this.#pending.set(this.#lastID, { run, period });
    this.step.emit({ type: "set_timer", id: this.#lastID, after });
    return this.#lastID;
  }

  /** Runs a function in a step of its own, after those that were given earlier. */
  immediately(run: () => void): number {
    const { step, elapsed } = this.#latestImmediate;
    const chained = step === this.step.number;
    const delay = chained ? turnTime(elapsed) : 0;
    this.set(delay, () => this.#runOldestImmediate());
    this.#lastID++;
    this.#immediates.set(this.#lastID, { run, elapsed: chained ? elapsed + delay : 0 });
    return this.#lastID;
  }

  #runOldestImmediate(): void {
    if (this.#immediates.size === 0) return;
    const [[id, { run, elapsed }]] = this.#immediates;
    this.#immediates.delete(id);
    this.#latestImmediate = { step: this.step.number, elapsed };
    run();
  }

  fire(id: number): void {
    const timer = this.#pending.get(id);
    if (timer?.period === undefined) this.#pending.delete(id);
    else this.step.emit({ type: "set_timer", id, after: timer.period });
    timer?.run();
  }

  /** Returns the functions for a global scope. */
  globals() {
    const clear = (handle: unknown) => {
      const id = Number(handle);
      this.#immediates.delete(id);
      if (this.#pending.delete(id)) this.step.emit({ type: "cancel_timer", id });
    };
    return {
      setTimeout: (f: Callback, ms: unknown, ...args: unknown[]) => this.set(delayOf(ms), () => f(...args)),
      setInterval: (f: Callback, ms: unknown, ...args: unknown[]) => this.set(delayOf(ms), () => f(...args), delayOf(ms)),
      setImmediate: (f: Callback, ...args: unknown[]) => this.immediately(() => f(...args)),
      clearTimeout: clear,
      clearInterval: clear,
      clearImmediate: clear,
    };
  }
}
