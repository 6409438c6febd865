// The part of WebCrypto that signing needs: digests, and ECDSA on P-256 with keys as JWK. Node's own would not replay, since it
// finishes on other threads and takes its nonces from the system. The keys are as predictable as the run's seed.
import { createECDH, createHash, createPublicKey, verify } from "node:crypto";
import type { Random } from "./random.ts";

const order = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;

type Bytes = ArrayBuffer | ArrayBufferView;
type Named = string | { name: string };

interface Algorithm {
  name: string;
  namedCurve?: string;
  hash?: Named;
}

interface Jwk {
  kty: string;
  crv: string;
  x: string;
  y: string;
  d?: string;
}

interface Key {
  jwk: Jwk;
}

function view(data: Bytes): Buffer {
  return ArrayBuffer.isView(data) ? Buffer.from(data.buffer, data.byteOffset, data.byteLength) : Buffer.from(data);
}

const toNumber = (bytes: Buffer) => BigInt("0x" + bytes.toString("hex"));
const toBytes = (n: bigint) => Buffer.from(n.toString(16).padStart(64, "0"), "hex");
const hashName = (hash: Named = "") => (typeof hash === "string" ? hash : hash.name).replace("-", "");
const digest = (hash: Named | undefined, data: Bytes) => createHash(hashName(hash)).update(view(data)).digest();

/** Inverts modulo the group's order, which is prime. */
function inverse(n: bigint): bigint {
  let result = 1n;
  for (let exponent = order - 2n; exponent > 0n; exponent >>= 1n) {
    if (exponent & 1n) result = (result * n) % order;
    n = (n * n) % order;
  }
  return result;
}

/** Returns a random scalar, and its product with the base point. */
function randomPoint(random: Random): { scalar: bigint; x: Buffer; y: Buffer } {
  const scalar = (toNumber(random.bytes(48)) % (order - 1n)) + 1n;
  const curve = createECDH("prime256v1");
  curve.setPrivateKey(toBytes(scalar));
  const point = curve.getPublicKey();
  return { scalar, x: point.subarray(1, 33), y: point.subarray(33) };
}

function need(supported: boolean, what: string): void {
  if (!supported) throw new Error(`the adapter's crypto.subtle supports only ${what}`);
}

function generateKey(random: Random, algorithm: Algorithm): { publicKey: Key; privateKey: Key } {
  need(algorithm.namedCurve === "P-256", "keys on P-256");
  const { scalar, x, y } = randomPoint(random);
  const jwk = { kty: "EC", crv: "P-256", x: x.toString("base64url"), y: y.toString("base64url") };
  return { publicKey: { jwk }, privateKey: { jwk: { ...jwk, d: toBytes(scalar).toString("base64url") } } };
}

function sign(random: Random, algorithm: Algorithm, key: Key, data: Bytes): Buffer {
  need(algorithm.name === "ECDSA" && key.jwk.d !== undefined, "signing with a private key of ECDSA");
  const secret = toNumber(Buffer.from(key.jwk.d ?? "", "base64url"));
  const message = toNumber(digest(algorithm.hash, data).subarray(0, 32));
  const nonce = randomPoint(random);
  const r = toNumber(nonce.x) % order;
  const s = (inverse(nonce.scalar) * (message + r * secret)) % order;
  return Buffer.concat([toBytes(r), toBytes(s)]);
}

function isSigned(algorithm: Algorithm, { jwk }: Key, signature: Bytes, data: Bytes): boolean {
  need(algorithm.name === "ECDSA", "verifying ECDSA");
  const key = createPublicKey({ format: "jwk", key: { kty: jwk.kty, crv: jwk.crv, x: jwk.x, y: jwk.y } });
  return verify(hashName(algorithm.hash), view(data), { key, dsaEncoding: "ieee-p1363" }, view(signature));
}

/** Makes a function return a promise, which settles within the step. */
function promising<Args extends unknown[], Result>(f: (...args: Args) => Result): (...args: Args) => Promise<Result> {
  return (...args) => new Promise((resolve) => resolve(f(...args)));
}

/** Returns the global `crypto` of one boot. */
export function webCrypto(random: Random) {
  const copy = (bytes: Buffer) => new Uint8Array(bytes).buffer;
  return {
    getRandomValues<T extends ArrayBufferView>(array: T): T {
      random.bytes(array.byteLength).copy(view(array));
      return array;
    },
    randomUUID(): string {
      const bytes = random.bytes(16);
      bytes[6] = 0x40 | (bytes[6] & 0x0f);
      bytes[8] = 0x80 | (bytes[8] & 0x3f);
      return bytes.toString("hex").replace(/(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
    },
    subtle: {
      digest: promising((hash: Named, data: Bytes) => copy(digest(hash, data))),
      generateKey: promising((algorithm: Algorithm) => generateKey(random, algorithm)),
      importKey: promising((format: string, jwk: Jwk): Key => {
        need(format === "jwk" && jwk.crv === "P-256", "keys on P-256, as JWK");
        return { jwk: { ...jwk } };
      }),
      exportKey: promising((format: string, key: Key): Jwk => {
        need(format === "jwk", "keys as JWK");
        return { ...key.jwk };
      }),
      sign: promising((algorithm: Algorithm, key: Key, data: Bytes) => copy(sign(random, algorithm, key, data))),
      verify: promising(isSigned),
    },
  };
}
