// The node, compiled from ../wasm. Inputs and effects cross the boundary as CBOR; ../internal/bridge is the other side.

import "go-wasm-exec";
import { decode, encode } from "cborg";
import type { Bytes } from "./bytes.ts";
import type { Effect, Input, Page, Process } from "./step.ts";

/** The functions of ../wasm/main.go. Go cannot throw, so they return their errors. */
interface Exports {
  publicKey(seed: Uint8Array): Bytes | Error;
  open(setup: string, commit: string, record: boolean): Page | Error;
  step(monoMilliseconds: number, wallMilliseconds: number, input: Uint8Array): Bytes | Error;
  proof(nonce: Uint8Array): Bytes | Error;
  accept(): number | Error;
  takeRecorded(): Bytes | Error;
  close(): Bytes | Error;
}

function orThrow<T>(result: T | Error): T {
  if (result instanceof Error) throw result;
  return result;
}

/** One boot of the node. */
export interface NodeProcess extends Process {
  /** Answers the nonce of the signaling service. */
  proof(nonce: Bytes): Bytes;
  /** Returns what has been recorded since the last call. Once nothing is left, it throws if the recording has stopped. */
  takeRecorded(): Bytes;
  /** Frees the node, and returns the rest of its recording. */
  close(): Bytes;
}

export class Wasm {
  private constructor(private readonly go: Exports) {}

  static async load(url: URL): Promise<Wasm> {
    const go = new Go();
    try {
      const { instance } = await WebAssembly.instantiateStreaming(fetch(url), go.importObject);
      void go.run(instance); // it sets lgosNode before it first waits, and never ends
    } catch (cause) {
      throw new Error(`${url.pathname} cannot be loaded (${String(cause)}). Reload the page.`, { cause });
    }
    return new Wasm(Reflect.get(globalThis, "lgosNode") as Exports);
  }

  /** Ed25519, which not every browser has in Web Crypto. */
  publicKey(seed: Uint8Array): Bytes {
    return orThrow(this.go.publicKey(seed));
  }

  /** Creates a node from a setup.Setup. The previous one must be closed. */
  open(setup: object, record: boolean): NodeProcess {
    const { go } = this;
    let bootedAt: number | undefined;
    return {
      firstPage: orThrow(go.open(JSON.stringify(setup), LGOS_COMMIT, record)),
      step(input: Input): Effect[] {
        const now = performance.now();
        bootedAt ??= now;
        const effects = decode(orThrow(go.step(now - bootedAt, Date.now(), encode(input)))) as Effect[];
        for (const effect of effects) {
          // The decoder gives a number where one is exact.
          if ("id" in effect) effect.id = BigInt(effect.id);
          if (effect.kind === "Reply") effect.request = BigInt(effect.request);
        }
        return effects;
      },
      proof: (nonce) => orThrow(go.proof(nonce)),
      accept: () => orThrow(go.accept()),
      takeRecorded: () => orThrow(go.takeRecorded()),
      close: () => orThrow(go.close()),
    };
  }
}
