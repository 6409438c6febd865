// Goes from the top of a page to the explanation of each finding. Arguments: the page, and the checkers that failed.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {assertAccessible, closeBrowser, screenshot, withPage} from '../../../testkit/pagetest/page.mjs';

const [file, ...checkers] = process.argv.slice(2);

await withPage(file, async page => {
  await screenshot(page, 'triage');
  const findingOf = checker => page.locator('.finding', {has: page.locator('summary b', {hasText: new RegExp(`^${checker}/`)})});
  for (const checker of checkers) {
    const row = await findingOf(checker).locator('summary').boundingBox();
    assert.ok(row.y + row.height <= 768, `the finding of ${checker} is not on the first screen`);
  }
  for (const checker of checkers) {
    const finding = findingOf(checker);
    const story = finding.locator('.story'), diagram = finding.locator('.diagram svg');
    assert.ok(!await story.isVisible(), `the finding of ${checker} hides the others`);
    await finding.locator('summary').click(); // the only click
    assert.ok(await story.isVisible() && await diagram.isVisible(), `one click does not show the explanation of ${checker}`);
    await screenshot(page, `triage-${checker}`);

    const property = await finding.locator('summary b').textContent();
    assert.match(await story.textContent(), new RegExp(`^fails   ${property}: `, 'm'), `the explanation is not that of ${property}`);
    assert.match(await story.textContent(), new RegExp(`fails the ${checker} check`));
    assert.match(await finding.locator('.commands').textContent(), /lgos-sim replay .*plan\.yaml/);
    const plan = await finding.getByRole('link', {name: 'plan', exact: true}).evaluate(link => link.href);
    assert.match(readFileSync(new URL(plan), 'utf8'), /lgos-sim-plan:/);
    const foreignMarkers = await diagram.evaluate(svg => [...svg.querySelectorAll('[marker-end]')]
      .map(line => line.getAttribute('marker-end').slice('url(#'.length, -1))
      .filter(id => !svg.contains(document.getElementById(id))));
    assert.deepEqual(foreignMarkers, [], 'an arrowhead belongs to another diagram, and would not be drawn');
    await finding.locator('summary').click();
  }

  // axe-core takes seconds for the lists of hundreds of names, whose styles the other tables share.
  await page.evaluate(() => document.querySelectorAll('details:not(.reach, #undecided)').forEach(fold => fold.open = true));
  await assertAccessible(page, 'triage-open');
});
await closeBrowser();
