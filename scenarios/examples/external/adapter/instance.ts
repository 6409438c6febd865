import { createRequire } from "node:module";
import type { Script } from "node:vm";
import type { Handler, Host, Request, Start } from "./api.ts";
import { Disk } from "./disk.ts";
import { virtualRequire } from "./modules.ts";
import type { Boot, Input } from "./protocol.ts";
import { Step } from "./protocol.ts";
import { Random } from "./random.ts";
import { createScope } from "./scope.ts";
import { Sockets } from "./sockets.ts";
import { Timers } from "./timers.ts";

interface Module {
  exports: { start?: Start };
}

type Wrapper = (module: Module, exports: object, require: NodeJS.Require) => void;

/** One boot of one host. It loads the node's code anew, so that no library shares state between hosts or boots. */
export class Instance {
  readonly step = new Step();
  readonly #timers = new Timers(this.step);
  #sockets?: Sockets;
  #disk?: Disk;
  #handler?: Handler;

  constructor(
    private readonly file: string,
    private readonly script: Script,
    private readonly groups: Record<string, number[]>,
  ) {}

  take(input: Input): void {
    this.step.begin(input);
    switch (input.type) {
      case "boot":
        return this.#boot(input.host, input);
      case "conn_up":
        return this.#sockets?.opened(input.conn, input.peer);
      case "conn_down":
        return this.#sockets?.ended(input.conn, input.reason);
      case "packet":
        return this.#sockets?.received(input.conn, input.data);
      case "timer":
        return this.#timers.fire(input.id);
      case "committed":
        return this.#disk?.committed(input.id, input.error);
      case "request":
        return void this.#serve(input.id, input.body);
    }
  }

  #boot(id: number, boot: Boot): void {
    const scope = createScope(id, this.step, this.#timers, new Random(boot.entropy));
    const decode = (data: string) => new Uint8Array(Buffer.from(data, "base64"));
    this.#sockets = new Sockets(id, boot.life > 1, this.step, this.#timers, decode);
    this.#disk = new Disk(this.step, boot.disk, decode);

    const module: Module = { exports: {} };
    const load = this.script.runInContext(scope.context) as Wrapper;
    load(module, module.exports, virtualRequire(createRequire(this.file), scope.globals, this.#timers));
    if (!module.exports.start) throw new Error(`${this.file} does not export start`);
    const host: Host = {
      ...scope.adopt({ id, life: boot.life, peers: boot.peers, groups: structuredClone(this.groups) }),
      network: this.#sockets,
      storage: this.#disk,
      violated: (invariant, why) => this.step.emit({ type: "violation", invariant, why }),
    };
    const handler = module.exports.start(host);
    if (typeof handler === "function") this.#handler = (request) => handler(scope.adopt(request));
  }

  async #serve(id: number, request: Request): Promise<void> {
    if (!this.#handler) throw new Error("start must return the function that answers requests");
    const reply = await this.#handler(request);
    this.step.emit({ type: "reply", id, ...reply });
  }
}
