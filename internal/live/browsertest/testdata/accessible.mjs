// Checks one screen with axe-core, wide and light, and narrow and dark.
import assert from 'node:assert/strict';
import {setTimeout as sleep} from 'node:timers/promises';
import {narrow, pinned, wide} from './team.mjs';

/** Runs in a page that has axe-core. */
export function violations() {
  const rules = {'label-content-name-mismatch': {enabled: true}}; // it is experimental, and so off by default
  return globalThis.axe.run({rules, resultTypes: ['violations'], preload: false}).then(({violations}) => violations
    .filter(({impact}) => impact === 'serious' || impact === 'critical')
    .flatMap(({id, nodes}) => nodes.map(({html, any}) => `${id}: ${html.slice(0, 110)} ${any[0]?.message.slice(0, 130) ?? ''}`)));
}

/** It calls `atEachWidth` before each screenshot, and leaves the page wide. */
export async function assertAccessible(user, name, atEachWidth) {
  const {page} = user;
  if (!await page.evaluate(() => 'axe' in globalThis)) await page.evaluate(pinned('axe-core').source);
  for (const [size, colorScheme] of [[narrow, 'dark'], [wide, 'light']]) {
    await page.setViewportSize(size);
    await page.emulateMedia({colorScheme});
    await sleep(200);
    await atEachWidth?.();
    await user.look(`${name}-${size.width}`);
    assert.deepEqual(await page.evaluate(violations), [], `${name} at ${size.width} px`);
    assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} scrolls sideways`);
  }
}
