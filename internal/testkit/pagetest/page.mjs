// Opens the harness's pages in Chromium, for scripts that pagetest.Run starts. With SCREENSHOTS=FOLDER, it saves what a user sees.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {pathToFileURL} from 'node:url';

const thirdParty = name => createRequire(import.meta.url).resolve('../../../third_party/' + name);
const {chromium} = createRequire(import.meta.url)(thirdParty('playwright-core/index.js'));
const viewport = {width: 1366, height: 768};

let browser; // all pages of a script share it, since it is costly to start

/** Ends Chromium. A script calls it last. */
export async function closeBrowser() {
  await browser?.close();
  browser = undefined;
}

/**
 * Opens a file or an http address at 1,366 x 768 px, and calls `use` with playwright's page. It fails if the page logs an error or
 * a warning, opens a dialog, or asks for anything but its own file or its own server; such a request is not sent. A link may
 * lead to another file. `before` gets the page before it loads.
 */
export async function withPage(target, use, {before} = {}) {
  const address = /^(https?|file):/.test(target) ? new URL(target) : pathToFileURL(target);
  browser ??= await chromium.launch({
    executablePath: execFileSync('which', ['chromium'], {encoding: 'utf8'}).trim(),
    args: ['--no-sandbox', '--disable-dev-shm-usage'],
  });
  const context = await browser.newContext({viewport});
  context.setDefaultTimeout(120_000); // the machine may be busy with other tests
  const problems = [];
  const isOwn = url => address.protocol === 'file:' ? url.protocol === 'file:' : url.origin === address.origin;
  await context.route(url => !isOwn(url), route => route.abort());
  context.on('request', request => {
    const url = new URL(request.url());
    const isInline = ['data:', 'blob:'].includes(url.protocol);
    const isOtherFile = url.protocol === 'file:' && !request.isNavigationRequest();
    if (!isInline && (isOtherFile || !isOwn(url))) problems.push(`external request: ${url}`);
  });
  context.on('console', message => {
    if (['error', 'warning'].includes(message.type())) problems.push(`console: ${message.text()}`);
  });
  context.on('weberror', error => problems.push(`exception: ${error.error()}`));
  context.on('dialog', dialog => {
    problems.push(`dialog: ${dialog.message()}`);
    return dialog.dismiss();
  });
  try {
    const page = await context.newPage();
    await before?.(page);
    await page.goto(address.href);
    await use(page);
  } catch (error) {
    if (problems.length > 0) console.error(problems.join('\n')); // they may be the cause
    throw error;
  } finally {
    await context.close();
  }
  assert.deepEqual(problems, [], `${target} is not self-contained and quiet:\n${problems.join('\n')}`);
}

/** Runs in a page that has axe-core. */
async function seriousViolations() {
  const {violations} = await globalThis.axe.run({resultTypes: ['violations'], preload: false, iframes: false});
  return violations
    .filter(({impact}) => impact === 'serious' || impact === 'critical')
    .flatMap(({id, nodes}) => nodes.map(({html, failureSummary}) => `${id}: ${html.slice(0, 140)}\n${failureSummary}`));
}

/** Saves the screen as NAME.png if SCREENSHOTS is set. `options` are those of playwright's screenshot, such as fullPage. */
export async function screenshot(page, name, options = {}) {
  if (process.env.SCREENSHOTS) await page.screenshot({path: `${process.env.SCREENSHOTS}/${name}.png`, ...options});
}

/** Fails if axe-core has a serious or critical finding in the page as it is now, or if the page scrolls sideways. */
export async function assertAccessible(page, name) {
  await screenshot(page, name);
  if (!await page.evaluate(() => 'axe' in globalThis)) await page.evaluate(readFileSync(thirdParty('axe-core/axe.min.js'), 'utf8'));
  const violations = await page.evaluate(seriousViolations);
  assert.deepEqual(violations, [], `axe-core finds in ${name}:\n${violations.join('\n')}`);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} scrolls sideways`);
}
