// Uses the page through its controls.
import assert from 'node:assert/strict';
import {Profile, unoptimized, until} from './harness.mjs';

/** A tab, used only as a person would use it. */
export class User {
  static async open(name, url, {record, ...launch} = {}) {
    const user = new User();
    user.profile = await Profile.launch(name, {...launch, args: [...unoptimized.args, ...launch.args ?? []]});
    user.page = await user.profile.open(url, {record});
    user.page.on('dialog', dialog => dialog.accept());
    return user;
  }

  role(role, name) {
    return this.page.getByRole(role, {name, exact: true});
  }

  /** On a phone, some sections are behind "More". */
  async go(section) {
    const sections = this.role('navigation', 'Sections'), link = sections.getByRole('link', {name: section});
    await sections.waitFor();
    if (!await link.isVisible()) await sections.getByRole('button', {name: 'More'}).click();
    await link.click();
  }

  async enter(field, text) {
    await this.role('textbox', field).fill(text);
    await this.role('textbox', field).press('Enter');
  }

  message(text, state) {
    const article = this.role('log', 'Messages').locator(state ? `article[data-state=${state}]` : 'article');
    return article.filter({has: this.page.getByText(text, {exact: true})}).waitFor();
  }

  async say(text, state = 'durable') {
    await this.enter('Message', text);
    await this.message(text, state);
  }

  messages() {
    return this.role('log', 'Messages').locator('.message-text').allTextContents();
  }

  /** Types at the end of the document. */
  async type(text) {
    await this.role('textbox', 'Document text').click();
    await this.page.keyboard.press('Control+End');
    await this.page.keyboard.insertText(text);
    await this.role('status', 'Save state').and(this.page.locator('[data-state=saved]')).waitFor();
  }

  document() {
    return this.role('textbox', 'Document text').innerText();
  }

  heading(name) {
    return this.role('heading', name).waitFor();
  }

  press(name) {
    return this.role('button', name).click();
  }

  identity() {
    return this.page.evaluate(() => globalThis.lgos.identity.toHex());
  }

  async setName(name) {
    await this.go('Members');
    await this.enter('Your name', name);
    await this.role('list', 'Members').getByRole('listitem').filter({hasText: 'You'}).getByText(name).waitFor();
  }

  /** Makes an invitation, and returns its link. */
  async invite({note, role = 'Member', uses = 1}) {
    await this.go('Members');
    await this.role('textbox', 'For whom').fill(note);
    await this.page.getByLabel('Joins as').selectOption({label: role});
    await this.role('spinbutton', 'Uses').fill(String(uses));
    const link = this.role('textbox', 'Invitation link');
    const earlier = await link.count() > 0 ? await link.inputValue() : '';
    await this.press('Make a link');
    return until('the page shows the link', async () => await link.inputValue() !== earlier && link.inputValue());
  }

  /** Saves a recovery file in the working folder, and returns its path. */
  async saveRecovery(passphrase) {
    await this.go('Settings');
    await this.page.getByLabel('New passphrase').fill(passphrase);
    await this.page.getByLabel('The same again').fill(passphrase);
    const [download] = await Promise.all([this.page.waitForEvent('download'), this.press('Save a recovery file')]);
    const path = `${this.profile.name}-${download.suggestedFilename()}`;
    await download.saveAs(path);
    return path;
  }

  async restore(file, passphrase) {
    await this.page.getByLabel('Recovery file').setInputFiles(file);
    await this.page.getByLabel('Its passphrase').fill(passphrase);
    await this.press('Restore');
  }

  /** Returns a field of the node's view_storage, which needs no role. */
  storage(field) {
    return this.page.evaluate(async field => Number((await globalThis.lgos.read('view_storage'))[field]), field);
  }

  /** Returns those of some texts that the node finds in a message, whatever the page shows and whatever the user's role. */
  canRead(texts) {
    return this.page.evaluate(async texts => {
      const counts = await Promise.all(texts.map(text => globalThis.lgos.read('query', {query: `Message[text~"${text}"] | count`})));
      return texts.filter((_, i) => counts[i].total > 0);
    }, texts);
  }

  /** With SCREENSHOTS=FOLDER, saves what the user sees. */
  async look(name) {
    if (process.env.SCREENSHOTS) await this.page.screenshot({path: `${process.env.SCREENSHOTS}/${name}.png`});
  }
}

/** Presses a button that a row shows only under the pointer. It hovers again if new content has moved the row away. */
export async function pressOnHover(row, name) {
  const button = row.getByRole('button', {name, exact: true});
  await until(`a row shows ${name}`, async () => {
    await row.hover();
    await button.evaluate(element => element.focus(), undefined, {timeout: 2000}); // the focus keeps it visible
    return button.isVisible();
  });
  await button.click();
}

/** Presses a button, and moves the focus to a field before the node can reply. */
export async function pressAndFocus(button, field) {
  await button.evaluate((pressed, next) => {
    pressed.click();
    next.focus();
  }, await field.elementHandle());
}

export const all = (users, action) => Promise.all(users.map(action));

/** Waits until all users are shown the same, with each of the parts exactly once. */
export const agree = (users, read, parts) => until(`all are shown ${parts.join(', ')}`, async () => {
  const shown = await all(users, read);
  for (const one of shown) assert.deepEqual(one, shown[0]);
  for (const part of parts) assert.equal(String(shown[0]).split(part).length, 2, `${part} once in ${shown[0]}`);
  return shown[0];
});
