// A node under the adapter. Each request exercises one part of its scope, and shows the result.
const timers = require("node:timers");
const promises = require("timers/promises");

// A module that exports a memory as m.
const wasm = Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0, 5, 3, 1, 0, 1, 7, 5, 1, 1, 109, 2, 0);

async function timed(work) {
  const begin = performance.now();
  await work();
  return Math.floor(performance.now() - begin);
}

const cases = {
  bytes() {
    const all = [new TextEncoder().encode("x"), Buffer.from("x"), structuredClone({ wasm }).wasm];
    return all.every((b) => b instanceof Uint8Array && b.buffer instanceof ArrayBuffer && b instanceof Object);
  },
  clone(request) {
    const cycle = { map: new Map([[1, [new Date()]]]) };
    cycle.self = cycle;
    const copy = structuredClone(cycle);
    const list = copy.self.map.get(1);
    return copy.constructor === Object && list.constructor === Array && list[0].constructor === Date && request.constructor === Object;
  },
  errors() {
    try {
      return new URL("");
    } catch (error) {
      return error instanceof TypeError && !(error instanceof class extends TypeError {});
    }
  },
  wasm: () =>
    timed(async () => {
      const { instance } = await WebAssembly.instantiate(wasm);
      const other = await WebAssembly.instantiate(await WebAssembly.compile(wasm));
      if (![instance, other].every((x) => x.exports.m.buffer instanceof ArrayBuffer)) throw new Error("a foreign memory");
    }),
  poll: () =>
    timed(async () => {
      const deadline = performance.now() + 50;
      for (let turns = 0; performance.now() < deadline && turns < 1000; turns++) await new Promise(setImmediate);
    }),
  async order() {
    const order = [];
    setTimeout(() => setImmediate(() => setImmediate(() => order.push(1))), 1);
    setTimeout(() => clearImmediate(setImmediate(() => order.push(0))), 1);
    setTimeout(() => order.push(2), 2);
    await promises.setTimeout(5);
    return order;
  },
  sleep: () => timed(() => promises.setTimeout(300)),
  promisify: () => timed(() => require("util").promisify(setTimeout)(30)),
  refresh: () =>
    timed(() => new Promise((resolve) => {
      clearTimeout(timers.setTimeout(resolve, 5));
      const timer = timers.setTimeout(resolve, 20).unref();
      setTimeout(() => timer.refresh(), 10);
    })),
  async interval() {
    const seen = [];
    try {
      for await (const value of promises.setInterval(10, "tick", { signal: AbortSignal.timeout(25) })) seen.push(value);
    } catch (error) {
      seen.push(error.name);
    }
    return seen;
  },
  clocks() {
    const format = new Intl.DateTimeFormat("en", { dateStyle: "short", timeStyle: "medium" });
    const dates = format.format() === format.format(new Date()) && JSON.stringify(format.formatToParts()) === JSON.stringify(format.formatToParts(new Date()));
    return dates && require("perf_hooks").performance.now() === performance.now() && new Event("x").timeStamp === performance.now();
  },
  channel() {
    const { port1, port2 } = new MessageChannel();
    const list = [1];
    port1.postMessage(list);
    list.push(2);
    return new Promise((resolve) => (port2.onmessage = (event) => resolve(port2 instanceof EventTarget && event.data)));
  },
  blob: () => timed(() => new Blob(["x".repeat(1 << 20), wasm]).slice(1).text()),
};

exports.start = (host) => {
  const latest = new Map(); // by peer
  const heard = [];
  let open = 0;
  host.network.onsocket = (socket) => {
    open++;
    latest.set(socket.peer, socket);
    socket.onmessage = () => heard.push(socket.peer);
    socket.onclose = () => {
      open--;
      if (latest.get(socket.peer) === socket) latest.delete(socket.peer);
    };
  };
  host.network.keepConnected(host.peers);
  Object.assign(cases, {
    greet: () => latest.forEach((socket) => socket.send("hello")),
    links: () => ({ open, heard }),
    violate: () => host.violated("calm", "it was asked to"),
    save: () => host.storage.commit({ put: { saved: "yes" } }),
    version: () => [require("process").argv[3], ...host.storage.atBoot.keys()],
    run_task: (request) => ({ ...request, host: host.id }),
  });
  return async (request) => (cases[request.do] ? { status: "shown", value: await cases[request.do](request) } : { status: "denied", why: "unknown request" });
};
