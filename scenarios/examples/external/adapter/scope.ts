import { Console } from "node:console";
import { writeSync } from "node:fs";
import { Writable } from "node:stream";
import vm from "node:vm";
import { eventGlobals } from "./events.ts";
import type { Step } from "./protocol.ts";
import type { Random } from "./random.ts";
import { type Adopt, type Globals, joinRealm } from "./realm.ts";
import type { Timers } from "./timers.ts";
import { webAssembly } from "./webassembly.ts";
import { webCrypto } from "./webcrypto.ts";

/** A global scope. */
export interface Scope {
  context: vm.Context;
  globals: Globals;
  adopt: Adopt;
}

/** Creates a global scope like a worker's, in which time and randomness come from the simulator. */
export function createScope(host: number, step: Step, timers: Timers, random: Random): Scope {
  // A context with an ordinary global object is much faster.
  const context = vm.createContext(vm.constants.DONT_CONTEXTIFY);
  const scope = vm.runInContext("globalThis", context) as Globals;
  const adopt = joinRealm(scope);
  const clone: typeof structuredClone = (value, options) => adopt(structuredClone(value, options));
  const now = () => Math.floor(step.wall);
  formatVirtualDates(scope.Intl.DateTimeFormat.prototype, now);
  scope.Math.random = () => random.fraction();
  const { wall, mono } = step;
  Object.assign(scope, timers.globals(), eventGlobals(step, timers, clone), {
    self: scope,
    Date: virtualDate(scope.Date, now),
    performance: { now: () => step.mono, timeOrigin: wall - mono },
    crypto: webCrypto(random),
    console: hostConsole(host, step),
    queueMicrotask,
    structuredClone: clone,
    WebAssembly: webAssembly(),
    atob,
    btoa,
    Blob,
    Buffer,
    TextDecoder,
    TextEncoder,
    URL,
    URLSearchParams,
  });
  return { context, globals: scope, adopt };
}

function virtualDate(real: DateConstructor, now: () => number): DateConstructor {
  const date = new Proxy(real, {
    construct: (target, args, subclass) => Reflect.construct(target, args.length > 0 ? args : [now()], subclass) as Date,
    apply: () => new real(now()).toString(),
  });
  real.now = now;
  real.prototype.constructor = date;
  return date;
}

/** Makes Intl format the virtual time when it is given no date. It would read the system's clock without calling Date. */
function formatVirtualDates(prototype: Intl.DateTimeFormat, now: () => number): void {
  const real = Object.create(null, Object.getOwnPropertyDescriptors(prototype)) as Intl.DateTimeFormat;
  Object.defineProperty(prototype, "format", {
    get(this: Intl.DateTimeFormat) {
      const format = Reflect.get(real, "format", this);
      return (date = now()) => format(date);
    },
  });
  prototype.formatToParts = function (date = now()) {
    return real.formatToParts.call(this, date);
  };
}

/** Returns a console that writes to standard error at once, with the host and its time since boot. */
function hostConsole(host: number, step: Step): Console {
  const stream = new Writable({
    write(text: Buffer, _, done) {
      writeSync(2, `host ${host} +${step.mono.toFixed(0)}ms: ${text.toString()}`);
      done();
    },
  });
  return new Console({ stdout: stream, stderr: stream });
}
