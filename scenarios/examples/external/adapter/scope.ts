import { Console } from "node:console";
import { writeSync } from "node:fs";
import { Writable } from "node:stream";
import vm from "node:vm";
import type { Step } from "./protocol.ts";
import type { Random } from "./random.ts";
import type { Timers } from "./timers.ts";
import { webCrypto } from "./webcrypto.ts";

/** A global scope. Libraries test bytes with instanceof, so they must get that scope's own Uint8Array. */
export interface Scope {
  context: vm.Context;
  Uint8Array: Uint8ArrayConstructor;
}

/** Creates a global scope like a worker's, in which time and randomness come from the simulator. */
export function createScope(host: number, step: Step, timers: Timers, random: Random): Scope {
  // From Node.js 20.18 on, a context can have an ordinary global object, which is much faster.
  const context = vm.createContext((vm as Partial<typeof vm>).constants?.DONT_CONTEXTIFY);
  const scope = vm.runInContext("globalThis", context) as typeof globalThis;
  scope.Math.random = () => random.fraction();
  const { wall, mono } = step;
  Object.assign(scope, timers.globals(), {
    self: scope,
    Date: virtualDate(scope.Date, () => Math.floor(step.wall)),
    performance: { now: () => step.mono, timeOrigin: wall - mono },
    crypto: webCrypto(random, scope.Uint8Array),
    console: hostConsole(host, step),
    queueMicrotask,
    structuredClone,
    atob,
    btoa,
    Buffer,
    TextDecoder,
    TextEncoder,
    URL,
    URLSearchParams,
  });
  return { context, Uint8Array: scope.Uint8Array };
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
