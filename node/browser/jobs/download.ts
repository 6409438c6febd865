// Downloads modules and models, only ever from the server that the page came from.

import { cacheModelFile, modelCache } from "../src/quota.ts";
import offered from "./abilities.json";
import type { ModelFile } from "./models.ts";
import { progress } from "./report.ts";

type Bytes = Uint8Array<ArrayBuffer>;

/** More than any module has. */
const maxModule = 64 << 20;

async function get(url: URL): Promise<Response> {
  try {
    return await fetch(url, { mode: "same-origin" });
  } catch {
    throw new Error(`${url.href} could not be downloaded; is the server running?`);
  }
}

/** Is told how many bytes have arrived. It may throw, which ends the download. */
type OnProgress = (bytes: number) => void;

/** Reads a stream of at most `limit` bytes. */
async function readAll(name: string, stream: ReadableStream<Bytes> | null | undefined, limit: number, onProgress: OnProgress): Promise<Bytes> {
  const bytes = new Uint8Array(limit); // the system commits only the pages that are written
  let size = 0;
  try {
    await stream?.pipeTo(
      new WritableStream({
        write(chunk) {
          if (size + chunk.length > limit) throw new Error(`it has over ${limit} bytes`);
          bytes.set(chunk, size);
          size += chunk.length;
          onProgress(size);
        },
      }),
    );
  } catch (error) {
    throw new Error(`${name} could not be read: ${error instanceof Error ? error.message : String(error)}`, { cause: error });
  }
  return size < limit ? bytes.slice(0, size) : bytes;
}

async function sha256(bytes: Bytes): Promise<string> {
  const sum = new Uint8Array(await crypto.subtle.digest("SHA-256", bytes));
  return Array.from(sum, (b) => b.toString(16).padStart(2, "0")).join("");
}

const moduleURL = (name: string) => new URL(`${name}.wasm.gz`, location.href);

/** Some static hosts send a .gz file with Content-Encoding, so that the browser has unpacked it already. */
async function unpack(response: Response): Promise<Bytes> {
  if (!response.ok) throw new Error(`${response.url}: status ${response.status}; on the server, run scripts/web.sh`);
  const received = await readAll(response.url, response.body, maxModule, progress);
  const isModule = String.fromCharCode(...received.subarray(0, 4)) === "\0asm";
  return isModule ? received : readAll(response.url, new Blob([received]).stream().pipeThrough(new DecompressionStream("gzip")), maxModule, progress);
}

/** Returns a WebAssembly module from the worker's folder. */
export async function downloadModule(name: string): Promise<Bytes> {
  return unpack(await get(moduleURL(name)));
}

export const isBuiltIn = (hash: string) => Object.values(offered.agents).includes(hash);

/** Returns the agent with a hash, or null if the server hosts none. A built-in one must be there, since every node has it. */
export async function downloadAgent(hash: string): Promise<Bytes | null> {
  const response = await get(moduleURL("agents/" + hash));
  if (response.status === 404 && !isBuiltIn(hash)) return null;
  const module = await unpack(response);
  if ((await sha256(module)) !== hash) throw new Error(`${response.url} is damaged: its content has another SHA-256`);
  return module;
}

/** Returns a verified file of a model, from the browser's cache or else from the server of the page at an address. */
export async function downloadModelFile(file: ModelFile, page: URL, onProgress: OnProgress): Promise<Bytes> {
  const url = new URL("models/" + file.sha256, page);
  const verified = async (response: Response) => {
    const bytes = await readAll(file.name, response.body, file.size, onProgress);
    if ((await sha256(bytes)) === file.sha256) return bytes;
    throw new Error(`${file.name} is damaged or is another file; on the server, run: lgos-sim models fetch --folder FOLDER, with the folder that it prints at its start`);
  };
  // The cache is a convenience: no failure of it fails a job.
  const cache = await caches.open(modelCache).catch(() => undefined);
  const kept = await cache?.match(url).then((response) => response && verified(response)).catch(() => undefined);
  if (kept) return kept;
  const response = await get(url);
  if (!response.ok) throw new Error((await response.text()).trim().slice(0, 300) || `${url.href}: status ${response.status}`);
  const bytes = await verified(response);
  // The cache shares its quota with the nodes' disks, which matter more.
  const { quota = 0, usage = 0 } = await navigator.storage.estimate().catch((): StorageEstimate => ({}));
  if (cache && bytes.length <= (quota - usage) / 4) await cacheModelFile(cache, url, bytes).catch(() => undefined);
  return bytes;
}
