// The messages between the runner and its workers.

/** A step.Run without its id. */
export interface Job {
  kernel: string;
  input: Uint8Array;
  model?: Uint8Array | null;
}

/** A step.JobDone without its id. */
export interface JobResult {
  out: Uint8Array;
  work: bigint;
  /** Empty on success. */
  err: string;
  /** What computed the job, for diagnosis. It is not for the node. */
  device?: string;
}

/** A worker sends `progress` while a job advances, and then one of the others. After `broken` it cannot go on. */
export type Report = { type: "progress" } | { type: "done"; result: JobResult } | { type: "broken"; why: string };
