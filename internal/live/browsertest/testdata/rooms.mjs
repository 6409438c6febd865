// Uses Messenger through the page's controls.
import assert from 'node:assert/strict';
import {until} from './harness.mjs';

export async function createRoom(user, title, kind) {
  await user.go('Messenger');
  await user.role('link', 'New room').click();
  await user.role('radio', kind).check();
  await user.enter('Title', title);
  await user.heading(title);
}

export async function addMember(user, name) {
  await user.press('Members');
  await user.page.getByLabel('New member').selectOption({label: name});
  await user.press('Add');
  await user.role('list', 'Room members').getByText(name).waitFor();
  await user.press('Conversation');
}

export const roomLink = (user, title) => user.role('navigation', 'Rooms').getByRole('link', {name: title});

export async function openRoom(user, title) {
  await user.go('Messenger');
  await roomLink(user, title).click();
  await user.heading(title);
}

export const participants = (user, count) => until(`the call has ${count} participants`, async () => (
  await user.role('list', 'Participants').getByRole('listitem').count() === count));

/** Takes screenshots at both sizes. The narrow page must not scroll sideways. */
export async function lookBoth(user, name) {
  const size = user.page.viewportSize();
  await user.look(name);
  await user.page.setViewportSize({width: 375, height: 720});
  await user.look(`${name}-phone`);
  assert.ok(await user.page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), `${name} scrolls sideways`);
  await user.page.setViewportSize(size);
}
