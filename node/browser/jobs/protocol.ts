// The messages between the runner and its workers.

/** A step.Run without its id. */
export interface Job {
  kernel: string;
  input: Uint8Array;
  model?: Uint8Array | null;
  large?: boolean;
  /** Jobs that follow each other with the same array have it copied to the worker only once. */
  operand?: Uint8Array;
}

/** A job as its worker gets it. */
export interface PostedJob extends Job {
  /** Its operand is that of the last job that had one, and is left out. */
  repeatsOperand: boolean;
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
