/** The part of WebAssembly that this file uses. TypeScript declares it only with the DOM. */
interface Api {
  Module: new (bytes: unknown) => object;
  Instance: new (module: object, imports?: object) => object;
}

const real = Reflect.get(globalThis, "WebAssembly") as Api;

/** Returns a global `WebAssembly` whose promises settle within the step. V8 would settle them in a later task, after a real delay. */
export function webAssembly(): object {
  const compile = (bytes: unknown) => new Promise<object>((resolve) => resolve(new real.Module(bytes)));
  const instantiate = async (source: unknown, imports?: object) => {
    if (source instanceof real.Module) return new real.Instance(source, imports);
    const module = await compile(source);
    return { module, instance: new real.Instance(module, imports) };
  };
  // A scope has no fetch, and libraries fall back on bytes where streaming is missing.
  return Object.assign(Object.create(real) as object, { compile, instantiate, compileStreaming: undefined, instantiateStreaming: undefined });
}
