// What the tests of single sections share: two named users, and the page's fields and screens.
import assert from 'node:assert/strict';
import {ready, recordingStored, saveRecordings, startLive, until} from './harness.mjs';
import {all, User} from './user.mjs';

export const markup = '<img src=x onerror=alert(1)>';

/** Returns Ann, an admin, and Bob, a member. All nodes record. */
export async function annAndBob() {
  const live = await startLive({flags: ['--record', 'beacon']});
  const users = await all([['ann', live.admin], ['bob', live.invite]], ([name, link]) => User.open(name, link, {record: true}));
  await all(users, async (user, i) => {
    await user.page.setViewportSize({width: 1440, height: 860});
    await ready(user.page);
    await user.setName(['Ann', 'Bob'][i]);
  });
  return users;
}

export async function makeGuest(admin, name) {
  await admin.go('Members');
  await admin.role('combobox', `Role of ${name}`).selectOption('guest');
}

export async function keepRecordings(users) {
  await all(users, user => recordingStored(user.page));
  await all(users, user => saveRecordings(user, ['running']));
}

export const field = (scope, label) => scope.getByLabel(label, {exact: true});

export async function fill(scope, label, text) {
  await field(scope, label).fill(text);
  await field(scope, label).press('Enter');
}

export const choose = (scope, label, option) => field(scope, label).selectOption({label: option});

export const screen = (user, name) => user.role('group', 'Screens').getByRole('button', {name: new RegExp(`^${name}`)}).click();

/** Waits until a probe returns what is expected. */
export const becomes = (what, probe, expected) => until(what, async () => {
  assert.deepEqual(await probe(), expected);
  return true;
});

export const focused = user => user.page.evaluate(() => document.activeElement.ariaLabel ?? document.activeElement.textContent);

/** Checks that a screen fits a phone and has no user's markup as elements, and takes its screenshots. */
export async function inspect(user, name) {
  const {page} = user, desktop = page.viewportSize();
  assert.equal(await page.locator('main img[src=x]').count(), 0);
  await user.look(name);
  await page.setViewportSize({width: 375, height: 720});
  await page.emulateMedia({colorScheme: 'dark'});
  const wide = await page.locator('html, .sheet, .messages, .chat-panel-body, .record-page, .plan-form, .gantt').evaluateAll(parts => (
    parts.filter(part => part.checkVisibility({visibilityProperty: true}) && part.scrollWidth > part.clientWidth).map(part => part.className)));
  await user.look(`${name}-phone`);
  assert.deepEqual(wide, [], `${name} scrolls sideways on a phone`);
  await page.emulateMedia({colorScheme: 'light'});
  await page.setViewportSize(desktop);
}
