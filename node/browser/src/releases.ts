// The page's side of node/launcher: the publisher's key, the downloads, and the releases that have failed to start.

import { type Bytes, fromHex, toBase64 } from "./bytes.ts";
import type { Profile } from "./profile.ts";
import { sleep } from "./protocol.ts";

/** setup.Update. */
export interface Update {
  root: string;
  bundled: typeof LGOS_NODE;
  skip: string[];
}

/** Begins the keys of the launcher's records, and the paths of its files: step.UpdatePrefix. */
export const updatePrefix = "update/";

const maxArtefact = 16 << 20; // launcher.MaxArtefact
const rootWaitMs = 2_000;

/** The key in sessionStorage of the releases that this tab has begun to start, without success. */
const failedKey = "lgos-failed-releases";

export class Releases {
  /** The key that the page's host names now. */
  private readonly published = fetchRoot();

  constructor(private readonly profile: Profile) {}

  /** Returns the launcher's configuration, or nothing if the page has no releases. A profile keeps the first key that it sees. */
  async update(): Promise<Update | undefined> {
    let root = await this.profile.get("releaseRoot");
    if (root === undefined) {
      root = await Promise.race([this.published, sleep(rootWaitMs).then(() => undefined)]);
      if (root === undefined) return undefined;
      await this.profile.set("releaseRoot", root);
    }
    return { root: toBase64(fromHex(root)), bundled: LGOS_NODE, skip: failed().map((hash) => toBase64(fromHex(hash))) };
  }

  /** Returns the key that the host names, if the profile trusts another. */
  async otherRoot(): Promise<string | undefined> {
    const [published, trusted] = await Promise.all([this.published, this.profile.get("releaseRoot")]);
    return trusted === undefined || published === trusted ? undefined : published;
  }

  /** Applies from the next boot. */
  trustRoot(root: string): Promise<void> {
    return this.profile.set("releaseRoot", root);
  }
}

/** Returns the hashes, in hexadecimal, of the releases that this tab passes over. */
export const failed = (): string[] => sessionStorage.getItem(failedKey)?.match(/\w{64}/g) ?? [];

/** A release counts as failed while it starts, so that one which hangs or takes the tab down is passed over too. */
export function setFailed(hash: string, isFailed: boolean): void {
  const others = failed().filter((other) => other !== hash);
  sessionStorage.setItem(failedKey, (isFailed ? [...others, hash] : others).join(" "));
}

async function fetchRoot(): Promise<string | undefined> {
  try {
    return /^[0-9a-f]{64}(?=\s*$)/.exec(new TextDecoder().decode(await download(`${updatePrefix}root`)))?.[0];
  } catch {
    return undefined;
  }
}

/** Downloads a file from the page's folder. The launcher verifies it. */
export async function download(path: string): Promise<Bytes> {
  const response = await fetch(new URL(path, location.href), { cache: "no-store", mode: "same-origin" });
  if (!response.ok) throw new Error(`${path}: status ${response.status}`);
  let size = 0;
  const limit = new TransformStream<Bytes, Bytes>({
    transform(chunk, output) {
      size += chunk.length;
      if (size > maxArtefact) throw new Error(`${path} has over ${maxArtefact} bytes`);
      output.enqueue(chunk);
    },
  });
  return new Uint8Array(await new Response(response.body?.pipeThrough(limit)).arrayBuffer());
}
