// Follows failures that take minutes. Arguments: the addresses of viewers of the plans backlog-to-two-neighbours-in-turn,
// largest-operations-on-a-slow-downlink and ancestors-evicted-after-a-receipt.
import assert from 'node:assert/strict';
import {withPage, assertAccessible, closeBrowser} from '../../../internal/testkit/pagetest/page.mjs';

const [backlog, largest, evicted] = process.argv.slice(2);

const idle = page => page.waitForFunction(() => location.hash.includes('at=') && !document.querySelector('.busy, [aria-busy=true]'));
const api = async (page, path) => (await page.request.get(new URL(`/api/${path}`, page.url()).href)).json();
const intervalOf = async status => (await status.innerText()).match(/from ([\d.]+) s to ([\d.]+) s/).slice(1).map(Number);

async function opened(page) {
  await page.locator('.story [aria-current]').first().waitFor();
  await idle(page);
}

async function openLinks(page, host) {
  await page.evaluate(hash => { location.hash = hash; }, `at=40s&host=${host}&tab=links`);
  await page.locator('#link-status', {hasText: `Host ${host},`}).waitFor();
  await idle(page);
}

/** Checks that each visible line of the story has a badge that covers its time. */
async function checkBadges(page) {
  await idle(page);
  const [from, to] = await intervalOf(page.locator('#lanes-status'));
  const {left, right, badges} = await page.locator('#lanes').evaluate(box => ({
    left: box.querySelector('.lane line').x1.baseVal.value,
    right: box.querySelector('.lane line').x2.baseVal.value,
    badges: [...box.querySelectorAll('.number')].map(badge => {
      const {x, width} = badge.querySelector('rect').getBBox();
      return {x, width, numbers: [...badge.querySelector('title').textContent.matchAll(/^(\d+)\. /gm)].map(match => Number(match[1]))};
    }),
  }));
  assert.ok(badges.length > 0);
  const {lines} = await api(page, 'explanation');
  for (const {x, width, numbers} of badges) {
    for (const number of numbers) {
      const place = left + (right - left) * (lines[number - 1].at / 1e9 - from) / (to - from);
      assert.ok(place >= x && place <= x + width, `line ${number} belongs at ${place}, and is drawn at ${x}`);
    }
  }
}

async function checkBacklog(page) {
  await opened(page);
  await assertAccessible(page, 'backlog');
  const tabTops = await page.locator('#tabs a').evaluateAll(tabs => tabs.map(tab => tab.offsetTop));
  assert.equal(new Set(tabTops).size, 1, 'the tabs need more than one row');
  assert.match(await page.locator('#lanes-status').innerText(), /^[\d,]+ messages? between/);
  await checkBadges(page);
  for (let i = 0; i < 12; i++) await page.getByRole('button', {name: 'Zoom out'}).click();
  await checkBadges(page);
  await assertAccessible(page, 'backlog-whole');
  await openLinks(page, 6);
  await assertAccessible(page, 'backlog-links');
  assert.match(await page.locator('#link-details').innerText(), /dropped by fault \d+ \(partition\)/);
  await page.locator('#link-details p, #link-details tr').last().scrollIntoViewIfNeeded();
  await assertAccessible(page, 'backlog-losses');
}

async function checkLargest(page) {
  await opened(page);
  await assertAccessible(page, 'largest');
  const storyEnd = Math.max(...(await api(page, 'explanation')).lines.map(line => line.at / 1e9));
  const compressedAfter = (await page.locator('#timeline').textContent()).match(/compressed after ([\d.]+) s/)?.[1] ?? Infinity;
  assert.ok(compressedAfter > storyEnd - 0.1, `the story ends at ${storyEnd} s, but the timeline is compressed after ${compressedAfter} s`);
  await openLinks(page, 6);
  await assertAccessible(page, 'largest-links');
  assert.match(await page.locator('.link-summary').first().innerText(), /downlink \(64 kbit\/s\) carried .* % repeats/);
  const {x, y, width} = await page.locator('#link-plot .base').first().boundingBox();
  const [, end] = await intervalOf(page.locator('#link-status'));
  await page.mouse.move(x + width / 10, y);
  await page.mouse.down();
  await page.mouse.move(x + width / 5, y);
  await page.mouse.up();
  await page.locator('#link-status', {hasNotText: 'from 0 s'}).waitFor();
  const [from, to] = await intervalOf(page.locator('#link-status'));
  assert.ok(Math.abs(from / end - 0.1) < 0.01 && Math.abs(to / end - 0.2) < 0.01, `the drag chose ${from} s to ${to} s`);
  await page.getByText('What the downlink carried').click();
  await page.emulateMedia({colorScheme: 'dark'});
  await page.locator('#link-details table').first().scrollIntoViewIfNeeded();
  await assertAccessible(page, 'largest-shares');
  await page.emulateMedia({colorScheme: 'light'});
  const [arrival] = (await api(page, 'search?kind=packet&host=6&from=100s')).found;
  await page.evaluate(hash => { location.hash = hash; }, `host=6&event=${arrival.key}&tab=network`);
  await page.locator('.packet', {hasText: "in the downlink's queue"}).waitFor();
  await page.locator('#log li').first().scrollIntoViewIfNeeded();
  await assertAccessible(page, 'largest-waits');
}

async function checkEvicted(page) {
  await opened(page);
  const {found} = await api(page, 'search?kind=evicted&host=7');
  await page.evaluate(hash => { location.hash = hash; }, `at=1h&tab=operation&op=${found[0].op}`);
  await page.locator('.evictions').waitFor();
  await assertAccessible(page, 'evicted');
  await page.locator('#operation tr', {hasText: /^host 7/}).getByRole('link', {name: 'evicted from disk'}).click();
  await page.locator('#hostbody .effects', {hasText: `note evicted ${found[0].op.slice(0, 12)}`}).waitFor();
  await assertAccessible(page, 'evicted-step');
}

try {
  await withPage(backlog, checkBacklog);
  await withPage(largest, checkLargest);
  await withPage(evicted, checkEvicted);
} finally {
  await closeBrowser();
}
