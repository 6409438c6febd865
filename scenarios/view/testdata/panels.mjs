// Uses each panel of the viewer. Arguments: the addresses of viewers of the canary, of the plan ancestors-evicted-after-a-receipt,
// and of a run with more hosts than lanes.
import assert from 'node:assert/strict';
import {withPage, assertAccessible, closeBrowser} from '../../../internal/testkit/pagetest/page.mjs';

const [canary, stranded, large] = process.argv.slice(2);

const idle = page => page.waitForFunction(() => location.hash.includes('at=') && !document.querySelector('.busy, [aria-busy=true]'));
const now = page => page.locator('#now').textContent();

async function click(page, target) {
  await target.click();
  await idle(page);
}

/** Clicks a link to another step. */
async function go(page, link) {
  const before = await now(page);
  await link.click();
  await page.waitForFunction(text => document.getElementById('now').textContent !== text, before);
  await idle(page);
}

async function opened(page) {
  await page.locator('.story [aria-current]').first().waitFor();
  await idle(page);
}

/** Returns the interval of the diagram in seconds. */
async function interval(page) {
  await idle(page);
  const [, from, to] = (await page.locator('#lanes-status').innerText()).match(/from ([\d.]+) s to ([\d.]+) s/).map(Number);
  return {from, to, span: to - from};
}

async function checkPacket(page) {
  const line = page.locator('.story li', {hasText: 'receives result'}).first();
  const id = await line.locator('a.operation').innerText();
  await go(page, line.locator('a.step'));
  const arrival = await now(page);
  assert.match(await page.locator('.packet').innerText(), new RegExp(`space\\s+project.*${id} \\(compute\\.result\\)`, 's'));
  await assertAccessible(page, 'packet');
  await go(page, page.getByRole('link', {name: /^Sent by host/}));
  assert.notEqual(await now(page), arrival);
  const send = page.locator('.effects .send', {hasText: `to host ${arrival.match(/host (\d+)/)[1]},`}).filter({hasText: id}).first();
  await send.locator('summary').click();
  await assertAccessible(page, 'sending');
  await go(page, send.getByRole('link', {name: /^arrives at/}));
  assert.equal(await now(page), arrival);
}

/** Checks that the diagram draws the server's messages, from the sender's lane and time to the receiver's. */
async function checkArrows(page) {
  const {from, to, span} = await interval(page);
  const lanes = await page.locator('#lanes .lane').evaluateAll(list => list.map(lane => {
    const line = lane.querySelector('line');
    return {host: Number(lane.dataset.host), y: line.y1.baseVal.value, left: line.x1.baseVal.value, right: line.x2.baseVal.value};
  }));
  assert.equal(lanes.length, 24);
  const {messages} = await (await page.request.get(`${canary}/api/lanes?hosts=${lanes.map(lane => lane.host)}&from=${from}s&to=${to}s`)).json();
  const arrows = await page.locator('#lanes g:is(.data, .control):not(.lost) .target').evaluateAll(list => list.map(line =>
    ['x1', 'y1', 'x2', 'y2'].map(name => Number(line.getAttribute(name)))));
  const point = (host, at) => {
    const {y, left, right} = lanes.find(lane => lane.host === host);
    return [left + (right - left) * (at / 1e9 - from) / span, y];
  };
  const arrived = messages.filter(message => !message.lost);
  assert.ok(arrived.length > 20);
  assert.equal(arrows.length, arrived.length);
  for (const message of arrived) {
    const want = [...point(message.from.host, message.sent), ...point(message.to.host, message.to.at)];
    assert.ok(arrows.some(arrow => arrow.every((value, i) => Math.abs(value - want[i]) < 0.1)), `no arrow for ${JSON.stringify(message)}`);
  }
}

async function checkZoom(page) {
  const first = await interval(page);
  const assertSpan = async share => assert.ok(Math.abs((await interval(page)).span / first.span - share) < 0.03, `want ${share} of the span`);
  await page.getByRole('button', {name: 'Zoom in'}).click();
  await assertSpan(1 / 2);
  await page.getByRole('button', {name: 'Zoom out'}).click();
  await assertSpan(1);
  await page.locator('#lanes').evaluate(box => box.scrollTo(0, 0));
  const {x, y, width} = await page.locator('#lanes .lane line').first().boundingBox();
  await page.mouse.move(x + width / 4, y);
  await page.mouse.down();
  await page.mouse.move(x + width / 2, y);
  await page.mouse.up();
  await assertSpan(1 / 4);
  await page.keyboard.down('Control');
  await page.mouse.wheel(0, 100);
  await page.keyboard.up('Control');
  await page.waitForFunction(text => !document.getElementById('lanes-status').textContent.includes(text), `from ${first.from + first.span / 4}`.slice(0, 10));
  await assertSpan(1 / 2);
  for (let i = 0; i < 10; i++) await page.getByRole('button', {name: 'Zoom out'}).click();
  await page.locator('#lanes-status', {hasText: /^Too many messages.*from 0 s/}).waitFor();
  await page.locator('#lanes-hosts').fill('2-3, 8');
  await page.locator('#lanes-hosts').press('Enter');
  await page.locator('#lanes-kind').selectOption('push');
  await page.locator('#lanes-status', {hasText: /^\d+ messages between 3 of 24 hosts/}).waitFor();
  await page.locator('#lanes-kind').selectOption('');
  await page.locator('#lanes-hosts').fill('');
  await page.locator('#lanes-hosts').press('Enter');
}

async function checkOperation(page) {
  await click(page, page.locator('.story a.operation').first());
  assert.match(await page.locator('.coverage').last().innerText(), /At the end of the run, 24 of 24 hosts have it/);
  assert.equal(await page.locator('#operation tbody tr').count(), 24);
  await assertAccessible(page, 'operation');
  await page.getByRole('button', {name: 'Show its path'}).click();
  await page.locator('#lanes').waitFor();
  await idle(page);
  assert.equal(await page.locator('#lanes .message.path').count(), 23);
  await assertAccessible(page, 'path');
  await go(page, page.locator('#lanes .number').first());
  assert.match(await page.locator('#hostbody .effects').innerText(), /note authored/);
}

async function checkCompare(page) {
  await go(page, page.locator('.story li', {hasText: 'receives result'}).first().locator('a.step'));
  await click(page, page.getByRole('link', {name: 'Compare the state before and after'}));
  assert.match(await page.locator('#comparison').innerText(), /before and after step.*Operations of project 1 difference.*missing\s+applied/s);
  await assertAccessible(page, 'compare-step');
  await page.locator('#with').fill('8');
  await page.locator('#with').press('Enter');
  await page.locator('#comparison h3', {hasText: /^Hosts \d+ and 8 at/}).waitFor();
  const text = await page.locator('#comparison').innerText();
  await page.reload();
  await page.locator('#comparison h3').waitFor();
  assert.equal(await page.locator('#comparison').innerText(), text);
}

try {
  await withPage(canary, async page => {
    await opened(page);
    await assertAccessible(page, 'opening');
    for (const check of [checkArrows, checkPacket, checkZoom, checkOperation, checkCompare]) await check(page);
    for (const name of ['Links', 'Network', 'Applications', 'Verdicts', 'Search']) {
      await click(page, page.locator('#tabs').getByRole('link', {name}));
      if (name === 'Applications') await click(page, page.locator('.app-tabs').getByRole('link', {name: 'Chat'}));
      await assertAccessible(page, name.toLowerCase());
    }
    await page.emulateMedia({colorScheme: 'dark'});
    await click(page, page.locator('#tabs').getByRole('link', {name: 'Messages'}));
    await assertAccessible(page, 'dark');
    await page.setViewportSize({width: 420, height: 900});
    await assertAccessible(page, 'narrow');
  });
  await withPage(stranded, async page => {
    await opened(page);
    const operation = page.locator('#story .failure a.operation').first();
    assert.match(await page.locator('.story li:has([aria-current]), .story li[aria-current]').first().innerText(), /restarts, and never applies operation .* for its ancestor/);
    await assertAccessible(page, 'stranded');
    await go(page, page.locator('.story li', {hasText: 'goes down'}).first().locator('a.step'));
    assert.match(await page.locator('#hostbody .chips').innerText(), /went down/);
    await click(page, operation);
    assert.match(await page.locator('.coverage').last().innerText(), /buffered until a parent arrives: hosts 1, 3, 7\s+missing: hosts 2\b/);
    await assertAccessible(page, 'stranded-operation');
  });
  await withPage(large, async page => {
    await opened(page);
    const lanes = await page.locator('#lanes .lane').evaluateAll(list => list.map(lane => lane.dataset.host));
    const inStory = (await page.locator('.story a.step').allInnerTexts()).map(text => text.match(/\d+$/)[0]);
    assert.ok(lanes.length <= 32);
    assert.deepEqual(inStory.filter(host => !lanes.includes(host)), []);
    await click(page, page.locator('.story a.operation').first());
    assert.ok(await page.locator('#operation tbody tr').count() < 64);
    await page.getByRole('button', {name: 'Show all 64 hosts'}).click();
    assert.equal(await page.locator('#operation tbody tr').count(), 64);
  });
} finally {
  await closeBrowser();
}
