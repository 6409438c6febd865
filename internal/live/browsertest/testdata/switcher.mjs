// Uses several spaces through the page's controls.
import {until} from './harness.mjs';

export const spaceOf = user => user.page.evaluate(() => Uint8Array.fromBase64(globalThis.lgos.spaceID).toHex());

export const brand = user => user.page.locator('.brand > button');

export const isIn = (user, name) => brand(user).getByText(name, {exact: true}).waitFor();

export const settled = user => until('all is durable', () => user.page.evaluate(() => globalThis.lgos.settle()));

/** Chooses a space in the switcher. */
export async function pick(user, name) {
  await brand(user).click();
  await user.role('list', 'Your spaces').getByRole('link').filter({has: user.page.getByText(name, {exact: true})}).click();
}

/** Goes to an address, and waits until the tab shows its space. */
export async function open(user, space, route) {
  await user.page.evaluate(address => { location.hash = address; }, `#/${space}/${route}`);
  await until('the tab shows the space', async () => await spaceOf(user) === space && await brand(user).count() > 0);
}

/** Asks for a project space. */
export async function found(user, name) {
  await brand(user).click();
  const switcher = user.role('dialog', 'Your spaces');
  await switcher.getByText('Create a space').click();
  await switcher.getByLabel('Name of the new space').fill(name);
  await switcher.getByRole('button', {name: 'Create'}).click();
}
