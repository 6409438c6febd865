// The node, compiled from ../../wasm. Inputs and effects cross the boundary as CBOR; ../../internal/bridge is the other side.

import "go-wasm-exec";
import { decode, encode } from "cborg";
import { type Bytes, utf8 } from "../bytes.ts";
import type { Application, FounderRequest, Member } from "../protocol.ts";
import type { Update } from "../releases.ts";
import type { DiskRecord, Effect, Input } from "../step.ts";
import type { Opened, Stepped } from "./protocol.ts";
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
  version: number;
  publicKey(seed: Bytes): Bytes | Error;
  member(identitySeed: Bytes, space: Bytes, addressKey: Bytes): Bytes | Error;
  application(invitationSeed: Bytes, space: Bytes, identity: Bytes): Bytes | Error;
  checkApplication(application: Bytes, space: Bytes): boolean;
  genesis(ownerSeed: Bytes, offer: Bytes): Bytes | Error;
  asFounder(identitySeed: Bytes, request: Bytes): Bytes | Error;
  hasNews(identitySeed: Bytes, changes: Bytes): boolean | Error;
  choose(update: Bytes, records: Uint8Array): Bytes | Error;
  open(setup: string, commit: string, record: boolean, verified: Bytes, verify: Verify): Opened | Error;
  step(monoMs: number, wallMs: number, input: Uint8Array, accepted: number, done: (result: GoStepped) => void): null | Error;
  proof(nonce: Bytes): Bytes | Error;
  /** A published release may be older than this function. */
  heads?(): Bytes | Error;
  close(): null | Error;
}

function orThrow<T>(result: T | Error): T {
  if (result instanceof Error) throw result;
  return result;
}

/** bridge.Version. */
const version = 1;

const idBytes = 32;

const wasmType = "application/wasm";
const asWasm = (body: ReadableStream | null) => new Response(body, { headers: { "Content-Type": wasmType } });

const toJSON = (value: object) => utf8(JSON.stringify(value));
const fromJSON = (bytes: Bytes): unknown => JSON.parse(new TextDecoder().decode(bytes));

/** One instance. Its methods are those of Calls. */
export class Wasm {
  private bootedAt?: number;
  private verified?: VerifiedSignatures;

  private constructor(private readonly go: Exports) {}

  static async fetch(url: URL): Promise<Wasm> {
    try {
      const response = await fetch(url);
      if (!response.ok) throw new Error(`status ${response.status}`);
      return await Wasm.start(response.headers.get("Content-Type") === wasmType ? response : asWasm(response.body)); // not every static host knows it
    } catch (cause) {
      throw new Error(`${url.pathname} cannot be loaded (${String(cause)}). Reload the page.`, { cause });
    }
  }

  /** Starts a published release, which is gzipped. */
  static unpack(artefact: Bytes): Promise<Wasm> {
    return Wasm.start(asWasm(new Blob([artefact]).stream().pipeThrough(new DecompressionStream("gzip"))));
  }

  private static async start(source: Response): Promise<Wasm> {
    const go = new Go();
    const { instance } = await WebAssembly.instantiateStreaming(source, go.importObject);
    Reflect.deleteProperty(globalThis, "lgosNode");
    // It sets lgosNode before it first waits, and ends only by a fatal error, such as a lack of memory.
    go.run(instance).then(() => reportError(new Error("Go's runtime has ended")), reportError);
    const exports = Reflect.get(globalThis, "lgosNode") as Exports | undefined;
    if (exports?.version !== version) throw new Error("the node does not fit this page's scripts");
    return new Wasm(exports);
  }

  publicKey(seed: Bytes): Bytes {
    return orThrow(this.go.publicKey(seed));
  }

  member(identitySeed: Bytes, space: Bytes, addressKey: Bytes): Member {
    return fromJSON(orThrow(this.go.member(identitySeed, space, addressKey))) as Member;
  }

  application(invitationSeed: Bytes, space: Bytes, identity: Bytes): Application {
    return fromJSON(orThrow(this.go.application(invitationSeed, space, identity))) as Application;
  }

  checkApplication(application: Application, space: Bytes): boolean {
    return this.go.checkApplication(toJSON(application), space);
  }

  genesis(ownerSeed: Bytes, offer: object): Bytes {
    return orThrow(this.go.genesis(ownerSeed, toJSON(offer)));
  }

  asFounder(identitySeed: Bytes, request: FounderRequest): object {
    return fromJSON(orThrow(this.go.asFounder(identitySeed, toJSON(request)))) as object;
  }

  hasNews(identitySeed: Bytes, changes: object[]): boolean {
    return orThrow(this.go.hasNews(identitySeed, toJSON(changes)));
  }

  /** Returns the verified artefact to run, or nothing for the bundled one. */
  choose(update: Update, records: DiskRecord[]): Bytes | undefined {
    const artefact = orThrow(this.go.choose(toJSON(update), encode(records)));
    return artefact.length > 0 ? artefact : undefined;
  }

  async open(setup: string, record: boolean, commit: string): Promise<Opened> {
    this.bootedAt = undefined;
    this.verified = new VerifiedSignatures();
    const verify: Verify = (batch, done) => void verifyBatch(batch).then(done).catch(reportError);
    return orThrow(this.go.open(setup, commit, record, await this.verified.load(), verify));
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

  heads(): Bytes[] | undefined {
    const ids = orThrow(this.go.heads?.());
    return ids && Array.from({ length: ids.length / idBytes }, (_, i) => ids.slice(i * idBytes, (i + 1) * idBytes));
  }

  close(): void {
    this.verified?.flush();
    orThrow(this.go.close());
  }
}
