// Bob and Cat lend their devices to Ann's agent. The Go test checks the recordings.
import assert from 'node:assert/strict';
import {inspect, keepRecordings, screen} from './forms.mjs';
import {ready, startLive, test} from './harness.mjs';
import {all, User} from './user.mjs';

const lends = user => user.role('checkbox', 'Lend this device to the other members');
const jobs = user => user.role('list', 'Jobs on this device');
const downloads = user => user.profile.requested.filter(path => path.startsWith('/models/'));

async function suggestLinks(ann, method) {
  await ann.go('Goals');
  await ann.role('link', 'Fix the car').first().click();
  await screen(ann, 'Dashboard');
  await ann.press('Suggest links');
  const card = ann.role('note', 'Suggested links');
  await card.getByText(method).waitFor();
  return card;
}

async function lend(user, device) {
  await user.go('Settings');
  await user.page.getByLabel('Run models on').selectOption(device);
  await user.press('Get Meaning');
  await user.role('dialog', 'Download 479.7 MB?').waitFor();
  await user.press('Cancel');
  assert.deepEqual(downloads(user), []);

  await user.press('Get Meaning');
  await user.press('Download');
  await user.page.getByRole('progressbar').waitFor();
  await user.look('lending-download');
  await user.role('button', 'Remove Meaning').waitFor();
  await user.role('checkbox', 'Agents').uncheck();
  await user.role('spinbutton', 'Share of time, %').fill('90');
  await user.press('Save limits');
  await user.role('button', 'Save limits').and(user.page.locator(':disabled')).waitFor();
  await lends(user).check();
}

/** The user's own device classifies and searches across languages. */
async function useOwnModel(user) {
  await user.go('Chat');
  await user.enter('New channel', 'food');
  await user.page.getByRole('heading', {name: 'food'}).waitFor();
  await user.enter('New channel', 'engineering');
  await user.page.getByRole('heading', {name: 'engineering'}).waitFor();
  for (const text of ['The build is broken after the merge.', 'Сборка падает после слияния веток.', 'Where shall we have lunch?']) await user.say(text);
  await user.press('Summarize');
  await user.page.getByRole('note').getByText("text: SumBasic's extract; classes: multilingual MiniLM").waitFor();
  await user.role('note', 'Other channels').getByRole('link', {name: 'food'}).waitFor();
  await inspect(user, 'lending-chat');
  await user.press('Search');
  await user.role('searchbox', 'Search messages').fill('где пообедать');
  await user.press('By meaning');
  await user.page.getByText('closest in meaning first').waitFor();
  assert.match(await user.role('complementary', 'Search').getByRole('listitem').first().innerText(), /lunch/);
}

await test(async () => {
  const live = await startLive({flags: ['--record', 'beacon']});
  const users = await all([['ann', live.admin], ['bob', live.invite], ['cat', live.invite]],
    ([name, link]) => User.open(name, link, {record: true, webgpu: name === 'bob'}));
  const [ann, bob, cat] = users;
  await all(users, user => ready(user.page));
  await ann.go('Goals');
  for (const title of ['Ремонт машины', 'Bake a cake', 'Fix the car']) await ann.enter('New goal', title);
  await (await suggestLinks(ann, 'shared words')).getByText('Nothing else here seems related.').waitFor();

  await lend(bob, 'webgpu');
  await lend(cat, 'auto');
  await ann.go('Settings');
  await ann.role('checkbox', "Run my agents' model on other members' devices").check();
  await ann.page.getByText('Devices are lent by 2 other members.').waitFor();
  const card = await suggestLinks(ann, 'multilingual MiniLM');
  assert.deepEqual(await card.getByRole('link').allTextContents(), ['Ремонт машины']);
  await card.scrollIntoViewIfNeeded();
  await ann.look('lending-hint');
  await ann.press('Link to Ремонт машины');
  await card.getByText('Linked').waitFor();
  assert.deepEqual(downloads(ann), []);
  await jobs(bob).getByText(/on WebGPU$/).waitFor();
  await jobs(cat).getByText(/on the CPU$/).waitFor();
  await jobs(bob).scrollIntoViewIfNeeded();
  await inspect(bob, 'lending-settings');

  await useOwnModel(cat);
  await cat.go('Settings');
  await lends(cat).uncheck();
  await cat.press('Remove Meaning');
  await cat.role('button', 'Get Meaning').waitFor();
  await ann.go('Settings');
  await ann.page.getByText('lent by 1 other member, so agents run here').waitFor();
  const status = await bob.page.evaluate(() => globalThis.lgos.read('compute_status'));
  assert.deepEqual([status.consent, status.share, status.kinds.includes('agent')], [true, 90, false]);
  await keepRecordings(users);
});
