// The pretrained models that a tab can run, and which of them the user has allowed it to download.

import offered from "./abilities.json";
import type { Job } from "./protocol.ts";

/** A modelstore.File. */
export interface ModelFile {
  name: string;
  size: number;
  sha256: string;
}

export interface Model {
  /** Its repository on Hugging Face. */
  name: string;
  files: ModelFile[];
}

/** By the job that runs each. */
export const pretrained: Record<string, Model | undefined> = offered.pretrained;

const manifests: Record<string, string> = offered.models;
const key = (job: string) => `lgos-model-allowed ${job}`;

/** The choice applies to all tabs and spaces of the origin, as the cache of models does. */
export const isAllowed = (job: string): boolean => localStorage.getItem(key(job)) !== null;

export function setAllowed(job: string, allowed: boolean): void {
  if (allowed) localStorage.setItem(key(job), "yes");
  else localStorage.removeItem(key(job));
}

const deviceKey = "lgos-model-device";

/** Where models run: "cpu", "webgpu", or "auto", which is WebGPU unless the adapter itself computes on the CPU. */
export const modelDevice = (): string => localStorage.getItem(deviceKey) ?? "auto";

export const setModelDevice = (device: string): void => localStorage.setItem(deviceKey, device);

/** Returns the job whose pretrained model a job runs or fetches, if there is one. */
export function modelJobOf({ kernel, input }: Job): string | undefined {
  const hash = kernel === "fetch" ? Array.from(input.subarray(0, 33), (b) => b.toString(16).padStart(2, "0")).join("") : undefined;
  return Object.keys(pretrained).find((job) => job === kernel || manifests[job] === hash);
}
