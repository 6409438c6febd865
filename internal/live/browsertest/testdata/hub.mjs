// Bob watches the Hub while Ann works, and both keep a feed. The Go test checks the recordings.
import assert from 'node:assert/strict';
import {annAndBob, becomes, field, inspect, keepRecordings, makeGuest, markup} from './forms.mjs';
import {test, until} from './harness.mjs';
import {routeOf} from './team.mjs';
import {pressAndFocus} from './user.mjs';

const card = (user, title) => user.role('region', title);
const link = (scope, name) => scope.getByRole('link', {name, exact: true});
const events = user => user.role('list', 'Events').getByRole('listitem');
const tab = (user, name) => link(user.role('navigation', 'Parts of the Hub'), name).click();

/** Ann works in the other applications, whose screens have tests of their own. Returns the ids of what she has made. */
const work = (ann, bob) => ann.page.evaluate(async ([bob, markup]) => {
  const make = async (request, fields) => Uint8Array.of(...(await globalThis.lgos.write(request, fields)).body.op, 0);
  const now = new Date(), today = Date.UTC(now.getFullYear(), now.getMonth(), now.getDate()) / 86_400_000;
  const goal = await make('create_goal', {title: 'Launch the site'});
  const task = (title, fields) => make('create_task', {title, part_of: goal, ...fields});
  await task('Choose a name', {status: 'done', deadline: today - 5});
  const write = await task('Write the texts', {deadline: today});
  await make('add_dependency', {task: await task('Publish', {}), depends_on: write});
  await task('Take photos', {deadline: today + 1});
  await task('Celebrate', {deadline: today + 30});
  const course = await make('create_course', {title: 'Onboarding'});
  await make('create_lesson', {module: await make('create_module', {course, title: 'Basics'}), title: 'First steps'});
  const document = await make('create_document', {title: markup});
  const channel = await make('create_channel', {name: 'launch'});
  const room = await make('create_room', {title: 'Standup', kind: 'guild', channel: await make('create_channel', {name: 'standup'})});
  await make('register_device', {name: 'Laptop'});
  await make('join_call', {call: await make('start_call', {room, title: 'Morning call'})});
  await make('send_message', {channel, text: 'The texts are late, can you help, @Bob?', mentions: [Uint8Array.fromHex(bob)]});
  return Object.fromEntries(Object.entries({goal, course, document, channel, room}).map(([name, id]) => [name, id.toHex()]));
}, [bob, markup]);

async function dashboard(ann, bob) {
  await bob.go('Hub');
  await card(bob, 'Goals').getByText('No goals yet').waitFor();
  const ids = await work(ann, await bob.identity());
  await card(bob, 'Goals').getByText('1 of 5 tasks').waitFor();
  await becomes('the urgent tasks are listed', () => card(bob, 'Tasks due or blocked').getByRole('listitem').allTextContents().then(all => all.map(text => text.replace(/\s+/g, ' ').trim())),
    ['Write the texts Overdue', 'Take photos Due today', 'Publish Blocked']);
  await card(bob, 'Unread').getByText('1 mention').waitFor();
  await link(card(bob, 'Active calls'), 'Standup').waitFor();
  await inspect(bob, 'chat-hub');

  for (const [title, name, route] of [
    ['Goals', 'Launch the site', `goals/${ids.goal}`],
    ['Tasks due or blocked', 'Publish', `goals/${ids.goal}`],
    ['Recent documents', markup, `documents/${ids.document}`],
    ['Courses', 'Onboarding', `learn/${ids.course}`],
    ['Active calls', 'Standup', `messenger/${ids.room}`],
    ['Activity by project', '#launch', `chat/${ids.channel}`],
  ]) {
    await link(card(bob, title), name).click();
    await becomes(`${name} is open`, () => routeOf(bob), route);
    await bob.page.goBack();
  }

  await link(bob.role('list', 'Activity'), 'Morning call').click();
  await becomes('the room of the call is open', () => routeOf(bob), `messenger/${ids.room}`);
  await bob.page.goBack();

  const mention = bob.role('list', 'Notifications').getByRole('listitem').filter({hasText: 'Mentions you'});
  await mention.getByRole('link', {name: 'The texts are late'}).click();
  await bob.page.locator('article.target').filter({hasText: 'The texts are late'}).waitFor();
  await until('Bob has read the channel', async () => (await bob.page.title()).startsWith('Chat'));
  await bob.go('Hub');
  await card(bob, 'Unread').getByText('You have read everything').waitFor();
  await mention.waitFor({state: 'detached'});
}

async function feeds(ann, bob) {
  await tab(bob, 'Feeds');
  await bob.heading('No feeds yet');
  await bob.press('New feed');
  await bob.enter('Name of the feed', 'Mine');
  await bob.heading('Mine');
  assert.equal(await events(bob).filter({hasText: 'Write the texts'}).count(), 0);
  await bob.role('combobox', 'Something to follow').selectOption({label: 'Launch the site'});
  await bob.press('Follow');
  await events(bob).filter({hasText: 'created the task Write the texts'}).waitFor();
  await bob.press('Stop following Launch the site');
  await events(bob).filter({hasText: 'created the task Write the texts'}).waitFor({state: 'detached'});

  await ann.go('Hub');
  await tab(ann, 'Feeds');
  await ann.press('New feed');
  await field(ann.page, 'Name of the feed').fill('Web team');
  await ann.role('combobox', 'For whom').selectOption('team');
  await ann.role('checkbox', 'Bob').check();
  await inspect(ann, 'chat-hub-new-feed');
  await ann.press('Create the feed');
  await ann.heading('Web team');
  await becomes("Ann's list has the feed", () => ann.role('navigation', 'Feeds').getByRole('link').allTextContents(), ['Web team']);

  await link(bob.role('navigation', 'Feeds'), 'Web team').click();
  await bob.page.getByText('Team · Ann, Bob').waitFor();
  assert.equal(await bob.role('button', 'Delete the feed').count(), 0);
  await bob.press('Sign one now');
  await card(ann, 'Signed digests').getByText('Signed by Bob').waitFor();
  await card(ann, 'Signed digests').getByText('All events are covered').waitFor();
  await bob.press('Write a digest');
  await ann.page.locator('.sheet .hints').waitFor();
  await inspect(ann, 'chat-hub-feed');

  await ann.page.evaluate(() => Promise.all(Array.from({length: 30}, (_, i) => globalThis.lgos.write('create_task', {title: `Chore ${i}`}))));
  await becomes('the chores fill the first page', () => events(bob).filter({hasText: 'Chore'}).count(), 30);
  await bob.press('Older events');
  await events(bob).filter({hasText: 'created the goal Launch the site'}).waitFor();
  await bob.press('Newer events');

  await ann.press('Change the feed');
  await ann.role('checkbox', 'New things').uncheck();
  await ann.press('New feed');
  const nextName = ann.role('form', 'New feed').getByRole('textbox');
  await pressAndFocus(ann.role('button', 'Save the feed'), nextName);
  await ann.role('form', 'Settings of the feed').waitFor({state: 'detached'});
  assert.ok(await nextName.evaluate(input => input.matches(':focus')), 'the saved feed took the focus');
  await ann.press('Cancel');
  await becomes('the feed has no creations', () => events(bob).filter({hasText: 'created'}).count(), 0);
  await ann.press('Delete the feed');
  await bob.page.getByText('This feed was deleted').waitFor();

  await makeGuest(ann, 'Bob');
  await bob.role('button', 'New feed').waitFor({state: 'detached'});
}

await test(async () => {
  const users = await annAndBob();
  for (const step of [dashboard, feeds]) await step(...users);
  await keepRecordings(users);
});
