// The node, compiled from ../../wasm. Inputs and effects cross the boundary as CBOR; ../../internal/bridge is the other side.

import "go-wasm-exec";
import { decode, encode } from "cborg";
import type { Bytes } from "../bytes.ts";
import type { Effect, Input } from "../step.ts";
import type { Calls, Opened, Stepped } from "./protocol.ts";
import { VerifiedSignatures } from "./verified.ts";
import { verifyBatch } from "./webcrypto.ts";

/** Gets the verdicts on a batch of signatures; see verifyBatch. */
type Verify = (batch: Bytes, done: (valid: Bytes) => void) => void;

interface GoStepped extends Omit<Stepped, "effects"> {
  effects: Bytes;
  verified: Bytes;
}

/** The functions of ../../wasm/main.go. Go cannot throw, so they return their errors. */
interface Exports {
  publicKey(seed: Bytes): Bytes | Error;
  open(setup: string, commit: string, record: boolean, verified: Bytes, verify: Verify): Opened | Error;
  step(monoMs: number, wallMs: number, input: Uint8Array, accepted: number, done: (result: GoStepped) => void): null | Error;
  proof(nonce: Bytes): Bytes | Error;
  close(): null | Error;
}

function orThrow<T>(result: T | Error): T {
  if (result instanceof Error) throw result;
  return result;
}

export class Wasm implements Calls {
  private bootedAt?: number;
  private verified?: VerifiedSignatures;

  private constructor(private readonly go: Exports) {}

  static async load(url: URL): Promise<Wasm> {
    const go = new Go();
    try {
      const { instance } = await WebAssembly.instantiateStreaming(fetch(url), go.importObject);
      // It sets lgosNode before it first waits, and ends only by a fatal error, such as a lack of memory.
      go.run(instance).then(() => reportError(new Error("Go's runtime has ended")), reportError);
    } catch (cause) {
      throw new Error(`${url.pathname} cannot be loaded (${String(cause)}). Reload the page.`, { cause });
    }
    return new Wasm(Reflect.get(globalThis, "lgosNode") as Exports);
  }

  publicKey(seed: Bytes): Bytes {
    return orThrow(this.go.publicKey(seed));
  }

  async open(setup: string, record: boolean): Promise<Opened> {
    this.bootedAt = undefined;
    this.verified = new VerifiedSignatures();
    const verify: Verify = (batch, done) => void verifyBatch(batch).then(done).catch(reportError);
    return orThrow(this.go.open(setup, LGOS_COMMIT, record, await this.verified.load(), verify));
  }

  async step(input: Input, accepted: number): Promise<Stepped> {
    const now = performance.now();
    const mono = now - (this.bootedAt ??= now);
    const { verified, effects: encoded, ...rest } = await new Promise<GoStepped>((done) => {
      orThrow(this.go.step(mono, Date.now(), encode(input), accepted, done));
    });
    this.verified?.add(verified);
    const effects = rest.crash === undefined ? (decode(encoded) as Effect[]) : [];
    for (const effect of effects) {
      // The decoder gives a number where one is exact.
      if ("id" in effect) effect.id = BigInt(effect.id);
      if (effect.kind === "Reply") effect.request = BigInt(effect.request);
    }
    return { ...rest, effects };
  }

  proof(nonce: Bytes): Bytes {
    return orThrow(this.go.proof(nonce));
  }

  close(): void {
    this.verified?.flush();
    orThrow(this.go.close());
  }
}
