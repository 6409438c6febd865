// The real gun package as a peer: its own mesh runs over the simulator's sockets, and a storage adapter over its disk.
import Gun, { type Instance, type Node, type Peer, type Put, type Root } from "gun/gun.js";
import type { Host, Storage } from "./adapter/api.ts";

export function openGun(host: Host): Instance {
  Gun.on("opt", function (root) {
    this.to.next(root);
    root.opt.mesh ??= Gun.Mesh(root);
  });
  Gun.on("create", function (root) {
    this.to.next(root);
    addStorage(root, host.storage);
  });
  const gun = Gun({ localStorage: false, WebSocket: false });
  const { mesh } = gun._.opt;
  host.network.onsocket = (socket) => {
    const peer: Peer = { wire: socket };
    socket.onmessage = (data) => mesh.hear(new TextDecoder().decode(data), peer);
    socket.onclose = () => mesh.bye(peer);
    mesh.hi(peer);
  };
  host.network.keepConnected(host.peers);
  return gun;
}

/** Stores each field in a record, and acknowledges a write once it would survive a power loss. */
function addStorage(root: Root, storage: Storage): void {
  const nodes = new Map<string, Node>();
  const remember = (field: Put["put"]) => nodes.set(field["#"], Gun.state.ify(nodes.get(field["#"]), field["."], field[">"], field[":"], field["#"]));
  for (const record of storage.atBoot.values()) {
    try {
      remember(JSON.parse(new TextDecoder().decode(record)) as Put["put"]);
    } catch {
      console.warn("skipped a damaged record");
    }
  }
  root.on("get", function (message) {
    this.to.next(message);
    Gun.on.get.ack(message, nodes.get(message.get["#"]));
  });
  root.on("put", function (message) {
    this.to.next(message);
    const field = message.put;
    const acknowledge = (result: object) => {
      if (!message["@"]) root.on("in", { "@": message["#"], ...result }); // an answer to a read needs none
    };
    remember(field);
    storage.commit({ strict: true, put: { [JSON.stringify([field["#"], field["."]])]: JSON.stringify(field) } }).then(
      () => acknowledge({ ok: 1 }),
      (error: Error) => acknowledge({ err: error.message }),
    );
  });
}
