// Starts lgos-sim live and Chromium profiles for a test. Their folders are in the working folder, and their processes end
// with the script.
import assert from 'node:assert/strict';
import {execFileSync, spawn} from 'node:child_process';
import {once} from 'node:events';
import {writeFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {extname, resolve} from 'node:path';
import {createInterface} from 'node:readline';
import {setTimeout as sleep} from 'node:timers/promises';
import {fileURLToPath} from 'node:url';
import {watchTransports} from './traffic.mjs';

export {directlyConnected, setOffline, traffic} from './traffic.mjs';

const root = fileURLToPath(new URL('../../../../', import.meta.url));
const {chromium} = createRequire(import.meta.url)(root + 'third_party/playwright-core/index.js');

/** For anything to happen, in milliseconds. It allows for a machine that is very busy. */
export const deadline = 180_000;

export const chromiumArgs = [
  // WebRTC on loopback, with no ICE server.
  '--allow-loopback-in-peer-connection', '--use-fake-ui-for-media-stream',
  '--disable-features=WebRtcHideLocalIpsWithMdns,MediaRouter,Translate,OptimizationHints,WebUIOmniboxPopup,' +
    'WebUIOmniboxAimPopup,InitialWebUI,SpareRendererForSitePerProcess',
  // No other host.
  '--disable-background-networking', '--disable-component-update', '--no-first-run',
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
  '--disable-dev-shm-usage', '--disable-gpu', '--disable-software-rasterizer',
];

/** Options of Profile.launch for tabs that do little: optimizing the node's code would take more time than it saves. */
export const unoptimized = {args: ['--js-flags=--no-wasm-tier-up --no-wasm-dynamic-tiering']};

const servers = new Set(), profiles = new Set();
process.on('exit', () => servers.forEach(server => server.kill('SIGKILL'))); // playwright-core ends its browsers

/** Runs a test, which also fails if a page threw, logged an error, or asked another origin for something. */
export async function test(body) {
  try {
    await body();
    assert.deepEqual([...profiles].flatMap(profile => profile.problems), []);
  } catch (error) {
    console.error(error);
    process.exitCode = 1;
    for (const profile of profiles) await profile.dump();
  }
  await Promise.all([...profiles].map(profile => profile.close()));
  process.exit();
}

/** Polls until `probe` returns something truthy and throws nothing, and returns that. */
export async function until(what, probe) {
  let cause;
  for (const end = Date.now() + deadline; Date.now() < end; await sleep(150)) {
    try {
      const result = await probe();
      if (result) return result;
    } catch (error) {
      cause = error;
    }
  }
  throw new Error(`timed out waiting until ${what}`, {cause});
}

/** Starts lgos-sim live on a free port. The result has `url`, the links `invite` and `admin`, and the `output` lines. */
export async function startLive({flags = [], data = 'live'} = {}) {
  let child;
  const live = {
    output: [],
    /** SIGSTOP and SIGCONT: the beacon and the signaling service do nothing in between. */
    pause: () => child.kill('SIGSTOP'),
    resume: () => child.kill('SIGCONT'),
    async kill() {
      const exited = once(child, 'exit');
      child.kill('SIGKILL');
      await exited;
    },
    /** Starts it again after `kill`, on the same port and data. */
    restart: () => start(new URL(live.url).host),
  };
  async function start(listen) {
    child = spawn(root + 'bin/lgos-sim', ['live', '--listen', listen, '--data', data, ...flags], {stdio: ['ignore', 'pipe', 'inherit']});
    servers.add(child);
    await new Promise((started, failed) => {
      child.on('error', failed).on('exit', code => failed(new Error(`lgos-sim live exited with ${code}`)));
      createInterface({input: child.stdout}).on('line', line => {
        live.output.push(line);
        const [, name, link] = /^(invite|admin) +(http\S+)/.exec(line) ?? [];
        if (name) live[name] = link;
        if (name === 'admin') started();
      });
    });
    live.url = new URL(live.invite).origin;
  }
  await start('127.0.0.1:0');
  return live;
}

/** A browser with a profile of its own. Launching a name again reopens that profile. */
export class Profile {
  problems = [];
  /** The paths that its pages have requested. */
  requested = [];

  static async launch(name, {args = []} = {}) {
    const profile = new Profile();
    profile.name = name;
    profile.context = await chromium.launchPersistentContext(resolve('profiles', name), {
      executablePath: execFileSync('which', ['chromium'], {encoding: 'utf8'}).trim(),
      args: [...chromiumArgs, ...args],
      chromiumSandbox: false,
      viewport: {width: 1024, height: 640},
      reducedMotion: 'reduce',
      timeout: deadline,
    });
    profiles.add(profile);
    profile.context.setDefaultTimeout(deadline);
    profile.context.on('weberror', e => profile.problems.push(`${name}: ${e.error().stack}`));
    profile.context.on('console', message => {
      const expected = /^(WebSocket connection to|Failed to load resource)/.test(message.text()); // the server is down, or refuses
      if (['error', 'warning'].includes(message.type()) && !expected) profile.problems.push(`${name}: ${message.text()}`);
    });
    profile.context.on('request', request => {
      const url = new URL(request.url());
      if (url.protocol.startsWith('http') && url.hostname !== '127.0.0.1') profile.problems.push(`${name}: requested ${url}`);
      profile.requested.push(url.pathname);
    });
    await profile.context.addInitScript(watchTransports);
    return profile;
  }

  /** Opens a tab. With `record`, the profile's recording is on from this boot, which a user gets only with a reload. */
  async open(url, {record = false} = {}) {
    const page = this.context.pages().find(p => p.url() === 'about:blank') ?? await this.context.newPage();
    if (record) {
      await page.goto(new URL('/app.css', url).href);
      await page.evaluate(() => new Promise((stored, failed) => {
        const request = indexedDB.open('lgos-profile', 1);
        request.onupgradeneeded = () => request.result.createObjectStore('entries').put(true, 'recording');
        request.onsuccess = () => stored(request.result.close());
        request.onerror = () => failed(request.error);
      }));
    }
    await page.goto(url);
    return page;
  }

  /** SIGKILL for all processes of this browser, which playwright-core starts as one group. */
  async kill() {
    const browser = (await this.processes()).find(p => p.type === 'browser');
    const closed = once(this.context, 'close');
    process.kill(-browser.id, 'SIGKILL');
    await closed;
  }

  /** Returns {type, id, cpuTime} for each process. */
  async processes() {
    const session = await this.context.browser().newBrowserCDPSession();
    return (await session.send('SystemInfo.getProcessInfo')).processInfo;
  }

  close() {
    return this.context.close();
  }

  async dump() {
    console.error(this.problems.join('\n'));
    for (const page of this.context.pages()) {
      const shown = await page.locator('body').innerText({timeout: 5000}).catch(String);
      console.error(`--- ${this.name} at ${page.url()}\n${shown.slice(0, 1500)}`);
    }
  }
}

/** Returns the tab's Status, or nothing before it has a client. */
export const status = page => page.evaluate(() => {
  let latest;
  globalThis.lgos?.watchStatus(s => { latest = s; })();
  return latest;
});

/** Waits until a tab's node runs, has a connection to the beacon, and knows the user's role. */
export async function ready(page) {
  await until('the tab is connected to the beacon', async () => (await status(page)).beacon);
  await until('the user has a role', () => page.evaluate(async () => {
    const {role} = await globalThis.lgos.read('view_documents', {limit: 1});
    return ['member', 'admin'].includes(role);
  }));
}

/** Saves a profile's recordings in the working folder, as PROFILE.NUMBER.ENDING.lgoslife. `endings` says how each ended. */
export async function saveRecordings({profile, page}, endings) {
  const files = await page.evaluate(async () => Promise.all((await globalThis.lgos.recordings()).map(async file => (
    {name: file.name, base64: new Uint8Array(await file.arrayBuffer()).toBase64()}))));
  assert.equal(files.length, endings.length, 'the number of recordings');
  files.forEach(({name, base64}, i) => {
    writeFileSync(`${profile.name}.${String(i).padStart(2, '0')}.${endings[i]}${extname(name)}`, Buffer.from(base64, 'base64'));
  });
}

/** Waits until a tab's recording has stored every step so far. Its chunks are written a few times a second. */
export async function recordingStored(page) {
  const size = () => page.evaluate(async () => (await globalThis.lgos.recordings()).at(-1)?.size ?? 0);
  for (let chunk = 0; chunk < 2; chunk++) { // the first may have been under way
    const before = await size();
    await page.evaluate(() => globalThis.lgos.read('view_documents', {limit: 1}));
    await until('the recording has grown', async () => await size() > before);
  }
}
