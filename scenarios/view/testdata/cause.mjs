// Goes from a violation to the step that signed its operation. page.mjs calls it with a page of its browser that has just
// opened a viewer, and checks requests and errors.
import assert from 'node:assert/strict';

/** Clicks the links that `route` yields, and checks that at most three lead to the step that signs the operation which it returns. */
async function follow(page, checker, route) {
  await page.setViewportSize({width: 1366, height: 768});
  await page.locator('.story [aria-current]').first().waitFor();
  let clicks = 0;
  const id = await route(async link => {
    clicks++;
    await link.click();
  });
  assert.match(id, /^[0-9a-f]{12}$/);
  assert.match(await page.locator('#story .failure').innerText(), new RegExp(`^${checker}/`));
  await page.locator('#hostbody .effects li', {hasText: `note authored ${id}`}).waitFor();
  assert.ok(clicks >= 1 && clicks <= 3, `${clicks} clicks`);
  for (const part of ['#moment', '#now', '#host-h', '.steps [aria-current]']) {
    const {y, height} = await page.locator(part).boundingBox();
    assert.ok(y >= 0 && y + height <= 768, `${part} is off the screen, from ${y} px on`);
  }
  console.log(`${checker}: clicks to the signing of ${id}: ${clicks}`);
}

/** Opens the operation that the violation names, and then its signing. */
async function throughOperation(page, click) {
  const operation = page.locator('#story .failure a.operation').first();
  const id = await operation.innerText();
  await click(operation);
  await click(page.getByRole('link', {name: /^Signed by /}));
  return id;
}

// The earliest violation of this run is of delivery, so the first click chooses convergence.
export const followConvergence = page => follow(page, 'convergence', async click => {
  await click(page.locator('.other-failures').getByRole('link', {name: 'convergence'}));
  await page.locator('.other-failures').getByRole('link', {name: 'delivery'}).waitFor();
  const id = await throughOperation(page, click);
  assert.match(await page.locator('.coverage').last().innerText(), /^At the end of the run, 4 of 5 hosts have it\.\s+received but not applied: host 3$/);
  return id;
});

export const followPolicy = page => follow(page, 'policy', click => throughOperation(page, click));

// The violation names the acceptance, so this follows a wrong result behind it.
export const followCompute = page => follow(page, 'compute', async click => {
  assert.match(await page.locator('.story [aria-current]').last().innerText(), /compute\.accept.*the first wrong step/s);
  const line = page.locator('.story li', {hasText: /Byzantine host \d+ signs result/}).first();
  await click(line.locator('a.step'));
  return line.locator('a.operation').innerText();
});
