// Makes words that occur nowhere else, and finds them in screens and files. Each goes by a name of small letters.
import {readdirSync, readFileSync, statSync} from 'node:fs';
import {join} from 'node:path';
import {setTimeout as sleep} from 'node:timers/promises';
import {until} from './harness.mjs';
import {visit} from './team.mjs';

export const typed = new Set();

export function word(name) {
  typed.add(name);
  return `zqx${name}xqz`;
}

export const wordsIn = (...texts) => [...new Set(texts.flatMap(text => text.match(/(?<=zqx)[a-z]+?(?=xqz)/g) ?? []))].sort();

export function wordsUnder(folder) {
  const files = readdirSync(folder, {recursive: true}).map(name => join(folder, name)).filter(path => statSync(path).isFile());
  return wordsIn(...files.map(path => readFileSync(path, 'latin1')));
}

/** The text may be behind a panel. */
export const shows = (user, text) => user.page.getByRole('main').getByText(text).first().waitFor({state: 'attached'});

/** Returns the words on a screen, also in its attributes and fields. */
export async function wordsOn(user, address) {
  await visit(user, address);
  await user.page.evaluate(() => globalThis.lgos.read('refresh_views'));
  await user.page.locator('main :is(h1, h2)').first().waitFor();
  await sleep(200); // for the views that the first one leads to
  await user.page.evaluate(() => globalThis.lgos.read('refresh_views'));
  return wordsIn(await user.page.evaluate(() => [document.documentElement.outerHTML, ...[...document.querySelectorAll('input, textarea')].map(e => e.value)].join()));
}

export async function wordsFound(user) {
  await user.go('Find');
  await user.role('searchbox', 'Words to find').fill('zqx');
  await user.press('Find');
  await shows(user, /^\d+ results?$/);
  return wordsIn(await user.page.getByRole('main').textContent());
}

/** Waits until the Hub and Find have all of some words, or none. */
export const listsOf = (user, has, ...names) => until(`the Hub and Find ${has ? 'have' : 'lack'} ${names}`, async () => {
  const lists = [await wordsOn(user, 'hub'), await wordsFound(user)];
  return lists.every(list => names.every(name => list.includes(name) === has));
});
