// Opens the viewer's page in Chromium and holds it to what it promises. Arguments: playwright-core's index.js, the address,
// the file of a failing run's report, and the addresses of viewers: with applications, of a recording, and failing convergence and policy.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {createRequire} from 'node:module';
import {pathToFileURL} from 'node:url';
import {checkApps} from './apps.mjs';
import {followCompute, followConvergence, followPolicy} from './cause.mjs';
import {checkRecording} from './recording.mjs';

const [library, address, report, appsAddress, recordingAddress, convergenceAddress, policyAddress] = process.argv.slice(2);
const {chromium} = createRequire(import.meta.url)(library);
const browser = await chromium.launch({executablePath: execFileSync('which', ['chromium'], {encoding: 'utf8'}).trim(), args: ['--no-sandbox', '--disable-dev-shm-usage']});

// Each site gets a context of its own: Chromium may ask for a page's icon after the page was left.
async function openPage() {
  const context = await browser.newContext({viewport: {width: 1280, height: 900}});
  const page = await context.newPage();
  const asked = [], wrong = [];
  context.on('request', r => asked.push(r.url()));
  page.on('console', m => { if (['error', 'warning'].includes(m.type())) wrong.push(m.text()); });
  page.on('pageerror', e => wrong.push(String(e)));
  return {page, asked, wrong};
}

let {page, asked, wrong} = await openPage();

async function replacePage() {
  await page.context().close();
  ({page, asked, wrong} = await openPage());
}

const now = () => page.locator('#now').textContent();
const fragment = () => page.evaluate(() => location.hash);
const settled = async before => { // until what is shown is another moment, whole
  await page.waitForFunction(was => !document.body.classList.contains('busy') && document.getElementById('now').textContent !== was, before);
};
const press = async key => { const was = await now(); await page.keyboard.press(key); await settled(was); };

// The page notes what it writes on the canvas.
await page.addInitScript(() => {
  const {fillText} = CanvasRenderingContext2D.prototype;
  window.painted = new Set();
  CanvasRenderingContext2D.prototype.fillText = function (text, x, y) {
    window.painted.add(String(text));
    fillText.call(this, text, x, y);
  };
});

try {
  // It opens at the first wrong step, which is here that of the violation, and says so.
  await page.goto(address);
  await page.locator('.story [aria-current]').first().waitFor();
  await settled('Loading the run…');
  const openTab = async name => {
    await page.locator('#tabs').getByRole('link', {name}).click();
    await page.waitForFunction(() => location.hash.includes('at=') && !document.body.classList.contains('busy'));
  };
  const run = await (await page.request.get(address + '/api/run')).json();
  const {at, host} = run.first;
  assert.match(await now(), new RegExp(`, host ${host}, step `));
  assert.equal(await page.locator('#host-h').textContent(), `Host ${host}`);
  assert.match(await page.locator('#outcome').textContent(), /^failed as expected$/);
  assert.match(await page.locator('#timeline svg').getAttribute('aria-label'), /compute\/correct-result fails at /);
  await page.locator('#lanes-status', {hasText: 'messages between'}).waitFor();
  const diagram = await page.locator('#lanes').boundingBox();
  assert.ok(diagram.width > 400 && diagram.height > 200, `the message diagram has no room: ${JSON.stringify(diagram)}`);
  const start = await fragment();
  await followCompute(page);
  await page.goBack();
  await page.locator('.story .marked[aria-current]').first().waitFor();
  await page.evaluate(() => document.querySelectorAll('#hostbody details').forEach(d => { d.open = true; }));
  const shown = await page.locator('main').innerText();
  assert.match(shown, /Journal heads\n+[0-9a-f]{64}/);
  assert.doesNotMatch(shown, /\[object|undefined|NaN/);
  await openTab('Verdicts');
  assert.match(await page.locator('#verdicts tbody tr').first().innerText(), /^compute\s+failed as expected/);
  assert.doesNotMatch(await page.locator('.steps').innerText(), /\b\d{19}\b/);

  // Every host has its number.
  await openTab('Network');
  await page.waitForFunction(() => window.painted.size > 0);
  const painted = await page.evaluate(() => [...window.painted]);
  assert.deepEqual(run.hosts.map((_, i) => String(i + 1)).filter(h => !painted.includes(h)), []);

  // A narrow timeline gives most room to a short active period, and keeps the labels of simultaneous failures apart.
  const crowded = await page.evaluate(async run => {
    const {Timeline} = await import('./timeline.js');
    const verdicts = ['delivery', 'convergence'].map(checker => ({checker, outcome: 'fail', at: run.end}));
    const box = document.getElementById('timeline').appendChild(document.createElement('div'));
    box.style.width = '380px';
    const timeline = new Timeline(box, {...run, calm: run.end / 10, verdicts});
    timeline.draw();
    const labels = [...box.querySelectorAll('text')].map(e => e.getBoundingClientRect());
    const overlap = (a, b) => a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
    box.remove();
    return {
      overlapping: labels.filter(a => labels.some(b => overlap(a, b))).length,
      activePercent: Math.round(100 * timeline.x(run.end / 10) / 380),
      times: [1e9, 9e9].map(ns => Math.round(timeline.time(timeline.share(ns)))),
    };
  }, run);
  assert.deepEqual(crowded, {overlapping: 0, activePercent: 80, times: [1e9, 9e9]});

  // Forward and back with the keyboard: the same state again, and an address for each step.
  const panel = () => page.locator('#hostbody').textContent();
  const before = await panel();
  await press('ArrowRight');
  const step = await fragment();
  assert.match(step, /&event=/);
  assert.notEqual(step, start);
  assert.notEqual(await panel(), before);
  await press('ArrowRight');
  await press('ArrowLeft');
  assert.equal(await fragment(), step);
  await press('ArrowLeft');
  assert.equal(await panel(), before);
  await press('Shift+ArrowRight');
  assert.match(await fragment(), new RegExp(`^#at=${Math.floor(at / 1e9) + 1}\\.`));
  await press('End');
  assert.match(await now(), /step ([\d,]+) of \1/);
  await press('Home');
  assert.match(await now(), /step 1 of /);

  // A link names the moment: another page that is opened with it shows the same.
  const other = await page.context().newPage();
  await other.goto(address + '/' + step);
  await other.waitForFunction(() => /step/.test(document.getElementById('now').textContent));
  await page.goto(address + '/' + step);
  await page.waitForFunction(want => location.hash === want && !document.body.classList.contains('busy') && !/step 1 of/.test(document.getElementById('now').textContent), step);
  assert.equal(await other.locator('#hostbody').textContent(), await panel());
  await other.close();

  // Searching from the keyboard, and following what was found.
  await page.locator('h1').click();
  await page.keyboard.press('/');
  assert.equal(await page.evaluate(() => document.activeElement.id), 's-text');
  await page.selectOption('#s-kind', 'authored');
  await page.locator('#s-host').fill(String(host));
  await page.keyboard.press('Enter');
  await page.waitForSelector('#results table');
  assert.match(await page.locator('#found').textContent(), /^\d+ events?/);
  let was = await now();
  await page.locator('#results tbody th a').last().click();
  await settled(was);
  assert.match(await page.locator('#hostbody .effects').innerText(), /note authored/);

  // A verdict's link leads to its instant; a click in the picture to a host.
  was = await now();
  await openTab('Verdicts');
  await page.locator('#verdicts tbody a').first().click();
  await settled(was);
  assert.match(await fragment(), new RegExp(`^#at=${Math.floor(at / 1e9)}\\.\\d+s&host=${host}`));
  was = await now();
  await page.getByRole('button', {name: 'Deselect host'}).click();
  await settled(was);
  assert.equal(await page.locator('#host-h').textContent(), 'No host selected');
  await press('ArrowLeft');
  assert.match(await now(), /host \d+ /);
  await openTab('Network');
  const box = await page.locator('#canvas').boundingBox();
  let chosen = '';
  for (let i = 0; i < 400 && !chosen; i++) { // somewhere there are hosts
    await page.mouse.move(box.x + box.width * (.05 + .9 * (i % 20) / 20), box.y + box.height * (.05 + .9 * Math.floor(i / 20) / 20));
    if (await page.locator('#tip').isVisible()) chosen = (await page.locator('#tip').textContent()).match(/^host (\d+)/)[1];
  }
  assert.ok(chosen, 'no host is under the pointer anywhere');
  was = await now();
  await page.mouse.down(); await page.mouse.up();
  await settled(was);
  assert.equal(await page.locator('#host-h').textContent(), `Host ${chosen}`);

  // What is wrong is said, and the page goes on.
  await page.locator('#at').fill('yesterday');
  await page.keyboard.press('Enter');
  await page.waitForSelector('#error:not([hidden])');
  assert.match(await page.locator('#error').textContent(), /is not a time/);
  assert.equal(wrong.splice(0).filter(w => !/400/.test(w)).length, 0);
  await page.locator('h1').click();
  await press('ArrowRight');
  assert.equal(await page.locator('#error').isHidden(), true);

  // Names and roles, as a screen reader is told them.
  const tree = await page.locator('body').ariaSnapshot();
  for (const want of [/- banner:/, /- main:/, /- contentinfo:/, /heading "Timeline" \[level=2\]/, /heading "Network" \[level=2\]/, /heading "Cause" \[level=2\]/, /slider "Time"/, /button "Forward ▸"/, /button "◂ Back"/,
    /textbox "go to time"/, /spinbutton "host"/, /navigation "Panels"/, /img "Network"/, /columnheader "step"/, /table "Hosts by region"/, /table "Steps [\d,]+ to/, /region "Steps of host \d+"/, /list "Legend"/, /- status/]) {
    assert.match(tree, want);
  }
  const nameless = await page.evaluate(() => [...document.querySelectorAll('a, button, input, select, summary')].filter(e =>
    !((e.matches('select') ? '' : e.textContent.trim()) || [...e.labels ?? []].some(l => [...l.childNodes].some(n => n.nodeType === 3 && n.data.trim())) || e.getAttribute('aria-label'))).map(e => e.outerHTML));
  assert.deepEqual(nameless, []);
  assert.equal(await page.locator('table').count(), await page.locator('table:has(caption):has(th[scope=col])').count());

  // The tab key reaches everything in the order of the page, and shows where it is.
  await page.goto(address + '/' + start);
  await page.reload();
  await page.waitForFunction(() => /step/.test(document.getElementById('now').textContent));
  const order = [];
  for (let i = 0; i < 12; i++) {
    await page.keyboard.press('Tab');
    order.push(await page.evaluate(() => document.activeElement.id || document.activeElement.tagName));
    assert.equal(await page.evaluate(() => getComputedStyle(document.activeElement).outlineStyle !== 'none'), true, `${order.at(-1)} does not show that it is focused`);
  }
  assert.deepEqual(order, ['skip', 'first', 'minus', 'back', 'forward', 'plus', 'last', 'at', 'host', 'nohost', 'copy', 'A']);

  // Light and dark, from 420 pixels on, nothing is wider than the page.
  await openTab('Network');
  for (const width of [420, 800, 1600]) {
    for (const colorScheme of ['light', 'dark']) {
      await page.emulateMedia({colorScheme});
      await page.setViewportSize({width, height: 900});
      await page.waitForFunction(w => Math.abs(document.getElementById('canvas').getBoundingClientRect().width - w) < w, width);
      assert.equal(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), true, `at ${width} pixels the page is ${await page.evaluate(() => document.documentElement.scrollWidth)} wide`);
      const [paper, ink] = await page.evaluate(() => ['backgroundColor', 'color'].map(p => getComputedStyle(document.querySelector('section'))[p].match(/\d+/g).reduce((a, b) => a + +b, 0)));
      assert.equal(paper > ink, colorScheme === 'light');
    }
  }

  assert.deepEqual(asked.filter(u => new URL(u).origin !== address), []);
  assert.deepEqual(wrong, []);
  console.log(`${asked.length} requests, all to ${address}`);

  for (const [target, follow] of [[convergenceAddress, followConvergence], [policyAddress, followPolicy]]) {
    await replacePage();
    await page.goto(target);
    await follow(page);
    assert.deepEqual(asked.filter(u => new URL(u).origin !== target), []);
    assert.deepEqual(wrong, []);
  }

  await replacePage();
  await checkApps(page, appsAddress);
  assert.deepEqual(asked.filter(u => new URL(u).origin !== appsAddress), []);
  assert.deepEqual(wrong, []);

  await replacePage();
  await checkRecording(page, recordingAddress);
  assert.deepEqual(asked.filter(u => new URL(u).origin !== recordingAddress), []);
  assert.deepEqual(wrong, []);

  // The report: the verdict, every failure, the replay command and the timeline are on the first screen, and no counter is.
  await replacePage();
  await page.goto(pathToFileURL(report).href);
  assert.equal(await page.locator('.problem').count(), 3);
  for (const part of ['h1', '.summary', '.problem >> nth=2', '.commands', '.timeline svg[role=img]:visible >> nth=0']) {
    const {y, height} = await page.locator(part).boundingBox();
    assert.ok(y + height <= 900, `${part} ends ${y + height} pixels down the page`);
  }
  assert.equal(await page.locator('table.counters:visible').count(), 0);
  await page.locator('summary', {hasText: 'conservation'}).press('Enter');
  assert.match(await page.getByRole('row', {name: /reliability/}).innerText(), /not the share delivered/);
  await page.evaluate(() => document.querySelectorAll('details').forEach(d => { d.open = true; }));
  for (const width of [360, 800]) {
    await page.setViewportSize({width, height: 900});
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), width);
    assert.equal(await page.getByRole('img', {name: /^Operations missing per replica/}).count(), 1);
  }
  assert.deepEqual(asked, [pathToFileURL(report).href]);
  assert.deepEqual(wrong, []);
} finally {
  await browser.close();
}
