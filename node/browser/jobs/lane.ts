import type { Job, JobResult, PostedJob, Report } from "./protocol.ts";

export interface Limits {
  /** A job fails after this many seconds without progress. */
  stallSeconds: number;
  /** A worker without a job ends after this many seconds, which frees its memory. */
  idleSeconds: number;
}

/** Runs jobs one at a time, in order, in a worker that it starts when it needs one. */
export class Lane {
  private worker?: Worker;
  /** The last operand that the worker was given. */
  private operand?: WeakRef<Uint8Array>;
  private last: Promise<unknown> = Promise.resolve();
  private idle?: ReturnType<typeof setTimeout>;
  private abort?: (why: string) => void;
  private name = "";
  private closed = false;

  constructor(
    private readonly script: URL,
    private readonly limits: Limits,
    /** Returns the worker's name, which is its setting. A change starts a new worker. */
    private readonly setting: () => string = () => "",
  ) {}

  run(job: Job): Promise<JobResult> {
    const result = this.last
      .then(() => this.execute(job))
      .catch((error: unknown) => {
        this.stopWorker();
        const err = `${job.kernel}: ${error instanceof Error ? error.message : String(error)}`;
        if (!this.closed) console.warn(err); // the node passes on only some errors' texts
        return { out: new Uint8Array(), work: 0n, err };
      });
    this.last = result;
    return result;
  }

  close(): void {
    this.closed = true;
    this.abort?.("the runner is closed");
    this.stopWorker();
  }

  private stopWorker(): void {
    clearTimeout(this.idle);
    if (this.worker) this.worker.onmessage = this.worker.onerror = null;
    this.worker?.terminate();
    this.worker = undefined;
    this.operand = undefined;
  }

  private post(worker: Worker, job: Job): void {
    const repeatsOperand = job.operand !== undefined && job.operand === this.operand?.deref();
    if (job.operand) this.operand = new WeakRef(job.operand);
    // Cloning a view would copy the whole buffer behind it.
    const input = job.input.slice();
    const operand = repeatsOperand ? undefined : job.operand?.slice();
    const copy = { kernel: job.kernel, input, model: job.model?.slice(), large: job.large, operand, repeatsOperand } satisfies PostedJob;
    worker.postMessage(copy, operand ? [input.buffer, operand.buffer] : [input.buffer]);
  }

  private async execute(job: Job): Promise<JobResult> {
    if (this.closed) throw new Error("the runner is closed");
    clearTimeout(this.idle);
    if (this.name !== this.setting()) this.stopWorker();
    this.name = this.setting();
    const worker = (this.worker ??= new Worker(this.script, { type: "module", name: this.name }));
    // The watchdog counts ticks instead of reading a clock, so that time in a frozen tab does not count.
    let stalled = 0;
    const watchdog = setInterval(() => {
      if (++stalled > this.limits.stallSeconds) this.abort?.(`stopped after ${this.limits.stallSeconds} s without progress`);
    }, 1000);
    try {
      return await new Promise<JobResult>((resolve, reject) => {
        const abort = (this.abort = (why) => reject(new Error(why)));
        worker.onerror = (event) => abort(event.message || `${this.script.href} could not be loaded; is the server running?`);
        worker.onmessage = ({ data }: MessageEvent<Report>) => {
          if (data.type === "progress") stalled = 0;
          else if (data.type === "done") resolve(data.result);
          else abort(data.why);
        };
        this.post(worker, job);
      });
    } finally {
      clearInterval(watchdog);
      this.abort = undefined;
      worker.onerror = worker.onmessage = (event: Event) => {
        if (!(event instanceof MessageEvent) || (event.data as Report).type === "broken") this.stopWorker();
      };
      this.idle = setTimeout(() => this.stopWorker(), 1000 * this.limits.idleSeconds);
    }
  }
}
