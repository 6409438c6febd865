// Prints, as JSON, when a tab shows the newest message. Arguments: an invitation link, and that message's text.
import {setTimeout as sleep} from 'node:timers/promises';
import {Profile, test} from './harness.mjs';

const [link, newest] = process.argv.slice(2);
const settle = 5000; // in milliseconds; the node writes its caches 2 s after a change

function watchForMessage(text) {
  globalThis.painted = new Promise(painted => {
    const observer = new MutationObserver(() => {
      if (![...document.querySelectorAll('.message-text')].some(e => e.textContent === text)) return;
      observer.disconnect();
      requestAnimationFrame(() => painted(performance.now()));
    });
    observer.observe(document, {childList: true, subtree: true, characterData: true});
  });
}

/** Returns the milliseconds until the message is painted, and those of CPU time in the page's process, on all its threads. */
async function visit(url) {
  const profile = await Profile.launch('ann');
  await profile.context.addInitScript(watchForMessage, newest);
  const page = await profile.open(url);
  const elapsed = await page.evaluate(() => globalThis.painted);
  const cpu = 1000 * Math.max(...(await profile.processes()).filter(p => p.type === 'renderer').map(p => p.cpuTime));
  await sleep(settle);
  await profile.close();
  return {elapsed, cpu};
}

await test(async () => {
  const first = await visit(link), second = await visit(new URL(link).origin), later = await visit(new URL(link).origin);
  console.log(JSON.stringify(Object.fromEntries(Object.entries({first, second, later}).flatMap(([name, {elapsed, cpu}]) => (
    [[`${name}-visit-ms`, elapsed], [`${name}-visit-cpu-ms`, cpu]])))));
});
