// Steps through the recording of a real node. page.mjs calls it with a page of its browser, and checks requests and errors.
import assert from 'node:assert/strict';

export async function checkRecording(page, address) {
  await page.goto(address + '/#app=chat');
  await page.locator('.list-messages').getByText('a <b>recorded</b> message').waitFor();
  assert.equal(await page.locator('#title').innerText(), 'tab.lgoslife');
  assert.match(await page.locator('#why').innerText(), /private keys and the plaintext/);
  await page.keyboard.press('ArrowLeft');
  await page.keyboard.press('ArrowLeft');
  await page.locator('#now', {hasText: 'send_message'}).waitFor();
  await page.goto(address + '/#at=1h&host=2');
  await page.locator('#now', {hasText: 'host 2 was not recorded'}).waitFor();
}
