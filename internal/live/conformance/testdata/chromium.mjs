// Hosts puppets in tabs of Chromium. Commands and events are lines of JSON on the standard streams, as remote_test.go
// defines them. The browser's profile is in the working folder.

import { once } from "node:events";
import { createServer } from "node:http";
import { createRequire } from "node:module";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { Profile } from "../../browsertest/testdata/harness.mjs";

const esbuild = createRequire(new URL("../../../../node/browser/package.json", import.meta.url))("esbuild");
const entry = fileURLToPath(new URL("puppet.mjs", import.meta.url));
const [bundle] = esbuild.buildSync({ entryPoints: [entry], bundle: true, write: false }).outputFiles;

const browser = (await Profile.launch("conformance")).context;
const devTools = await browser.newCDPSession(browser.pages()[0]);
const origins = new Map();
const tabs = new Map();

const emit = (event) => console.log(JSON.stringify(event));

/** Serves the puppet on a new port, and returns the origin. */
async function serve() {
  const server = createServer((_, response) => {
    response.setHeader("Content-Type", "text/html; charset=utf-8");
    response.end(`<!doctype html><link rel="icon" href="data:,"><script>${bundle.text}</script>`);
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  return `http://127.0.0.1:${server.address().port}`;
}

async function boot(id, disk, spec) {
  if (!origins.has(disk)) origins.set(disk, await serve());
  const origin = origins.get(disk);
  if (spec.Quota) await devTools.send("Storage.overrideQuotaForOrigin", { origin, quotaSize: spec.Quota });
  const tab = await browser.newPage();
  tabs.set(id, tab);
  await tab.exposeFunction("report", (input) => emit({ Puppet: id, Input: JSON.parse(input) }));
  tab.on("pageerror", (error) => emit({ Puppet: id, Input: { Kind: "Exception", Fields: error.stack } }));
  await tab.goto(origin);
  await tab.evaluate((json) => globalThis.boot(json), JSON.stringify(spec));
}

// Closing a tab gives the driver no chance to close its connections.
async function kill(id) {
  await tabs.get(id)?.close();
  tabs.delete(id);
}

function execute({ Puppet: id, Disk, Boot, Run }) {
  if (Boot) return boot(id, Disk, Boot);
  if (Run) return tabs.get(id).evaluate((json) => globalThis.run(json), JSON.stringify(Run));
  return kill(id);
}

for await (const line of createInterface({ input: process.stdin })) {
  const command = JSON.parse(line);
  execute(command).then(
    () => emit({ Puppet: command.Puppet }),
    (error) => emit({ Puppet: command.Puppet, Error: String(error) }),
  );
}
await browser.close();
process.exit();
