// Ed25519 in Web Crypto. ../../internal/signatures decides which signatures it gets, and which verdicts count.

import { type Bytes, toHex } from "../bytes.ts";

const algorithm = "Ed25519";
const lengthBytes = 4;
const keyBytes = 32;
const signatureBytes = 64;

/**
 * Returns a byte for each signature, which is 1 if the browser accepts it. It is 0 after any error, as in a browser
 * without Ed25519. An entry of the batch is its length (4 bytes, big-endian), a key, a signature and a message.
 */
export async function verifyBatch(batch: Bytes): Promise<Bytes> {
  const view = new DataView(batch.buffer, batch.byteOffset, batch.length);
  const keys = new Map<string, CryptoKey | undefined>();
  const verdicts: Promise<boolean>[] = [];
  let raw: Bytes | undefined; // a batch mostly has runs of one key
  let key: CryptoKey | undefined;
  for (let offset = 0; offset < batch.length; ) {
    const start = offset + lengthBytes;
    offset = start + view.getUint32(offset);
    if (!raw?.every((byte, i) => byte === batch[start + i])) {
      raw = batch.subarray(start, start + keyBytes);
      const name = toHex(raw);
      if (!keys.has(name)) keys.set(name, await importKey(raw));
      key = keys.get(name);
    }
    const message = start + keyBytes + signatureBytes;
    verdicts.push(verify(key, batch.subarray(start + keyBytes, message), batch.subarray(message, offset)));
  }
  return Uint8Array.from(await Promise.all(verdicts), Number);
}

async function importKey(raw: Bytes): Promise<CryptoKey | undefined> {
  try {
    return await crypto.subtle.importKey("raw", raw, algorithm, false, ["verify"]);
  } catch {
    return undefined;
  }
}

async function verify(key: CryptoKey | undefined, signature: Bytes, message: Bytes): Promise<boolean> {
  try {
    return key !== undefined && (await crypto.subtle.verify(algorithm, key, signature, message));
  } catch {
    return false;
  }
}
