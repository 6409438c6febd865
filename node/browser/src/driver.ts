// Runs one boot of a process in a tab: it gives the process one input at a time, and carries out its effects. A step
// is asynchronous. What happens meanwhile waits in the inbox, where the step's effects can still cancel it.

import { type Bytes, randomBytes } from "./bytes.ts";
import { Disk } from "./disk.ts";
import type { Wrapper } from "./keys.ts";
import { Network, type NetworkOptions } from "./network.ts";
import { estimate } from "./quota.ts";
import { type Effect, type EffectOf, type Input, type Process, SDPType } from "./step.ts";
import { Timers } from "./timers.ts";

export interface DriverOptions extends NetworkOptions {
  process: Process;
  /** The name of the IndexedDB database. */
  database: string;
  /** Protects the device key in it. */
  wrapper?: Wrapper;
  /** Computes a job. Without it every job fails. */
  run?: (job: EffectOf<"Run">) => Promise<{ out: Uint8Array; work: bigint; err: string }>;
  onReply: (reply: EffectOf<"Reply">) => void;
  onUpdate?: (update: EffectOf<"Update">) => void;
  /** The process crashed, or its disk cannot be read. The driver has closed. */
  onFailure: (error: unknown) => void;
}

interface Waiting {
  input: Input;
  taken?: () => void;
}

export class Driver {
  disk!: Disk;
  private readonly network: Network;
  private readonly timers = new Timers((input) => this.deliver(input));
  private inbox: Waiting[] = []; // inputs that arose during a step, or while the process was opening
  private readonly afterStep: (() => void)[] = [];
  private stepping = false;
  private closed = false;
  /** Set during a paged boot. Its commits wait, so that its reads see the disk as it was at boot. */
  private opening?: { reads: number; commits: EffectOf<"Commit">[] };

  private constructor(private readonly options: DriverOptions) {
    this.network = new Network(
      options,
      (input) => this.deliver(input),
      () => options.process.accept(),
      (action) => (this.stepping ? this.afterStep.push(action) : action()),
    );
  }

  /** Opens the disk and boots the process. */
  static async open(options: DriverOptions): Promise<Driver> {
    const driver = new Driver(options);
    await driver.boot();
    return driver;
  }

  request(id: bigint, body: Bytes): void {
    this.deliver({ kind: "Request", id, body });
  }

  /** Ends the boot as a crash would, except that peers notice at once. */
  close(): void {
    this.closed = true;
    this.timers.close();
    this.network.close();
    this.disk.close();
  }

  private async boot(): Promise<void> {
    this.disk = await Disk.open(
      this.options.database,
      this.options.wrapper,
      (input, taken) => this.deliver(input, taken),
      (error) => this.fail(error),
    );
    try {
      const none = new Uint8Array();
      const firstPage = this.disk.page(none, none, this.options.process.firstPage);
      const [{ records, more }, storage] = await Promise.all([firstPage, estimate()]);
      if (more) this.opening = { reads: 0, commits: [] };
      this.deliver({ kind: "Boot", life: this.disk.life, entropy: randomBytes(32), disk: records, more, storage });
    } catch (error) {
      this.close();
      throw error;
    }
  }

  private fail(error: unknown): void {
    if (this.closed) return;
    this.close();
    this.options.onFailure(error);
  }

  private deliver(input: Input, taken?: () => void): void {
    if (this.closed) return;
    this.inbox.push({ input, taken });
    if (!this.stepping) void this.work();
  }

  private async work(): Promise<void> {
    this.stepping = true;
    try {
      for (let next = this.takeInput(); next; next = this.takeInput()) {
        next.taken?.();
        await this.step(next.input);
        while (this.afterStep.length > 0 && !this.closed) this.afterStep.shift()?.();
      }
    } catch (error) {
      this.fail(error);
    } finally {
      this.stepping = false;
    }
  }

  private takeInput(): Waiting | undefined {
    const index = this.opening ? this.inbox.findIndex(({ input }) => input.kind === "Boot" || input.kind === "Loaded") : 0;
    return this.closed || index < 0 ? undefined : this.inbox.splice(index, 1)[0];
  }

  private async step(input: Input): Promise<void> {
    if (this.opening && input.kind === "Loaded") this.opening.reads--;
    for (const effect of await this.options.process.step(input)) {
      if (!this.closed) this.execute(effect);
    }
    if (this.opening?.reads === 0) {
      for (const commit of this.opening.commits) this.disk.submit(commit);
      this.opening = undefined;
    }
  }

  private execute(effect: Effect): void {
    switch (effect.kind) {
      case "Dial":
        return this.network.dial(effect);
      case "Describe":
        return this.network.describe(effect);
      case "Send":
        return this.network.send(effect);
      case "Close":
        this.inbox = this.inbox.filter(({ input }) => connOf(input) !== effect.conn);
        return this.network.hangUp(effect.conn);
      case "SetTimer":
        this.inbox = this.inbox.filter(({ input }) => input.kind !== "Timer" || input.id !== effect.id);
        return this.timers.set(effect.id, effect.after);
      case "Commit":
        return this.opening ? void this.opening.commits.push(effect) : this.disk.submit(effect);
      case "Read":
        if (this.opening) this.opening.reads++;
        return this.disk.submit(effect);
      case "Run":
        return void this.run(effect);
      case "Reply":
        return this.options.onReply(effect);
      case "Update":
        return this.options.onUpdate?.(effect);
    }
  }

  private async run(job: EffectOf<"Run">): Promise<void> {
    try {
      if (!this.options.run) throw new Error("this host runs no jobs");
      const { out, work, err } = await this.options.run(job);
      this.deliver({ kind: "JobDone", id: job.id, out, work, err });
    } catch (error) {
      this.deliver({ kind: "JobDone", id: job.id, out: new Uint8Array(), work: 0n, err: String(error) });
    }
  }
}

/** Returns the connection of this process that an input is about. */
function connOf(input: Input): number | undefined {
  if (input.kind === "Described") return input.type === SDPType.Offer ? input.session : undefined;
  return "conn" in input ? input.conn : undefined;
}
