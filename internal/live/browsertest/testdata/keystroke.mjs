// Prints, as JSON, the milliseconds of CPU time that a key costs the renderer processes of a writer and of a reader, in a short
// and in a long document, on LGOS and on Yjs. Arguments: the bundle of keystroke-yjs.mjs, and the page's style sheet.
import {Profile, ready, startLive, test, until} from './harness.mjs';

const [yjsBundle, styles] = process.argv.slice(2);
const sizes = [36, 14_400], wordsPerParagraph = 36;
/** The documents take turns, so that other load on the machine affects both alike. The first round only warms up. */
const rounds = 4, keysPerRound = 40, entersPerRound = 6;

const paragraph = n => ({type: 'paragraph', content: [
  {type: 'text', text: `P${n}`, marks: [{type: 'bold'}]},
  {type: 'text', text: Array.from({length: wordsPerParagraph - 1}, (_, i) => ` w${(n * 31 + i * 7919) % 9973}`).join('')},
]});
const paragraphs = words => Array.from({length: words / wordsPerParagraph}, (_, n) => paragraph(n));
const editor = page => page.locator('.prose[contenteditable=true]');

/** Waits, without polling, until the paragraph that was typed into ends in a text and the page has painted that the edit is durable. */
const shown = (page, index, ending, count) => page.evaluate(([index, ending, count]) => new Promise(done => {
  const check = () => {
    const root = document.querySelector('.prose');
    const saved = ['durable', 'saved'].includes(document.querySelector('.save')?.dataset.state ?? 'saved');
    if (!saved || root.childElementCount !== count || !root.children[index].textContent.endsWith(ending)) return;
    observer.disconnect();
    requestAnimationFrame(() => setTimeout(done));
  };
  const observer = new MutationObserver(check);
  observer.observe(document.body, {childList: true, subtree: true, characterData: true});
  check();
}), [index, ending, count]);

async function lgos(profiles) {
  const live = await startLive();
  const pages = [await profiles[0].open(live.admin), await profiles[1].open(live.invite)];
  for (const page of pages) await ready(page);
  const ids = new Map();
  for (const words of sizes) {
    ids.set(words, await pages[0].evaluate(async ([title, blocks]) => {
      const content = blocks => JSON.stringify({type: 'doc', content: blocks});
      const {body} = await globalThis.lgos.write('create_document', {title, content: content(blocks.splice(0, 1))});
      const document = new Uint8Array([...body.op, 0]);
      const [{block}] = (await globalThis.lgos.read('view_document', {document})).blocks;
      while (blocks.length > 0) await globalThis.lgos.write('apply_block_op', {document, block, op: 'insert', content: content(blocks.splice(-30))});
      return document.toHex();
    }, [`${words} words`, paragraphs(words)]));
  }
  const open = async words => {
    for (const page of pages) await page.evaluate(id => { location.hash = `#/documents/${id}`; }, ids.get(words));
    for (const page of pages) await until('the document is open', async () => await page.locator('input.title').inputValue() === `${words} words`);
  };
  return {pages, open};
}

/** The same editor and styles. Updates go by way of this script, and are neither signed nor stored. */
async function yjs(profiles) {
  const pages = [await profiles[0].open('about:blank'), await profiles[1].open('about:blank')];
  for (const [i, page] of pages.entries()) {
    await page.exposeFunction('send', (name, update) => void pages[1 - i].evaluate(args => globalThis.receive(...args), [name, update]));
    await page.addStyleTag({path: styles});
    await page.addScriptTag({path: yjsBundle});
  }
  for (const words of sizes) await pages[0].evaluate(args => globalThis.create(...args), [words, paragraphs(words)]);
  const open = async words => {
    for (const page of pages) await until('the document has arrived', () => page.evaluate(name => globalThis.show(name), words));
  };
  return {pages, open};
}

const cpuTimes = profiles => Promise.all(profiles.map(async profile => (
  1000 * (await profile.processes()).filter(p => p.type === 'renderer').reduce((sum, p) => sum + p.cpuTime, 0))));

async function measure(name, start, metrics) {
  const profiles = [await Profile.launch(`${name}-writer`), await Profile.launch(`${name}-reader`)];
  const {pages, open} = await start(profiles);
  const counts = new Map(sizes.map(words => [words, words / wordsPerParagraph]));
  for (let round = 0; round < rounds; round++) {
    for (const words of sizes) {
      await open(words);
      let index = Math.floor(words / wordsPerParagraph / 2), typed = '';
      for (const page of pages) {
        await until('the text is shown', async () => await editor(page).evaluate(root => root.childElementCount) === counts.get(words));
        await editor(page).evaluate((root, index) => root.children[index].scrollIntoView({block: 'center'}), index);
      }
      await editor(pages[0]).evaluate((root, index) => {
        root.focus({preventScroll: true});
        getSelection().collapse(root.children[index], root.children[index].childNodes.length);
      }, index);
      const press = async key => {
        await pages[0].keyboard.press(key);
        if (key === 'Enter') {
          counts.set(words, counts.get(words) + 1);
          index++;
        }
        typed = key === 'Enter' ? '' : typed + key;
        for (const page of pages.toReversed()) await shown(page, index, typed, counts.get(words));
      };
      const time = async (what, keys) => {
        const before = await cpuTimes(profiles);
        for (const key of keys) await press(key);
        (await cpuTimes(profiles)).forEach((after, i) => {
          const unit = `${name}-${['writer', 'reader'][i]}-${what}-${words}-ms`;
          if (round > 0) metrics[unit] = (metrics[unit] ?? 0) + (after - before[i]) / keys.length / (rounds - 1);
        });
      };
      const letters = n => Array.from({length: n}, (_, i) => (i % 6 === 5 ? ' ' : 'abcdefg'[(i + round) % 7]));
      for (const key of letters(5)) await press(key);
      await time('key', letters(keysPerRound));
      await time('enter', Array(entersPerRound).fill('Enter'));
    }
  }
  for (const profile of profiles) await profile.close();
  for (const user of ['writer', 'reader']) {
    const [short, long] = sizes.map(words => metrics[`${name}-${user}-key-${words}-ms`]);
    metrics[`${name}-${user}-key-ratio`] = long / short;
  }
}

await test(async () => {
  const metrics = {};
  await measure('lgos', lgos, metrics);
  await measure('yjs', yjs, metrics);
  console.log(JSON.stringify(metrics));
});
