// Keeps secrets at rest under a key that no script can export.

import { type Bytes, concat, randomBytes } from "./bytes.ts";

const ivBytes = 12;

export const newWrappingKey = (): Promise<CryptoKey> => crypto.subtle.generateKey({ name: "AES-GCM", length: 256 }, false, ["encrypt", "decrypt"]);

/** Encrypts under an AES-GCM key. The result begins with its IV. */
export class Wrapper {
  constructor(private readonly key: CryptoKey) {}

  async wrap(secret: Bytes): Promise<Bytes> {
    const iv = randomBytes(ivBytes);
    return concat([iv, new Uint8Array(await crypto.subtle.encrypt({ name: "AES-GCM", iv }, this.key, secret))]);
  }

  /** Rejects if the bytes are damaged, or are another key's. */
  async unwrap(wrapped: Bytes): Promise<Bytes> {
    return new Uint8Array(await crypto.subtle.decrypt({ name: "AES-GCM", iv: wrapped.subarray(0, ivBytes) }, this.key, wrapped.subarray(ivBytes)));
  }
}
