// The page's side of the worker in which the node runs, so that no step blocks the page. The driver stays on the page,
// because a worker has no RTCPeerConnection.

import type { Bytes } from "./bytes.ts";
import type { Effect, Input, Process } from "./step.ts";
import type { Answer, Call, Calls } from "./worker/protocol.ts";

/** One boot of the node. */
export interface NodeProcess extends Process {
  /** What its recording begins with, and what marks an orderly end. */
  readonly header: Bytes;
  readonly endMark: Bytes;
  /** Answers the nonce of the signaling service. */
  proof(nonce: Bytes): Promise<Bytes>;
  /** Frees the node, once a step in progress has ended. */
  close(): void;
}

export class NodeWorker {
  private readonly worker: Worker;
  private readonly unanswered: ((answer: Answer) => void)[] = []; // oldest first
  private failure?: string;

  constructor(script: URL) {
    this.worker = new Worker(script, { type: "module" });
    this.worker.onmessage = ({ data }: MessageEvent<Answer>) => this.unanswered.shift()?.(data);
    this.worker.onerror = ({ message }) => this.fail(message || `${script.pathname} cannot be loaded`);
    this.worker.onmessageerror = () => this.fail("an answer cannot be read");
  }

  readonly publicKey: Calls["publicKey"] = (...args) => this.call("publicKey", ...args);
  readonly member: Calls["member"] = (...args) => this.call("member", ...args);
  readonly application: Calls["application"] = (...args) => this.call("application", ...args);
  readonly checkApplication: Calls["checkApplication"] = (...args) => this.call("checkApplication", ...args);
  readonly genesis: Calls["genesis"] = (...args) => this.call("genesis", ...args);
  readonly asFounder: Calls["asFounder"] = (...args) => this.call("asFounder", ...args);
  readonly hasNews: Calls["hasNews"] = (...args) => this.call("hasNews", ...args);
  readonly heads: Calls["heads"] = () => this.call("heads");
  readonly choose: Calls["choose"] = (...args) => this.call("choose", ...args);

  /**
   * Creates a node from a setup.Setup. The previous one must be closed. With `record` it is recorded: that gets the bytes of
   * each step, and why the recording has stopped, if it has.
   */
  async open(setup: object, record?: (bytes: Bytes, problem?: string) => void): Promise<NodeProcess> {
    const opened = await this.call("open", JSON.stringify(setup), record !== undefined);
    let { nextConn } = opened;
    let accepted = 0; // since the last step
    const step = async (input: Input): Promise<Effect[]> => {
      const stepped = await this.call("step", input, accepted);
      nextConn = stepped.nextConn;
      accepted = 0;
      record?.(stepped.recorded, stepped.recordingProblem);
      if (stepped.crash !== undefined) throw new Error(stepped.crash);
      return stepped.effects;
    };
    return {
      ...opened,
      step,
      accept: () => nextConn + accepted++,
      proof: (nonce) => this.call("proof", nonce),
      close: () => void this.call("close").catch(() => {}), // a worker that has failed has no node
    };
  }

  private call<Name extends keyof Calls>(name: Name, ...args: Parameters<Calls[Name]>): Promise<Awaited<ReturnType<Calls[Name]>>> {
    return new Promise((resolve, reject) => {
      if (this.failure !== undefined) throw new Error(this.failure);
      this.worker.postMessage({ name, args } satisfies Call<Name>);
      this.unanswered.push((answer) => {
        if ("error" in answer) reject(new Error(answer.error));
        else resolve(answer.result as Awaited<ReturnType<Calls[Name]>>);
      });
    });
  }

  private fail(why: string): void {
    const error = (this.failure ??= `The page's worker has failed (${why}). Reload the page.`);
    this.worker.terminate();
    for (const answer of this.unanswered.splice(0)) answer({ error });
  }
}
