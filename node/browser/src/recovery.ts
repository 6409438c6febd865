// The recovery file: a user's identity in each space, encrypted under a passphrase.
//
//   {"lgos-recovery": 1, "iterations": N, "salt": BASE64, "content": BASE64}
//
// The key is PBKDF2-SHA-256 of the passphrase. The content is an IV and the AES-256-GCM of a list of RecoveredSpace in JSON.

import { type Bytes, fromBase64, randomBytes, toBase64, utf8 } from "./bytes.ts";
import { Wrapper } from "./keys.ts";
import { isServerURL } from "./protocol.ts";

/** Bytes are in base64. */
export interface RecoveredSpace {
  name: string;
  space: string;
  identity: string;
  servers: string[];
}

export const minPassphrase = 10;

const format = 1;
const iterations = 600_000;
const maxIterations = 10_000_000;
const maxBytes = 1 << 20;

async function wrapperOf(passphrase: string, salt: Bytes, iterations: number): Promise<Wrapper> {
  const material = await crypto.subtle.importKey("raw", utf8(passphrase.normalize("NFKC")), "PBKDF2", false, ["deriveKey"]);
  const derivation = { name: "PBKDF2", hash: "SHA-256", salt, iterations };
  return new Wrapper(await crypto.subtle.deriveKey(derivation, material, { name: "AES-GCM", length: 256 }, false, ["encrypt", "decrypt"]));
}

export async function writeRecovery(spaces: RecoveredSpace[], passphrase: string): Promise<File> {
  if (passphrase.length < minPassphrase) throw new Error(`The passphrase needs at least ${minPassphrase} characters.`);
  const salt = randomBytes(16);
  const content = await (await wrapperOf(passphrase, salt, iterations)).wrap(utf8(JSON.stringify(spaces)));
  const file = { "lgos-recovery": format, iterations, salt: toBase64(salt), content: toBase64(content) };
  return new File([JSON.stringify(file, null, 2) + "\n"], "lgos-recovery.json", { type: "application/json" });
}

export async function readRecovery(file: File, passphrase: string): Promise<RecoveredSpace[]> {
  const notOne = () => new Error(`${file.name} is not a recovery file. Choose the lgos-recovery.json that you saved under Settings.`);
  if (file.size > maxBytes) throw notOne();
  const fields = parse(await textOf(file)) as Record<string, unknown> | undefined;
  const version = fields?.["lgos-recovery"];
  if (!fields || typeof version !== "number") throw notOne();
  if (version !== format) throw new Error(`${file.name} has format ${version}, and this page reads format ${format}.`);
  const damaged = (field: string) => new Error(`${file.name} is damaged (${field}). Use another copy of it.`);
  const [salt, content] = ["salt", "content"].map((field) => bytesOf(fields[field]) ?? raise(damaged(field)));
  const rounds = fields.iterations;
  if (typeof rounds !== "number" || !Number.isInteger(rounds) || rounds < 1 || rounds > maxIterations) throw damaged("iterations");
  const wrapper = await wrapperOf(passphrase, salt, rounds);
  const plain = await wrapper.unwrap(content).catch(() => raise(new Error(`The passphrase is wrong, or ${file.name} is damaged.`)));
  const spaces = parse(new TextDecoder().decode(plain));
  if (!Array.isArray(spaces) || spaces.length === 0 || !spaces.every(isRecoveredSpace)) throw damaged("content");
  return spaces;
}

/** Also reads what an editor has saved as UTF-16. */
async function textOf(file: File): Promise<string> {
  const bytes = new Uint8Array(await file.arrayBuffer());
  const encoding = bytes[0] === 0xff ? "utf-16le" : bytes[0] === 0xfe ? "utf-16be" : "utf-8";
  return new TextDecoder(encoding).decode(bytes);
}

function raise(error: Error): never {
  throw error;
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

function bytesOf(text: unknown): Bytes | undefined {
  try {
    return typeof text === "string" ? fromBase64(text) : undefined;
  } catch {
    return undefined;
  }
}

function isRecoveredSpace(value: unknown): value is RecoveredSpace {
  const { name, space, identity, servers } = (value ?? {}) as Partial<RecoveredSpace>;
  const hasServers = Array.isArray(servers) && servers.length > 0 && servers.every(isServerURL);
  return typeof name === "string" && bytesOf(space)?.length === 32 && bytesOf(identity)?.length === 32 && hasServers;
}
