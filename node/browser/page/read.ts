// Views that the page reads again and again instead of subscribing. The node cannot end a subscription, so one to every
// thread, page of history or feed that a user has opened would slow down each later change.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import { Denial, type Fields } from "../src/client.ts";
import { report, useSpace } from "./state.ts";

/** Reports whether two values from the node's replies are equal. */
export function same(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (a instanceof Uint8Array && b instanceof Uint8Array) return a.length === b.length && a.every((byte, i) => byte === b[i]);
  if (typeof a !== "object" || typeof b !== "object" || !a || !b || Array.isArray(a) !== Array.isArray(b)) return false;
  const entries = Object.entries(a);
  return entries.length === Object.keys(b).length && entries.every(([key, value]) => same(value, (b as Fields)[key]));
}

/** Returns the same object for as long as the value stays equal. */
export function useStable<T>(value: T): T {
  const kept = useRef(value);
  if (!same(kept.current, value)) kept.current = value;
  return kept.current;
}

/**
 * Returns a view, or nothing until it has arrived or while there are no fields. After a change of the fields it returns the
 * old one until then. It reads again when `trigger` changes, after the user's own writes, and every `pollMs` while the tab is
 * visible, but at most ten times in that period.
 */
export function useRead<T>(view: string, fields: Fields | undefined, trigger: unknown, pollMs = 3000): T | undefined {
  const { client } = useSpace();
  const [body, setBody] = useState<Fields>();
  const refresh = useRef<() => void>();
  useEffect(() => refresh.current?.(), [trigger]);
  useLayoutEffect(() => {
    if (!fields) return setBody(undefined);
    let ended = false;
    let wanted = false;
    let reading = false;
    let failed = false;
    const readWhileWanted = async () => {
      reading = true;
      while (wanted && !ended) {
        wanted = false;
        try {
          const reply = await client.read(view, fields);
          if (!ended) setBody((old) => (same(old, reply) ? old : reply));
        } catch (error) {
          if (!failed && !ended && !(error instanceof Denial && error.code === "interrupted")) report("load this view", error);
          failed = true;
        }
        await new Promise((resume) => setTimeout(resume, pollMs / 10));
      }
      reading = false;
    };
    const want = () => {
      wanted = true;
      if (!reading) void readWhileWanted();
    };
    refresh.current = want;
    const unwatch = client.watchStatus(want); // now, and with each write, since the status counts those that are not durable
    const timer = setInterval(() => document.hidden || want(), pollMs);
    return () => {
      ended = true;
      unwatch();
      clearInterval(timer);
    };
  }, [client, view, JSON.stringify(fields)]);
  return fields && body?.role !== "none" ? (body as T | undefined) : undefined;
}
