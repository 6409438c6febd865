// Gives TipTap a DOM, and a clock that the histories advance. It must be imported before TipTap.
import {createRequire} from 'node:module';
import {resolve} from 'node:path';

const {JSDOM} = createRequire(resolve(process.env.NODE_PATH, 'jsdom'))('jsdom');
const {window} = new JSDOM('<body></body>', {pretendToBeVisual: true});
for (const name of ['window', 'document', 'navigator', 'Node', 'KeyboardEvent', 'getComputedStyle', 'requestAnimationFrame']) {
  Object.defineProperty(globalThis, name, {value: window[name], configurable: true});
}

export const clock = {now: 1e12};
Date.now = () => clock.now;
