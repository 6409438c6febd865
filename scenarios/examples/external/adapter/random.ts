import { type Cipheriv, createCipheriv } from "node:crypto";

const blockSize = 512;

/** The randomness of one boot: the key stream of AES-CTR under its entropy. */
export class Random {
  readonly #cipher: Cipheriv;
  #block: Buffer = Buffer.alloc(0);
  #used = 0;

  constructor(entropy: string) {
    this.#cipher = createCipheriv("aes-256-ctr", Buffer.from(entropy, "hex"), Buffer.alloc(16));
  }

  bytes(length: number): Buffer {
    return this.#cipher.update(Buffer.alloc(length));
  }

  /** Returns a number in [0, 1) with 53 random bits. */
  fraction(): number {
    if (this.#used === this.#block.length) {
      this.#block = this.bytes(blockSize);
      this.#used = 0;
    }
    const high = this.#block.readUInt32BE(this.#used) >>> 11;
    const low = this.#block.readUInt32BE(this.#used + 4);
    this.#used += 8;
    return (high * 2 ** 32 + low) / 2 ** 53;
  }
}
