// Opens the reports that TestRunReportsInChromium has written into a folder.
import assert from 'node:assert/strict';
import {withPage, assertAccessible, closeBrowser} from '../../../internal/testkit/pagetest/page.mjs';

const [folder] = process.argv.slice(2);

async function assertOnFirstScreen(locator) {
  const {y, height} = await locator.boundingBox();
  assert.ok(y + height <= 768, `${locator} ends ${y + height} pixels down the page`);
}

try {
  await withPage(`${folder}/pass/report.html`, async page => {
    assert.match(await page.locator('.timeline figcaption').first().innerText(), /the last fault.*None was overdue/);
    await assertOnFirstScreen(page.getByRole('img', {name: /^Faults/}).first());
    await assertAccessible(page, 'run-pass');
    await page.evaluate(() => document.querySelectorAll('details').forEach(d => { d.open = true; }));
    const clipped = await page.locator('.scroll').evaluateAll(all => all.filter(e => e.scrollWidth > e.clientWidth).map(e => e.ariaLabel));
    assert.deepEqual(clipped, []);
    await page.emulateMedia({colorScheme: 'dark'});
    await assertAccessible(page, 'run-pass-dark');
    await page.setViewportSize({width: 360, height: 740});
    assert.equal(await page.getByRole('img', {name: /^Latency of requests/}).count(), 1);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360);
  });

  await withPage(`${folder}/canary/report.html`, async page => {
    await assertOnFirstScreen(page.getByText('lgos-sim shrink .'));
    const more = page.locator('.problem summary');
    const count = parseInt(await more.innerText());
    await more.click();
    assert.equal(await page.locator('.later li:visible').count(), count);
    await assertAccessible(page, 'run-canary');
  });

  await withPage(`${folder}/batch/report.html`, async page => {
    const findings = page.locator('.findings .problem');
    assert.equal(await findings.count(), 2);
    assert.match(await findings.nth(1).innerText(), /split\.yaml:16 in 2 of 2 runs[^]*Seeds: 1, 2/);
    await assertAccessible(page, 'run-batch');
    await findings.nth(1).getByRole('link', {name: 'explain.html'}).click();
    await page.getByText('assertions/line-16').first().waitFor();
    assert.match(page.url(), /split-1\/explain\.html$/);
  });
} finally {
  await closeBrowser();
}
