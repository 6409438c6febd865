// One boot of a tab's node: the process, its driver, its jobs and its recorder.

import { createRunner } from "../jobs/runner.ts";
import { toBase64 } from "./bytes.ts";
import { Driver, type DriverOptions } from "./driver.ts";
import type { NodeWorker } from "./node-worker.ts";
import type { Admission, Seeds } from "./profile.ts";
import { Recorder } from "./recordings.ts";

export interface BootOptions extends Pick<DriverOptions, "database" | "onReply" | "onFailure" | "onConnections"> {
  worker: NodeWorker;
  admission: Admission;
  seeds: Seeds;
  record: boolean;
  onRecording: (on: boolean) => void;
}

export interface Boot {
  driver: Driver;
  close(): void;
}

export async function boot(options: BootOptions): Promise<Boot> {
  const { worker, admission, seeds, record, onRecording } = options;
  const stopped = (why?: unknown) => {
    if (why !== undefined) console.warn("The recording has stopped:", why);
    onRecording(false);
  };
  const runner = createRunner();
  let recorder: Recorder | undefined;
  const setup = { ...admission, ...runner.abilities, address_seed: toBase64(seeds.address) };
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

  try {
    const driver = await Driver.open({
      ...options,
      process: node,
      iceServers: admission.ice_servers ?? [],
      signaling: { url: new URL("signal", location.href).href.replace(/^http/, "ws"), greet: (nonce) => node.proof(nonce) },
      run: ({ kernel, input, model }) => runner.run({ kernel, input, model: model.length > 0 ? model : null }),
    });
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
