// The modules of Node.js that have clocks of their own, which the virtual globals do not reach.
import { promisify } from "node:util";
import type { Globals } from "./realm.ts";
import type { Callback, Timers } from "./timers.ts";

type Functions = ReturnType<Timers["globals"]>;

interface Options {
  signal?: AbortSignal;
}

/** A timer of node:timers. Whether it is referenced changes nothing, since the simulator ends the process. */
class Handle {
  #id: number;
  #referenced = true;

  constructor(
    private readonly start: () => number,
    private readonly clear: (id: number) => void,
  ) {
    this.#id = start();
  }

  ref(): this {
    this.#referenced = true;
    return this;
  }

  unref(): this {
    this.#referenced = false;
    return this;
  }

  hasRef(): boolean {
    return this.#referenced;
  }

  close(): this {
    this.clear(this.#id);
    return this;
  }

  refresh(): this {
    this.close();
    this.#id = this.start();
    return this;
  }

  [Symbol.toPrimitive](): number {
    return this.#id;
  }
}

function timerPromises(timers: Functions) {
  const wait = (start: (done: Callback) => number, value: unknown, { signal }: Options = {}) =>
    new Promise((resolve, reject) => {
      const id = start(() => {
        signal?.removeEventListener("abort", abort);
        resolve(value);
      });
      const abort = () => {
        timers.clearTimeout(id);
        reject(Object.assign(new Error("The operation was aborted", { cause: signal?.reason }), { name: "AbortError", code: "ABORT_ERR" }));
      };
      if (signal?.aborted) abort();
      else signal?.addEventListener("abort", abort, { once: true });
    });
  const setTimeout = (ms: unknown, value?: unknown, options?: Options) => wait((done) => timers.setTimeout(done, ms), value, options);
  const setImmediate = (value?: unknown, options?: Options) => wait(timers.setImmediate, value, options);

  async function* setInterval(ms: unknown, value?: unknown, options?: Options) {
    let due = 0;
    let wake: Callback | undefined;
    const id = timers.setInterval(() => {
      due++;
      wake?.();
    }, ms);
    const untilTick = (done: Callback) => {
      wake = done;
      return id;
    };
    try {
      for (;;) {
        if (due === 0 || options?.signal?.aborted) await wait(untilTick, value, options);
        due--;
        yield value;
      }
    } finally {
      timers.clearInterval(id);
    }
  }

  const scheduler = { wait: (ms: unknown, options?: Options) => setTimeout(ms, undefined, options), yield: () => setImmediate() };
  return { setTimeout, setImmediate, setInterval, scheduler };
}

function timerModule(timers: Functions) {
  const withHandle =
    <Args extends unknown[]>(start: (...args: Args) => number) =>
    (...args: Args) =>
      new Handle(() => start(...args), timers.clearTimeout);
  return {
    ...timers,
    setTimeout: withHandle(timers.setTimeout),
    setInterval: withHandle(timers.setInterval),
    setImmediate: withHandle(timers.setImmediate),
    promises: timerPromises(timers),
  };
}

/** Returns a `require` whose timers and `performance` are those of a scope. It also lets util.promisify wrap the timers. */
export function virtualRequire(real: NodeJS.Require, scope: Globals, timers: Timers): NodeJS.Require {
  const module = timerModule(timers.globals());
  for (const name of ["setTimeout", "setImmediate"] as const) {
    for (const owner of [module, scope]) Reflect.set(owner[name], promisify.custom, module.promises[name]);
  }
  const clock = scope.performance;
  const virtualPerformance = new Proxy(performance, {
    get(target, key): unknown {
      const value: unknown = Reflect.get(Object.hasOwn(clock, key) ? clock : target, key);
      return typeof value === "function" ? value.bind(target) : value;
    },
  });
  const load = (name: string): unknown => {
    switch (name.replace(/^node:/, "")) {
      case "timers":
        return module;
      case "timers/promises":
        return module.promises;
      case "perf_hooks":
        return { ...(real(name) as object), performance: virtualPerformance };
    }
    return real(name);
  };
  return Object.assign(load, real);
}
