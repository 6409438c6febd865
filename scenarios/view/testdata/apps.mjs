// Opens a host's applications in the viewer. page.mjs calls it with a page of its browser, and checks requests and errors.
import assert from 'node:assert/strict';

export async function checkApps(page, address) {
  const tab = name => page.locator('.app-tabs').getByRole('link', {name, exact: true});
  await page.goto(address + '/#at=1h&host=1');
  await page.getByRole('link', {name: 'Applications'}).click();
  for (const name of ['Overview', 'Hub', 'Editor', 'Messenger', 'Goals', 'Learn', 'Subscription', 'Links', 'Chat']) {
    await tab(name).click();
    await page.locator('.app-tabs [aria-current]', {hasText: name}).waitFor();
    assert.equal(await page.locator('#apps .app').count(), 1, await page.locator('#apps').innerText());
  }
  assert.ok(await page.locator('.list-messages .card').count() > 0);

  // A link on the map leads into the application of its element, and the address names that page.
  await tab('Links').click();
  await page.locator('.app-links td a[href*="app=chat"]').first().click();
  await page.locator('.app-chat .current').first().waitFor();
  assert.match(page.url(), /&app=chat&element=[0-9a-f]{66}$/);

  // The application stays open when the moment changes, and says why it has nothing to show.
  await page.keyboard.press('Home');
  assert.match(await page.locator('#apps .app-notice').innerText(), /^nobody is signed in on host 1|^host 1 .* opening its disk/);
  await page.keyboard.press('End');
  await page.locator('.app-chat').waitFor();
  await page.setViewportSize({width: 420, height: 900});
  await page.waitForFunction(() => document.documentElement.scrollWidth <= innerWidth);
  await tab('Close').click();
  await page.locator('.app').waitFor({state: 'detached'});
}
