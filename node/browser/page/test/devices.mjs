// Checks the page against browsers and hosts that differ from Chromium and `lgos-sim live`.
import assert from "node:assert/strict";
import { Buffer } from "node:buffer";
import { gzipSync } from "node:zlib";

import { downloadModule } from "../../jobs/download.ts";
import { frameSamples, sampleRate } from "../call/format.ts";
import { Framer } from "../call/framer.ts";
import { Microphone } from "../call/microphone.ts";

// A tone keeps its pitch and its length at any rate of the microphone.
for (const rate of [16000, 44100, sampleRate, 96000]) {
  const tone = (i, rate) => Math.sin((2 * Math.PI * 200 * i) / rate);
  const heard = [];
  new Framer(rate, (block) => heard.push(...block)).push(Array.from({ length: rate + 1 }, (_, i) => tone(i, rate)));
  assert.equal(heard.length, 50 * frameSamples);
  assert.ok(heard.every((sample, i) => Math.abs(sample - tone(i, sampleRate)) < 0.01));
}

// Firefox refuses a microphone in a context with another rate.
const opened = [];
const port = { port: {} };
globalThis.AudioContext = class {
  audioWorklet = { addModule: async () => {} };
  constructor(options) {
    this.sampleRate = options?.sampleRate ?? 44100;
    opened.push(this);
  }
  createMediaStreamSource() {
    if (this.sampleRate !== 44100) throw Object.assign(new Error("different sample-rate"), { name: "NotSupportedError" });
    return { context: this, connect() {}, disconnect() {} };
  }
  async close() {
    this.closed = true;
  }
};
globalThis.AudioWorkletNode = function () {
  return port;
};
globalThis.AudioEncoder = class {
  configure() {}
  close() {}
};
Object.defineProperty(globalThis, "navigator", { value: { mediaDevices: { getUserMedia: async () => ({ getTracks: () => [] }) } } });
(await Microphone.open(new globalThis.AudioContext({ sampleRate }), false, {})).close();
assert.deepEqual(opened.map((context) => context.closed), [undefined, true]);

// A static host may send a .gz file with Content-Encoding, so that fetch unpacks it.
const module = Buffer.from("\0asm module");
globalThis.location = { href: "http://127.0.0.1/" };
globalThis.postMessage = () => {};
for (const body of [gzipSync(module), module]) {
  globalThis.fetch = async () => new Response(body);
  assert.deepEqual(Buffer.from(await downloadModule("pdf")), module);
}
