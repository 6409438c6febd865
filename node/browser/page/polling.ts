// For what has no subscription.
import { useEffect } from "preact/hooks";
import { sleep } from "../src/protocol.ts";

/** One round. After each wait it must check the signal, which says that its result is out of date. */
type Poll = (signal: AbortSignal) => Promise<void>;

/** Repeats the round that `begin` returns, if any, until the inputs change. After a failure it goes on. */
export function usePolling(pauseMs: number, begin: () => Poll | undefined, inputs: unknown[]): void {
  useEffect(() => {
    const poll = begin();
    const ended = new AbortController();
    const repeat = async () => {
      while (poll && !ended.signal.aborted) {
        await poll(ended.signal).catch(() => {});
        await sleep(pauseMs);
      }
    };
    void repeat();
    return () => ended.abort();
  }, inputs);
}
