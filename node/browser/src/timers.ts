// The timers of node/step on setTimeout, which may fire early and overflows after 24 days.

import type { Emit } from "./step.ts";

const longestDelay = 2 ** 31 - 1;

export class Timers {
  private readonly pending = new Map<bigint, number>();

  constructor(private readonly emit: Emit) {}

  /** Sets, replaces or, with a negative delay, cancels a timer. */
  set(id: bigint, after: number): void {
    clearTimeout(this.pending.get(id));
    this.pending.delete(id);
    if (after >= 0) this.arm(id, performance.now() + after);
  }

  close(): void {
    this.pending.forEach((handle) => clearTimeout(handle));
    this.pending.clear();
  }

  private arm(id: bigint, due: number): void {
    const fire = () => {
      if (performance.now() <= due) return this.arm(id, due);
      this.pending.delete(id);
      this.emit({ kind: "Timer", id });
    };
    this.pending.set(id, setTimeout(fire, Math.min(Math.ceil(due - performance.now()), longestDelay)));
  }
}
