// One boot of a tab's node: the process, its driver, its jobs and its recorder.

import { createRunner } from "../jobs/runner.ts";
import { toBase64 } from "./bytes.ts";
import { Driver, type DriverOptions } from "./driver.ts";
import type { Admission, Seeds } from "./profile.ts";
import { Recorder } from "./recordings.ts";
import type { Input } from "./step.ts";
import type { Wasm } from "./wasm.ts";

export interface BootOptions extends Pick<DriverOptions, "database" | "onReply" | "onFailure" | "onConnections"> {
  wasm: Wasm;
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
  const { wasm, admission, seeds, record, onRecording } = options;
  const runner = createRunner();
  const node = wasm.open({ ...admission, ...runner.abilities, address_seed: toBase64(seeds.address) }, record);

  const stopped = (why?: unknown) => {
    if (why !== undefined) console.warn("The recording has stopped:", why);
    onRecording(false);
  };
  let recorder: Recorder | undefined;
  const release = () => {
    runner.close();
    const rest = node.close();
    recorder?.end(rest);
  };
  if (record) {
    try {
      recorder = await Recorder.begin(() => node.takeRecorded(), stopped);
      onRecording(true);
    } catch (why) {
      release();
      stopped(why);
      return boot({ ...options, record: false });
    }
  }

  const step = (input: Input) => {
    recorder?.schedule();
    return node.step(input);
  };
  try {
    const driver = await Driver.open({
      ...options,
      process: { ...node, step },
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
