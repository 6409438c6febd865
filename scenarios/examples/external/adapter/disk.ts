import type { Storage, Transaction } from "./api.ts";
import { type Step, toBase64 } from "./protocol.ts";

/** The storage of one boot. */
export class Disk implements Storage {
  readonly atBoot = new Map<string, Uint8Array>();
  readonly #pending = new Map<number, (error?: string) => void>();
  #lastID = 0;

  constructor(
    private readonly step: Step,
    records: Record<string, string>,
    decode: (data: string) => Uint8Array,
  ) {
    for (const key of Object.keys(records).sort()) this.atBoot.set(key, decode(records[key]));
  }

  commit(transaction: Transaction): Promise<void> {
    this.#lastID++;
    const id = this.#lastID;
    const put = Object.fromEntries(Object.entries(transaction.put ?? {}).map(([key, value]) => [key, toBase64(value)]));
    this.step.emit({ type: "commit", id, strict: transaction.strict, put, delete: transaction.delete });
    return new Promise((resolve, reject) => {
      this.#pending.set(id, (error) => (error ? reject(new Error(error)) : resolve()));
    });
  }

  committed(id: number, error?: string): void {
    this.#pending.get(id)?.(error);
    this.#pending.delete(id);
  }
}
