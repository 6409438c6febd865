// Carries out the node's Run effects. Only this file and its imports are in the page's bundle: the code that computes is
// downloaded by a worker, when a job first needs it. See docs/lgos/browser-jobs.md.
//
// The workers run internal/jobs/runner, compiled for js/wasm with the build tag tab.
//
//   - A crash or a missing file gives an error instead of a result. Memory that the browser denies counts as reaching the
//     module's limit.
//   - A worker ends after 120 s without a job. It can address 4 GiB, and loading a model holds several copies. The larger
//     sizes of Whisper have not been run in a tab.
//   - After a stack overflow or an ambiguous trap, wazero's slow interpreter repeats the job. It also validates every agent
//     that is not built in.
//   - A tab recognizes WebAssembly's traps only by the messages of V8.
//   - A model falls back from WebGPU to the CPU if the embedding of a known text is off by a tenth of the tolerance.

import offered from "./abilities.json";
import { Lane, type Limits } from "./lane.ts";
import { isAllowed, modelDevice, modelJobOf, pretrained } from "./models.ts";
import type { Job, JobResult } from "./protocol.ts";

export type { Job, JobResult };

/** The fields of setup.Setup that say which jobs a host can run, as they are in its JSON. */
export interface Abilities {
  profile: string;
  kernels: Record<string, { Kind: string; Compare: string; Tolerance: number; Iterable: boolean; Unstable: boolean }>;
  models: Record<string, number[]>;
  agents: Record<string, number[]>;
}

export interface Runner {
  readonly abilities: Abilities;
  /** Never rejects: a failure is in `err`. The job's bytes must not change until it has ended. */
  run(job: Job): Promise<JobResult>;
  /** Ends the workers. Jobs that have not ended fail. */
  close(): void;
}

export interface Options extends Partial<Limits> {
  /** The folder of worker.js. */
  folder?: string;
  /** Is told of each job that has ended. */
  onResult?: (job: Job, result: JobResult) => void;
}

export function createRunner({ folder = "jobs/", stallSeconds, idleSeconds = 120, onResult }: Options = {}): Runner {
  const script = new URL(folder + "worker.js", location.href);
  const lane = (usualStall = 120, setting?: () => string) => new Lane(script, { stallSeconds: stallSeconds ?? usualStall, idleSeconds }, setting);
  // Each kind of job has its own worker, so that importing a file never waits for a model.
  // A parser reports no progress, and a book may take it minutes.
  const files = lane(900), agents = lane(), kernels = lane();
  // So has each model: a worker can address 4 GiB, and frees its memory only by ending.
  const models = new Map(Object.keys(pretrained).map((job) => [job, lane(undefined, modelDevice)]));
  const run = async (job: Job): Promise<JobResult> => {
    const model = modelJobOf(job);
    if (model !== undefined && !isAllowed(model)) {
      return { out: new Uint8Array(), work: 0n, err: `${job.kernel}: the user has not allowed the model ${pretrained[model]?.name}; see Settings` };
    }
    const usual = job.kernel === "ingest.parse" ? files : job.kernel === "agent.step" ? agents : kernels;
    const result = await (models.get(model ?? "") ?? usual).run(job);
    onResult?.(job, result);
    return result;
  };
  return {
    abilities: { profile: "browser", kernels: offered.kernels, models: hashes(offered.models), agents: hashes(offered.agents) },
    run,
    close: () => [files, agents, kernels, ...models.values()].forEach((l) => l.close()),
  };
}

/** Converts hashes in hexadecimal to the JSON of Go's [32]byte. */
function hashes(table: Record<string, string>): Record<string, number[]> {
  const bytes = (hex: string) => Array.from({ length: 32 }, (_, i) => parseInt(hex.slice(2 * i, 2 * i + 2), 16));
  return Object.fromEntries(Object.entries(table).map(([name, hex]) => [name, bytes(hex)]));
}
