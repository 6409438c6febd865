// Reads that follow other subscriptions. A tab cannot end a subscription, so what a user opens often is read instead.
import { useEffect, useRef, useState } from "preact/hooks";
import type { Client, Fields } from "../../src/client.ts";
import { hex } from "../bytes.ts";
import { report, useSpace } from "../state.ts";
import type { Views } from "../views.ts";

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

/** Returns a view as of the last change of a cause. Without fields it returns nothing. */
export function useFollowed<V extends keyof Views>(view: V, fields: Fields | undefined, ...causes: unknown[]): Views[V] | undefined {
  const { client } = useSpace();
  return useLoaded(`${view} ${JSON.stringify(fields)}`, async () => fields && (await readView(client, view, fields)), causes);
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
