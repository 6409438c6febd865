// The storage estimate that the node gets.

import type { Estimate } from "./step.ts";

/**
 * The most quota that the node is told of. Chromium hides the quota that it enforces, and reports the usage plus 10 GiB.
 * With that figure the node would keep no budget, and would take every growth of the usage for new room.
 */
const maxQuota = 1 << 30;

/** The cache of models' files. Beside each file it has an empty response, whose header says how much storage the file took. */
export const modelCache = "lgos-models";
const sizeHeader = "Lgos-Size";

/** Caches a model's file, and measures it: Firefox compresses what it caches. */
export async function cacheModelFile(cache: Cache, url: URL, bytes: Uint8Array<ArrayBuffer>): Promise<void> {
  const usage = async () => (await navigator.storage.estimate()).usage ?? 0;
  const before = await usage();
  await cache.put(url, new Response(bytes));
  const taken = Math.min(bytes.length, Math.max(0, (await usage()) - before));
  await cache.put(`${url.href}?size`, new Response(null, { headers: { [sizeHeader]: String(taken) } }));
}

/** Returns the origin's quota and usage without the cached models, or zeros if the browser does not say. */
export async function estimate(): Promise<Estimate> {
  try {
    const { quota = 0, usage = 0, usageDetails }: StorageEstimate & { usageDetails?: { caches?: number } } = await navigator.storage.estimate();
    const cached = usageDetails ? (usageDetails.caches ?? 0) : await cachedBytes();
    return { quota: Math.max(1, Math.min(Math.floor(quota - cached), maxQuota)), usage: Math.max(0, Math.ceil(usage - cached)) };
  } catch {
    return { quota: 0, usage: 0 };
  }
}

const recountMs = 10_000;
let counted: { at: number; bytes: Promise<number> } | undefined;

/** Only Chromium says what the caches take. The node asks after every commit, so the sum is kept for a while. */
function cachedBytes(): Promise<number> {
  if (!counted || Date.now() - counted.at > recountMs) counted = { at: Date.now(), bytes: sumModels().catch(() => 0) };
  return counted.bytes;
}

async function sumModels(): Promise<number> {
  const responses = (await caches.has(modelCache)) ? await (await caches.open(modelCache)).matchAll() : [];
  return responses.reduce((sum, response) => sum + Number(response.headers.get(sizeHeader)), 0);
}
