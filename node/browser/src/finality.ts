// Follows whether checkpoints cover the profile's writes. A subscription lags behind them, and could call a new one final.

import { Denial, type Fields, type Finality } from "./client.ts";
import { sleep } from "./protocol.ts";

const pollMs = 250;
const stalledPollMs = 2000;

/** Reads view_finality during one boot, for as long as some write is not final. */
export class FinalityWatch {
  private state: Finality = "pending";
  private writes = 0;
  private polling = false;
  private hasCheckpoints = true;
  private ended = false;

  constructor(
    private readonly read: () => Promise<Fields>,
    private readonly show: (state: Finality) => void,
  ) {}

  /** Resolves once the state of the earlier boots' writes is known. */
  async start(): Promise<void> {
    await this.check();
    void this.poll();
  }

  /** Says that the node has accepted a write. */
  wrote(): void {
    this.writes++;
    if (!this.hasCheckpoints) return void this.start(); // an upgrade may have brought them
    if (this.state === "final") this.set("pending");
    void this.poll();
  }

  end(): void {
    this.ended = true;
  }

  private async poll(): Promise<void> {
    if (this.polling) return;
    this.polling = true;
    while (this.state !== "final" && !this.ended) {
      await sleep(this.state === "pending" ? pollMs : stalledPollMs);
      if (!this.ended) await this.check();
    }
    this.polling = false;
  }

  private async check(): Promise<void> {
    const { writes } = this;
    let view: Fields;
    try {
      view = await this.read();
    } catch (error) {
      const olderNode = error instanceof Denial && error.code === "unsupported"; // which opens only spaces without checkpoints
      if (!olderNode) return;
      view = { checkpoints: false };
    }
    this.hasCheckpoints = view.checkpoints !== false;
    const covered = !this.hasCheckpoints || (!view.pending && writes === this.writes);
    if (view.conflict) this.set("conflict");
    else if (covered) this.set("final");
    else this.set(view.stalled ? "stalled" : "pending");
  }

  private set(state: Finality): void {
    if (state === this.state || this.ended) return;
    this.state = state;
    this.show(state);
  }
}
