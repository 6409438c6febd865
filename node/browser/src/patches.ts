// The replies to a subscription with `patches`.

import { toHex } from "./bytes.ts";
import type { Fields, Value } from "./client.ts";

/** Sets the value at a path, removes a key, or replaces `delete` items from `at` on in the list at the path. */
export interface Edit {
  path: Value[];
  value?: Value;
  remove?: boolean;
  at?: number;
  delete?: number;
  insert?: Value[];
}

type Container = Fields | Value[];

const isContainer = (value: Value | undefined): value is Container =>
  typeof value === "object" && value !== null && !(value instanceof Uint8Array);

/** Names a key as decodeFields does. */
const nameOf = (key: unknown) => (key instanceof Uint8Array ? toHex(key) : String(key));

/** Unlike an assignment, this also works for the key `__proto__`. */
function set(container: Container, name: string, value: Value | undefined): void {
  Object.defineProperty(container, name, { value, writable: true, enumerable: true, configurable: true });
}

/** Returns a view after some edits. It leaves the old one as it is, and shares with it every part that no edit is in. */
export function applyPatch(view: Fields, edits: readonly Edit[]): Fields {
  const root: Fields = { view };
  const copies = new Set<Container>();
  const copyIn = (parent: Container, name: string): Container => {
    const child = Object.hasOwn(parent, name) ? (parent as Fields)[name] : undefined;
    if (!isContainer(child)) throw new Error(`a patch leads through "${name}", which is no list or map`);
    if (copies.has(child)) return child;
    const copy = Array.isArray(child) ? child.slice() : { ...child };
    copies.add(copy);
    set(parent, name, copy);
    return copy;
  };
  for (const { path, value, remove, at, delete: count = 0, insert = [] } of edits) {
    const names = ["view", ...path.map(nameOf)];
    const name = names[names.length - 1];
    const parent = names.slice(0, -1).reduce(copyIn, root);
    if (remove) {
      Reflect.deleteProperty(parent, name);
    } else if (at === undefined) {
      set(parent, name, value);
    } else {
      const list = copyIn(parent, name);
      if (!Array.isArray(list) || at + count > list.length) throw new Error(`a patch replaces items that "${name}" lacks`);
      const rest = list.splice(at).slice(count);
      for (const item of insert.concat(rest)) list.push(item); // there may be more than a call takes as arguments
    }
  }
  return root.view as Fields;
}
