// Prints, as JSON, when a tab shows the newest message. Arguments: an invitation link, and that message's text.
import {setTimeout as sleep} from 'node:timers/promises';
import {Profile, test} from './harness.mjs';

const [link, newest] = process.argv.slice(2);
const settle = 5000; // in milliseconds; the node writes its caches 2 s after a change

function watchForMessage(text) {
  globalThis.longestTask = 0;
  new PerformanceObserver(tasks => {
    globalThis.longestTask = Math.max(globalThis.longestTask, ...tasks.getEntries().map(task => task.duration));
  }).observe({type: 'longtask'});
  globalThis.painted = new Promise(painted => {
    const observer = new MutationObserver(() => {
      if (![...document.querySelectorAll('.message-text')].some(e => e.textContent === text)) return;
      observer.disconnect();
      requestAnimationFrame(() => painted(performance.now()));
    });
    observer.observe(document, {childList: true, subtree: true, characterData: true});
  });
}

/**
 * Returns the milliseconds until the message is painted; those of CPU time in the page's process, on all its threads; and
 * those of the longest task on its main thread, or 0 if none took 50.
 */
async function visit(url) {
  const profile = await Profile.launch('ann');
  await profile.context.addInitScript(watchForMessage, newest);
  const page = await profile.open(url);
  const elapsed = await page.evaluate(() => globalThis.painted);
  const cpu = 1000 * Math.max(...(await profile.processes()).filter(p => p.type === 'renderer').map(p => p.cpuTime));
  await sleep(settle);
  const task = await page.evaluate(() => globalThis.longestTask);
  await profile.close();
  return {elapsed: Math.round(elapsed), cpu: Math.round(cpu), task};
}

await test(async () => {
  const first = await visit(link), second = await visit(new URL(link).origin), later = await visit(new URL(link).origin);
  console.log(JSON.stringify(Object.fromEntries(Object.entries({first, second, later}).flatMap(([name, {elapsed, cpu, task}]) => (
    [[`${name}-visit-ms`, elapsed], [`${name}-visit-cpu-ms`, cpu], [`${name}-visit-task-ms`, task]])))));
});
