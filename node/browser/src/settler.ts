// Marks a running node's disk as settled whenever all its user's writes and files are durable. Only such a disk may be dropped.

import type { Fields } from "./client.ts";
import type { Disk } from "./disk.ts";
import { sleep } from "./protocol.ts";

const pollMs = 2_000;

/** Reports whether a reply to view_storage counts files that are not durable. */
export const hasUnsentFiles = ({ content }: Fields): boolean => Boolean((content as Fields | undefined)?.undurable);

/** Reports whether it counts such writes or files. */
export const hasUnsent = (storage: Fields): boolean => storage.undurable !== 0 || hasUnsentFiles(storage);

/** Lasts for one boot. */
export class Settler {
  private markedAt?: number; // the disk's count of commits at the last mark
  private ended = false;

  constructor(
    private readonly disk: Disk,
    private readonly readStorage: () => Promise<Fields>,
  ) {
    void this.poll();
  }

  /** Marks the disk now if it can, and reports whether it has the mark. */
  async settle(): Promise<boolean> {
    const { commits, strictCommits, isWritingStrictly } = this.disk;
    if (commits === this.markedAt) return true;
    if (isWritingStrictly) return false; // the node counts a write only once that is on the disk
    try {
      const storage = await this.readStorage();
      if (this.ended || hasUnsent(storage) || strictCommits !== this.disk.strictCommits) return false;
      await this.disk.markSettled(Number(storage.operations));
    } catch {
      return false; // the node has stopped, or the disk is full
    }
    this.markedAt = commits;
    return strictCommits === this.disk.strictCommits;
  }

  end(): void {
    this.ended = true;
  }

  private async poll(): Promise<void> {
    while (!this.ended) {
      await this.settle();
      await sleep(pollMs);
    }
  }
}
