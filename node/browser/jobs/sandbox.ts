// Runs the instrumented modules of agents and parsers on the browser's engine, one instance at a time. The other side is
// internal/jobs/sandbox/browser_tab.go, which also implements every import of those modules.

/** The exports of the Go program. */
export interface GoExports {
  mem: WebAssembly.Memory;
  sandboxHostCall(index: number, a: bigint, b: bigint, c: bigint, d: bigint): bigint;
}

interface Compiled {
  module: WebAssembly.Module;
  imports: WebAssembly.ModuleImportDescriptor[];
}

interface Guest {
  exports: WebAssembly.Exports;
  memory: WebAssembly.Memory;
  fuel: WebAssembly.Global;
  depth: WebAssembly.Global;
  cause: WebAssembly.Global;
}

/** Unwinds a guest once a host call has decided its outcome. */
const stop = new Error("stopped");

/** wazero's texts, which are part of an outcome, for those of V8's traps that have exactly one counterpart. */
const trapTexts = new Map([
  [stop.message, stop.message],
  ["unreachable", "unreachable"],
  ["memory access out of bounds", "out of bounds memory access"],
  ["divide by zero", "integer divide by zero"],
  ["remainder by zero", "integer divide by zero"],
  ["divide result unrepresentable", "integer overflow"],
]);

/**
 * Returns the functions that Go calls through syscall/js, and those that it imports. `abandon` is called if Go itself is
 * unwound, as when a host call overflows the stack, and cannot go on.
 */
export function createSandbox(go: () => GoExports, abandon: (why: string) => void) {
  let guest: Guest | undefined;
  let trap: string | null = null;
  const current = () => guest as Guest; // Go uses an instance only between instantiate and release
  const decoder = new TextDecoder();
  // Pointers arrive as signed numbers. A view is never kept, because either memory may grow.
  const goBytes = (at: number, size: number) => new Uint8Array(go().mem.buffer, at >>> 0, size);
  const guestBytes = (at: number, size: number) => new Uint8Array(current().memory.buffer, at >>> 0, size);
  const word = (v: number | bigint = 0) => (typeof v === "bigint" ? v : BigInt(v >>> 0));

  const hostFunction = (index: number) => (...args: (number | bigint)[]) => {
    let result = -1n;
    try {
      result = go().sandboxHostCall(index, word(args[0]), word(args[1]), word(args[2]), word(args[3]));
    } catch (error) {
      abandon(`a host call failed: ${String(error)}`);
    }
    if (result < 0n) throw stop;
    return Number(result);
  };

  const functions = {
    compile(bytes: Uint8Array<ArrayBuffer>): Compiled | null {
      try {
        const module = new WebAssembly.Module(bytes);
        return { module, imports: WebAssembly.Module.imports(module) };
      } catch {
        return null;
      }
    },
    instantiate(compiled: Compiled): boolean {
      const imports = Object.create(null) as WebAssembly.Imports;
      compiled.imports.forEach(({ module, name }, index) => ((imports[module] ??= {})[name] = hostFunction(index)));
      try {
        const { exports } = new WebAssembly.Instance(compiled.module, imports);
        const [fuel, depth, cause] = ["fuel", "depth", "cause"].map((name) => exports["lgos:" + name] as WebAssembly.Global);
        guest = { exports, memory: exports["lgos:memory"] as WebAssembly.Memory, fuel, depth, cause };
        return true;
      } catch {
        return false;
      }
    },
    exports: (name: string) => typeof current().exports[name] === "function",
    /** wazero's text for the trap that ended the last call, or null if that is not known. */
    trap: () => trap,
    release: () => void (guest = undefined),
  };

  const global = (index: number) => (index === 0 ? current().fuel : index === 1 ? current().depth : current().cause);
  const imports = {
    memorySize: () => current().memory.buffer.byteLength,
    global: (index: number) => BigInt(global(index).value as number | bigint),
    setGlobal: (index: number, v: bigint) => void (global(index).value = index === 0 ? v : Number(v)),
    read: (at: number, to: number, size: number) => goBytes(to, size).set(guestBytes(at, size)),
    write: (at: number, from: number, size: number) => guestBytes(at, size).set(goBytes(from, size)),
    call(name: number, nameSize: number, args: number, count: number, result: number): boolean {
      const f = current().exports[decoder.decode(goBytes(name, nameSize))] as (...args: number[]) => number | undefined;
      try {
        const value = f(...new Int32Array(go().mem.buffer, args >>> 0, count)) ?? 0;
        new DataView(go().mem.buffer).setFloat64(result >>> 0, value, true);
        return true;
      } catch (error) {
        trap = error instanceof Error ? (trapTexts.get(error.message) ?? null) : null;
        return false;
      }
    },
  };
  return { functions, imports };
}
