// Checks pages without scripts: each opens offline and is accessible, and no label leaves its drawing.
import assert from 'node:assert/strict';
import {basename} from 'node:path';
import {withPage, assertAccessible, closeBrowser} from '../page.mjs';

for (const file of process.argv.slice(2)) {
  await withPage(file, async page => {
    await assertAccessible(page, basename(file, '.html'));
    const clipped = await page.$$eval('svg[role] text', labels => labels.filter(label => {
      const box = label.getBoundingClientRect();
      const frame = label.ownerSVGElement.getBoundingClientRect();
      return box.left < frame.left - 1 || box.right > frame.right + 1;
    }).map(label => label.textContent));
    assert.deepEqual(clipped, [], `${file}: clipped labels`);
  });
}
await closeBrowser();
