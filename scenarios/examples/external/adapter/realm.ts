// A context has its own Object, Uint8Array and so on, but what it borrows from Node.js returns those of the outer realm. Libraries
// test values with instanceof and by their constructors, so the difference must not show.

export type Globals = typeof globalThis;

/** Gives data that nothing else uses the prototypes of a scope, in place. */
export type Adopt = <T>(data: T) => T;

/** The types that all scopes share with Node.js, since a Buffer must be a Uint8Array. */
const binaryType = /^((Big)?(Int|Uint|Float)\d+(Clamped)?Array|(Shared)?ArrayBuffer|DataView)$/;

const dataTypes = ["Object", "Array", "Map", "Set", "Date", "RegExp", "Boolean", "Number", "String", "BigInt"] as const;
const errorTypes = ["Error", "EvalError", "RangeError", "ReferenceError", "SyntaxError", "TypeError", "URIError"] as const;

const isInstance = Function.prototype[Symbol.hasInstance];

/** Makes a new scope accept the values of the outer realm. */
export function joinRealm(scope: Globals): Adopt {
  for (const name of Object.getOwnPropertyNames(scope)) {
    if (binaryType.test(name)) Reflect.set(scope, name, Reflect.get(globalThis, name));
  }
  const prototypes = new Map<unknown, object>();
  for (const name of [...dataTypes, ...errorTypes, "Promise", "Function"] as const) {
    const inner = scope[name];
    const outer = globalThis[name];
    prototypes.set(outer.prototype, inner.prototype);
    Object.defineProperty(inner, Symbol.hasInstance, {
      value(this: unknown, value: unknown) {
        return isInstance.call(this, value) || (this === inner && value instanceof outer); // subclasses inherit this method
      },
    });
  }
  return (data) => {
    const values = new Set<unknown>([data]);
    for (const value of values) {
      if (typeof value !== "object" || value === null) continue;
      const prototype = prototypes.get(Object.getPrototypeOf(value));
      if (!prototype) continue;
      for (const part of partsOf(value)) values.add(part);
      Object.setPrototypeOf(value, prototype);
    }
    return data;
  };
}

function partsOf(value: object): unknown[] {
  if (value instanceof Map || value instanceof Set) return Array.from<unknown>(value.entries());
  return value instanceof Error ? [value.cause] : Object.values(value);
}
