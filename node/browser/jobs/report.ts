import type { Report } from "./protocol.ts";

/** Sends a report from a worker to its runner. */
export function report(message: Report, transfer: Transferable[] = []): void {
  postMessage(message, { transfer });
}

let lastProgress = -Infinity;

/** Reports that the job advances, at most twice a second. */
export function progress(): void {
  if (performance.now() - lastProgress < 500) return;
  lastProgress = performance.now();
  report({ type: "progress" });
}
