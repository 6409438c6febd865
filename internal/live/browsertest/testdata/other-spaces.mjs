// What the tests of a user with several spaces share.
import {until} from './harness.mjs';
import {brand, found, isIn, pick, spaceOf} from './switcher.mjs';
import {make, visit} from './team.mjs';

export const hasDisk = (user, space) => user.page.evaluate(async name => (await indexedDB.databases()).some(d => d.name === name), `lgos-node-${space}`);

/** Waits until the switcher's button says some things beside its name, and nothing else. */
export const isMarked = (user, ...marks) => until(`the switcher's marks are [${marks}]`,
  async () => await brand(user).getAttribute('title') === ['Switch spaces', ...marks].join('. '));

export const news = 'News in 1 other space', needed = 'You are needed in 1 other space';

export async function switchTo(user, name) {
  await pick(user, name);
  await user.role('dialog', 'Your spaces').waitFor({state: 'detached'});
  await isIn(user, name);
}

/** Founds a space with a channel, and opens that. It returns the ids of both. */
export async function foundWithChannel(user, name) {
  await found(user, name);
  await isIn(user, name);
  const channel = await make(user, 'create_channel', {name: 'general'});
  await visit(user, `chat/${channel}`);
  return {space: await spaceOf(user), channel};
}

/** Has a user of another space follow an admin's invitation. */
export async function bringIn(admin, user, name) {
  await user.page.goto(await admin.invite({note: user.profile.name}));
  await isIn(user, name);
}

/** Waits until the page has taken in an answer to a request that it makes from now on. It asks again only after that. */
export async function askedAgain(user) {
  const isForNews = request => request.url().endsWith('/activity') && request.postDataJSON().members.length > 1; // a drop names one space
  for (let i = 0; i < 2; i++) await user.page.waitForRequest(isForNews);
}
