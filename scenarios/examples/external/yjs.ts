// The real yjs package, with a provider like y-webrtc and y-indexeddb together: peers exchange state vectors when they connect,
// forward every update, and store it.
import * as Y from "yjs";
import type { Host, Reply, Request, Socket, Start } from "./adapter/api.ts";

// The first byte of a message.
const stateVector = 0;
const update = 1;

function send(socket: Socket, kind: number, payload: Uint8Array): void {
  socket.send(Uint8Array.from([kind, ...payload]));
}

function connect(host: Host, doc: Y.Doc): void {
  const sockets = new Set<Socket>();
  host.network.onsocket = (socket) => {
    sockets.add(socket);
    socket.onclose = () => sockets.delete(socket);
    socket.onmessage = (data) => {
      if (data[0] === stateVector) send(socket, update, Y.encodeStateAsUpdate(doc, data.subarray(1)));
      else Y.applyUpdate(doc, data.subarray(1), socket);
    };
    send(socket, stateVector, Y.encodeStateVector(doc));
  };
  doc.on("update", (change: Uint8Array, origin: unknown) => {
    for (const socket of sockets) {
      if (socket !== origin) send(socket, update, change);
    }
  });
  host.network.keepConnected(host.peers);
}

/** Loads and stores the document. The result tells whether all updates so far have been stored. */
function persist(host: Host, doc: Y.Doc): () => Promise<boolean> {
  for (const change of host.storage.atBoot.values()) Y.applyUpdate(doc, change);
  let count = 0;
  let intact = true;
  let latest = Promise.resolve();
  doc.on("update", (change: Uint8Array) => {
    count++;
    const key = `${host.life}/${String(count).padStart(8, "0")}`;
    const record = intact ? change : Y.encodeStateAsUpdate(doc); // an update is useless without the earlier ones
    const whole = !intact;
    latest = host.storage.commit({ strict: true, put: { [key]: record } }).then(
      () => void (intact ||= whole),
      () => void (intact = false),
    );
  });
  return () => latest.then(() => intact);
}

function read(doc: Y.Doc, { type, key }: Request): Reply {
  if (type === "text") return { status: "shown", value: doc.getText(key).toJSON() };
  const map = doc.getMap<number>(key);
  if (type === "set") return { status: "shown", value: [...map.values()] };
  if (type === "register") return { status: "shown", value: map.get("value") ?? null };
  return { status: "shown", value: [...map.values()].reduce((sum, n) => sum + n, 0) };
}

function write(doc: Y.Doc, request: Request): void {
  if (request.do === "insert") return doc.getText(request.key).insert(request.at, request.value);
  const map = doc.getMap<number>(request.key);
  const own = String(doc.clientID); // Yjs has no counter, so each boot keeps its part in an entry of a map
  switch (request.do) {
    case "write":
      return void map.set("value", request.value);
    case "add":
      return void map.set(String(request.value), request.value);
    case "remove":
      return map.delete(String(request.value));
    case "increment":
      return void map.set(own, (map.get(own) ?? 0) + request.value);
  }
}

export const start: Start = (host) => {
  const doc = new Y.Doc();
  const stored = persist(host, doc);
  connect(host, doc);
  return (request) => {
    if (request.do === "read") return read(doc, request);
    write(doc, request);
    // A write that was not stored gets no reply: peers may have it, so it cannot be denied.
    return new Promise((resolve) => void stored().then((ok) => ok && resolve({ status: "accepted" })));
  };
};
