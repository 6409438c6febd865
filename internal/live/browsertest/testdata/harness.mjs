// Starts lgos-sim live and browser profiles for a test. Their folders are in the working folder, and their processes end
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
const {chromium, firefox} = createRequire(import.meta.url)(root + 'third_party/playwright-core/index.js');

/** The folder with the command and the page: the checkout's, or that of an unpacked archive. */
export const home = process.env.LGOS_HOME ?? root + 'bin';

/** Whether the script has a network namespace of its own. Only there do servers and browsers keep their defaults for WebRTC. */
export const isolated = process.env.LGOS_ISOLATED === '1';

/** For anything to happen, in milliseconds. It allows for a machine that is very busy. */
export const deadline = Number(process.env.LGOS_DEADLINE ?? 180_000);

// Chromium reads only the last --disable-features, so this list replaces that of playwright-core. RenderDocument must stay
// disabled: with it, Chromium 156 can crash when it detaches a DevTools session from a page that reloads.
const unusedFeatures = 'RenderDocument,MediaRouter,Translate,OptimizationHints,WebUIOmniboxPopup,WebUIOmniboxAimPopup,InitialWebUI,SpareRendererForSitePerProcess';
const webRTCOnLoopback = ['--allow-loopback-in-peer-connection', '--use-fake-ui-for-media-stream', `--disable-features=WebRtcHideLocalIpsWithMdns,${unusedFeatures}`];

export const chromiumArgs = [
  ...isolated ? [`--disable-features=${unusedFeatures}`] : webRTCOnLoopback,
  // No other host.
  '--disable-background-networking', '--disable-component-update', '--no-first-run',
  ...isolated ? [] : ['--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1'],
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

/** Has a process end with the script. */
export function adopt(child) {
  servers.add(child);
  return child;
}

/** Runs a command of lgos-sim to its end, and returns its output. */
export const lgosSim = (...args) => execFileSync(`${home}/lgos-sim`, args, {encoding: 'utf8'});

/**
 * Starts lgos-sim live, or another command that serves, by default on a free port. The result has `url`, the links `invite`
 * and `admin` if the server has printed them, and the `output` lines.
 */
export async function startLive({command = 'live', flags = [], data = 'live', listen = '127.0.0.1:0'} = {}) {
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
    restart: (newFlags = flags) => start(new URL(live.url).host, newFlags),
  };
  async function start(address, flags) {
    const args = [command, '--listen', address, '--data', data, ...isolated ? [] : ['--udp', '127.0.0.1:0'], ...flags];
    child = adopt(spawn(`${home}/lgos-sim`, args, {stdio: ['ignore', 'pipe', 'inherit']}));
    await new Promise((started, failed) => {
      child.on('error', failed).on('exit', code => failed(new Error(`lgos-sim ${command} exited with ${code}`)));
      createInterface({input: child.stdout}).on('line', line => {
        live.output.push(line);
        const [, name, link] = /^(invite|admin) +(http\S+)/.exec(line) ?? [];
        if (name) live[name] = link;
        if (line.startsWith('stop ')) started();
      });
    });
    const link = live.admin && new URL(live.admin);
    live.url = link ? new URLSearchParams(link.hash).get('at') ?? link.origin : `http://${address}`;
  }
  await start(listen, flags);
  return live;
}

const which = program => execFileSync('which', [program], {encoding: 'utf8'}).trim();

const unreachable = /^(WebSocket connection to|Failed to load resource)|Firefox can’t establish|WebRTC: ICE failed|The connection to ws\S+ was interrupted|CORS request did not succeed/;

/** A browser with a profile of its own. Launching a name again reopens that profile. */
export class Profile {
  problems = [];
  /** The paths that its pages have requested. */
  requested = [];

  static async launch(name, {args = [], webgpu = false, hasTouch = false, browser = 'chromium', executablePath = which(browser)} = {}) {
    const profile = new Profile();
    profile.name = name;
    const usual = webgpu ? [...chromiumArgs.filter(arg => !/gpu|rasterizer/.test(arg)), '--enable-unsafe-webgpu'] : chromiumArgs;
    const options = {executablePath, hasTouch, viewport: {width: 1024, height: 640}, timeout: deadline};
    profile.context = browser === 'chromium'
      ? await chromium.launchPersistentContext(resolve('profiles', name), {...options, args: [...usual, ...args], chromiumSandbox: false, reducedMotion: 'reduce'})
      : await (await firefox.launch({...options, channel: 'moz-firefox'})).newContext(options); // the pinned playwright-core cannot open a lasting profile of Firefox
    profiles.add(profile);
    profile.context.setDefaultTimeout(deadline);
    profile.context.on('weberror', e => unreachable.test(e.error().stack) || profile.problems.push(`${name}: ${e.error().stack}`));
    profile.context.on('console', message => {
      const expected = unreachable.test(message.text()); // the server is down, or refuses
      if (['error', 'warning'].includes(message.type()) && !expected) profile.problems.push(`${name}: ${message.text()}`);
    });
    profile.context.on('request', request => {
      const url = new URL(request.url());
      if (url.protocol.startsWith('http') && url.hostname !== '127.0.0.1' && !isolated) profile.problems.push(`${name}: requested ${url}`);
      profile.requested.push(url.pathname);
    });
    await profile.context.addInitScript(watchTransports);
    return profile;
  }

  /** Opens a tab. With `record`, the profile's recording is on from this boot, which a user gets only with a reload. */
  async open(url, {record = false} = {}) {
    const page = this.context.pages().find(p => p.url() === 'about:blank') ?? await this.context.newPage();
    if (record) {
      await page.goto(new URL('app.css', url).href);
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

  async close() {
    await this.context.close();
    await this.context.browser().close();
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

/** Waits until a checkpoint covers all that a tab has written. A beacon that is stored earlier would sign one when it is opened. */
export const allFinal = page => until('all writes are final', () => page.evaluate(async () => {
  const {pending} = await globalThis.lgos.read('view_finality');
  return pending === 0;
}));
