// Ways to read the node, beyond useView: views that a screen needs only at times, and results that take several requests.
import { useEffect, useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Client, Denial, Fields } from "../src/client.ts";
import { hex } from "./bytes.ts";
import { report, useSpace } from "./state.ts";
import type { Views } from "./views.ts";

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

/** Subscribes to a view while there are fields. `current` is false while the body is still that of earlier fields. */
function useSubscription(view: string, fields: Fields | undefined, optional = false): { body?: Fields; current: boolean } {
  const { client } = useSpace();
  const key = `${view} ${JSON.stringify(fields)}`;
  const [shown, setShown] = useState<{ key: string; body: Fields }>();
  useLayoutEffect(() => {
    if (!fields) return setShown(undefined);
    const denied = (denial: Denial) => {
      if (!optional || denial.code !== "unsupported") report("load this view", denial);
    };
    return client.subscribe(view, fields, (body) => setShown({ key, body }), denied);
  }, [client, key]);
  return { body: fields && shown?.body.role !== "none" ? shown?.body : undefined, current: shown?.key === key };
}

/**
 * Returns a view and follows its changes. It returns nothing until that has arrived or while there are no fields. After a change
 * of the fields it returns the old one until then.
 */
export function useRead<T>(view: string, fields: Fields | undefined): T | undefined {
  return useSubscription(view, fields).body as T | undefined;
}

/** Is useRead for a view that the tab's node release may lack. */
export function useOptional<T>(view: string, fields: Fields | undefined): T | undefined {
  return useSubscription(view, fields, true).body as T | undefined;
}

/** Is useRead, but never returns the view of other fields. */
export function useFollowed<V extends keyof Views>(view: V, fields: Fields | undefined): Views[V] | undefined {
  const { body, current } = useSubscription(view, fields);
  return current ? (body as Views[V] | undefined) : undefined;
}

/** Returns the result of `read`, which runs again when the key or a cause changes. It never returns that of another key. */
export function useLoaded<T>(key: string, read: () => Promise<T>, causes: unknown[] = []): T | undefined {
  const [result, setResult] = useState<{ key: string; value: T }>();
  const wanted = useRef(key);
  wanted.current = key;
  useEffect(() => {
    const show = (value: T) => wanted.current === key && setResult({ key, value });
    read().then(show, (error) => report("load this view", error));
  }, [key, ...causes]);
  return result?.key === key ? result.value : undefined;
}

/** Returns nothing if the user has lost its role. */
export async function readView<V extends keyof Views>(client: Client, view: V, fields: Fields): Promise<Views[V] | undefined> {
  const body = await client.read(view, fields);
  return body.role === "none" ? undefined : (body as unknown as Views[V]);
}

/** Reports whether a part of the address can name an element. */
export const isElementID = (text: string): boolean => /^[0-9a-f]{66}$/.test(text);

/** Returns the newest element that some steps of a query reach from an element, whose id is in hexadecimal. */
export async function reach(client: Client, element: string, steps: string): Promise<Uint8Array | undefined> {
  const { elements } = await client.read("query", { query: `#${element} ${steps}` });
  return (elements as Uint8Array[] | undefined)?.at(-1);
}

/** Returns a number of an element that no view shows, or 0 if it has none. */
export async function readNumber(client: Client, element: Uint8Array, register: string): Promise<number> {
  const { total } = await client.read("query", { query: `#${hex(element)} | sum ${register}` });
  return Number(total) || 0;
}
