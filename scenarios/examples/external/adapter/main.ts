// Runs JavaScript nodes for lgos-sim: node adapter.cjs NODE.cjs [ARGUMENT…]. NODE.cjs is a CommonJS bundle that exports `start`.
import { readFileSync, readSync, writeSync } from "node:fs";
import { resolve } from "node:path";
import { Script } from "node:vm";
import { Instance } from "./instance.ts";
import { type Hello, type Input, protocol } from "./protocol.ts";

/** Yields the lines of standard input. It blocks, since nothing may happen between two steps. */
function* lines(): Generator<string, void> {
  let buffer = Buffer.allocUnsafe(1 << 16);
  for (let length = 0; ; ) {
    if (length === buffer.length) buffer = Buffer.concat([buffer], 2 * length);
    const read = readSync(0, buffer, length, buffer.length - length, null);
    if (read === 0) return;
    length += read;
    if (buffer[length - 1] !== 0x0a) continue; // in lockstep, nothing follows a line
    yield buffer.toString("utf8", 0, length);
    length = 0;
  }
}

function answer(value: object): void {
  const line = Buffer.from(JSON.stringify(value) + "\n");
  for (let written = 0; written < line.length; ) written += writeSync(1, line, written);
}

function serve(file: string): void {
  const script = new Script(`(function (module, exports, require) {${readFileSync(file, "utf8")}\n})`, { filename: file });
  const inputs = lines();
  const first = inputs.next();
  if (first.done) return;
  const { groups } = JSON.parse(first.value) as Hello;
  answer({ protocol, encoding: "base64" });

  const instances = new Map<number, Instance>();
  const next = (): void => {
    const line = inputs.next();
    if (line.done) return;
    const input = JSON.parse(line.value) as Input;
    if (input.type === "boot") instances.set(input.host, new Instance(file, script, groups));
    const instance = instances.get(input.host);
    if (!instance) throw new Error(`host ${input.host} has not booted`);
    instance.take(input);
    // By then every promise that can settle has, and one that was rejected without a handler has ended the process.
    setImmediate(() => {
      answer({ step: input.step, effects: instance.step.end() });
      next();
    });
  };
  next();
}

if (process.argv.length < 3) {
  console.error("usage: node adapter.cjs NODE.cjs");
  process.exit(2);
}
serve(resolve(process.argv[2]));
