// Counts the models' and compute kernels' jobs that this tab has run, for its own user and for others.

import type { Job, JobResult } from "./protocol.ts";

export interface JobCount {
  job: string;
  /** "webgpu" or "cpu". */
  device: string;
  count: number;
}

const counts = new Map<string, JobCount>();

export function noteJob({ kernel }: Job, { err, device = "cpu" }: JobResult): void {
  if (err !== "" || ["fetch", "agent.step", "ingest.parse"].includes(kernel)) return;
  const key = `${kernel} ${device}`;
  counts.set(key, { job: kernel, device, count: (counts.get(key)?.count ?? 0) + 1 });
}

export const jobCounts = (): JobCount[] => [...counts.values()];
