// What the tests of a team's everyday work share.
import assert from 'node:assert/strict';
import {readFileSync} from 'node:fs';
import {createRequire} from 'node:module';
import {until} from './harness.mjs';
import {User} from './user.mjs';

/** Loads one of the packages that node/browser pins. */
export const pinned = createRequire(new URL('../../../../node/browser/', import.meta.url));

export const wide = {width: 1100, height: 720}, narrow = {width: 390, height: 760};

/** Opens a sealed space with its owner and a member. */
export async function ownerAndMember(live, launch) {
  const ann = await User.open('ann', live.admin, launch);
  await ann.page.setViewportSize(wide);
  await ann.setName('Ann Lee');
  const bob = await User.open('bob', await ann.invite({note: 'Bob'}), launch);
  await bob.page.setViewportSize(wide);
  await bob.setName('Bób Stone');
  await ann.role('list', 'Members').getByText('Bób Stone').waitFor();
  return [ann, bob];
}

/** Makes a write, and returns the element that it creates. Elements are in hexadecimal, as the fields that `elements` names. */
export const make = (user, request, fields, elements = {}) => user.page.evaluate(async ([request, fields, elements]) => {
  for (const [name, id] of Object.entries(elements)) fields[name] = Uint8Array.fromHex(id);
  return `${(await globalThis.lgos.write(request, fields)).body.op.toHex()}00`;
}, [request, fields, elements]);

export const visit = (user, route) => user.page.evaluate(route => { location.hash = `#/${route}`; }, route);

/** Returns the part of the address after its space. */
export const routeOf = user => user.page.evaluate(() => location.hash.split('/').slice(2).join('/'));

export const node = (type, ...content) => ({type, content: content.map(part => typeof part === 'string' ? {type: 'text', text: part} : part)});

export const makeDocument = (user, title, ...blocks) => make(user, 'create_document', {title, content: JSON.stringify(node('doc', ...blocks))});

export async function openDocument(user, id, text) {
  await visit(user, `documents/${id}`);
  await user.role('textbox', 'Document text').getByText(text).first().waitFor();
}

export const attach = (user, ...files) => user.page.locator('.composer input[type=file]')
  .setInputFiles(files.map(([name, buffer]) => ({name, mimeType: 'application/octet-stream', buffer})));

/** Presses a button, and returns the bytes that the browser then saves. */
export async function download(user, button) {
  const [saved] = await Promise.all([user.page.waitForEvent('download'), user.role('button', button).press('Enter')]); // a notice may cover it
  return readFileSync(await saved.path());
}

export const hasValue = (field, want) => until(`a field has ${want}`, async () => await field.inputValue() === want);

/** Runs the steps in turn, also after one has failed, and then fails if any has. STEPS=NAME,… leaves out the others. */
export async function runSteps(steps, users) {
  const failures = [];
  for (const step of steps.filter(({name}) => process.env.STEPS?.split(',').includes(name) ?? true)) {
    try {
      await step(...users);
    } catch (error) {
      failures.push(step.name);
      console.error(`${step.name}:`, error);
      for (const user of users) await user.look(`failed-${step.name}-${user.profile.name}`);
    }
  }
  assert.deepEqual(failures, []);
}
