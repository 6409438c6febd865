// A good page passes, and each check fails on a page that breaks it. Argument: a folder for the pages.
import assert from 'node:assert/strict';
import {writeFileSync} from 'node:fs';
import {createServer} from 'node:http';
import {assertAccessible, closeBrowser, withPage} from '../page.mjs';

const folder = process.argv[2];
function check(body, use = () => {}) {
  writeFileSync(`${folder}/page.html`, `<!doctype html><html lang="en"><title>A page</title><main><h1>A page</h1>${body}</main></html>`);
  return withPage(`${folder}/page.html`, use);
}

await check('<p>Text</p>', async page => {
  assert.deepEqual(await page.evaluate(() => [innerWidth, innerHeight]), [1366, 768]);
  await assertAccessible(page, 'good');
  await page.evaluate(() => document.querySelector('p').style.width = '2000px');
  await assert.rejects(assertAccessible(page, 'wide'), /wide scrolls sideways/);
  await page.evaluate(() => document.querySelector('p').style.color = '#eee');
  await assert.rejects(assertAccessible(page, 'pale'), /color-contrast/);
});

let served = 0;
const server = createServer((request, response) => response.end(`${++served}`));
await new Promise(resolve => server.listen(0, '127.0.0.1', resolve));
writeFileSync(`${folder}/style.css`, '');
const bad = `<link rel="stylesheet" href="style.css"><img alt="" src="http://127.0.0.1:${server.address().port}/a.png">
  <script>console.error('logged'); alert('shown'); throw new Error('thrown')</script>`;
await assert.rejects(check(bad), ({message}) => {
  for (const want of [/external request: file:.*style.css/, /external request: http:.*a.png/, /console: logged/, /dialog: shown/, /exception: .*thrown/]) {
    assert.match(message, want);
  }
  return true;
});
assert.equal(served, 0, 'an external request was sent');
server.close();
await closeBrowser();
