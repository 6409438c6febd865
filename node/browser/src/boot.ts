// One boot of a tab's node: the process, its driver, its jobs and its recorder.

import { noteJob } from "../jobs/activity.ts";
import { createRunner } from "../jobs/runner.ts";
import { toBase64 } from "./bytes.ts";
import { readPrefixes } from "./disk.ts";
import { Driver, type DriverOptions } from "./driver.ts";
import type { NodeWorker } from "./node-worker.ts";
import type { Seeds } from "./profile.ts";
import type { Admission } from "./protocol.ts";
import { Recorder } from "./recordings.ts";
import { download, type Update, updatePrefix } from "./releases.ts";
import type { Servers } from "./servers.ts";

export interface BootOptions extends Pick<DriverOptions, "database" | "wrapper" | "onReply" | "onUpdate" | "onFailure" | "onConnections"> {
  worker: NodeWorker;
  admission: Admission;
  servers: Servers;
  seeds: Seeds;
  update?: Update;
  leaf: boolean;
  record: boolean;
  onRecording: (on: boolean) => void;
  /** Gets the hash of the published release that is about to start, if the bundled one is not. */
  onRelease: (hash: string) => void;
}

export interface Boot {
  driver: Driver;
  close(): void;
}

/** Begins the keys of the records that state a disk's format: journal.FormatPrefix. */
const formatPrefix = "format/";

export async function boot(options: BootOptions): Promise<Boot> {
  const { worker, admission, servers, seeds, update, leaf, record, onRecording } = options;
  const stopped = (why?: unknown) => {
    if (why !== undefined) console.warn("The recording has stopped:", why);
    onRecording(false);
  };
  const chosen = update && (await worker.choose(update, await readPrefixes(options.database, [formatPrefix, updatePrefix])));
  if (chosen !== undefined) options.onRelease(chosen);
  const runner = createRunner({ onResult: noteJob });
  let recorder: Recorder | undefined;
  const setup = { ...admission, ...runner.abilities, files: servers.files, address_seed: toBase64(seeds.address), update, leaf };
  const node = await worker.open(setup, record ? (bytes, problem) => recorder?.add(bytes, problem) : undefined);
  const release = () => {
    runner.close();
    node.close();
    recorder?.end(node.endMark);
  };
  if (record) {
    try {
      recorder = await Recorder.begin(stopped);
      recorder.add(node.header);
      onRecording(true);
    } catch (why) {
      release();
      stopped(why);
      return boot({ ...options, record: false });
    }
  }

  let lastOperand: Uint8Array | undefined;
  const run: DriverOptions["run"] = async ({ kernel, input, model, large, operand, operandhash }) => {
    if (operand?.length) lastOperand = operand;
    const hasOperand = operandhash?.some((byte) => byte !== 0);
    const path = kernel === "fetch" ? new TextDecoder().decode(input) : "";
    if (path.startsWith(updatePrefix)) return { out: await download(path), work: 0n, err: "" };
    return runner.run({ kernel, input, model: model.length > 0 ? model : null, large, operand: hasOperand ? lastOperand : undefined });
  };
  const signaling: DriverOptions["signaling"] = (service) => {
    const url = servers.urlOf(service);
    return url === undefined ? undefined : { url: `${url.replace(/^http/, "ws")}/signal`, greet: (nonce) => node.proof(nonce) };
  };
  try {
    await servers.ready();
    const driver = await Driver.open({ ...options, process: node, iceServers: () => servers.iceServers(), signaling, run });
    const close = () => {
      driver.close();
      release();
    };
    return { driver, close };
  } catch (error) {
    release();
    throw error;
  }
}
