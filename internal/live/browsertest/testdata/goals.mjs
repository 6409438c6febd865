// Ann, an admin, and Bob, a member, plan a goal through the page. The Go test checks the recordings.
import assert from 'node:assert/strict';
import {annAndBob, becomes, choose, field, fill, focused, inspect, keepRecordings, makeGuest, markup, screen} from './forms.mjs';
import {setOffline, test} from './harness.mjs';
import {all} from './user.mjs';

const started = new Date();

/** Returns the value of a date field, some days from today. */
const inDays = days => new Date(Date.UTC(started.getFullYear(), started.getMonth(), started.getDate() + days)).toISOString().slice(0, 10);

const details = user => user.role('complementary', 'Details');
const card = (user, title) => user.role('listitem', title);
const figure = (user, label) => user.role('group', label).locator('dd').first().textContent();

async function openTask(user, title) {
  await screen(user, 'Board');
  await card(user, title).press('Enter');
  await becomes(`${title} is open`, () => field(details(user), 'Title').inputValue(), title);
}

async function addDependency(user, task, needed) {
  await openTask(user, task);
  await choose(details(user), 'New dependency', needed);
  await user.press('Add the dependency');
}

const comesAfter = (user, needed) => user.role('region', 'Comes after').getByRole('button', {name: needed, exact: true}).waitFor();

async function createPlan(ann, bob) {
  await all([ann, bob], user => user.go('Goals'));
  await ann.enter('New goal', 'Launch the site');
  await ann.heading('Launch the site');
  await bob.role('link', 'Launch the site').click();
  for (const title of ['Design', 'Biuld', 'Write the texts', 'Publish', markup]) await ann.enter('New task', title);

  await screen(ann, 'Dashboard');
  await ann.enter('New milestone', 'Beta');
  await fill(details(ann), 'Deadline', inDays(7));
  await ann.enter('New event', 'Photos arrive');
  await fill(details(ann), 'Date', inDays(2));
  await ann.press('Open goal');
  await choose(details(ann), 'Priority', 'High');
  await fill(details(ann), 'Deadline', inDays(9));

  // A denied change is explained, and the field shows what the node has.
  await bob.press('Open goal');
  await details(bob).getByText('Only its creator or an admin can change or delete this goal.').waitFor();
  assert.equal(await details(bob).locator('input:read-write, select:enabled').count(), 0);
}

async function editTogether(ann, bob) {
  await all([ann, bob], user => openTask(user, 'Biuld'));
  await field(details(bob), 'Title').fill('Build');
  await fill(details(ann), 'Estimate, days', '5');
  await choose(details(ann), 'Assignee', 'Bob');
  await choose(details(ann), 'Milestone', 'Beta');
  await fill(details(ann), 'Deadline', inDays(7));
  await becomes("Bob sees Ann's deadline", () => field(details(bob), 'Deadline').inputValue(), inDays(7));
  await bob.page.keyboard.press('Escape'); // saves the title, which has outlasted her changes
  await becomes('the focus is on the card', () => focused(bob), 'Build');
  await card(ann, 'Build').getByText('5 days').waitFor();
  await card(bob, 'Build').getByText('Bob').waitFor();

  await fill(details(ann), 'Estimate, days', '1001');
  await ann.page.getByRole('alert').getByText('it must be a whole number from 0 to 1,000').waitFor();
  await becomes('the estimate is back', () => field(details(ann), 'Estimate, days').inputValue(), '5');
  await ann.press('Dismiss');

  await openTask(bob, 'Design');
  await fill(details(bob), 'Estimate, days', '3');
  await openTask(bob, 'Write the texts');
  await fill(details(bob), 'Estimate, days', '2');
  await field(details(bob), 'Assignee').focus();
  const choices = await field(details(bob), 'Assignee').locator('option').allTextContents();
  const keys = [...Array(choices.length - 1).fill('ArrowDown'), ...Array(choices.length - 1 - choices.indexOf('Bob')).fill('ArrowUp'), 'Tab'];
  for (const key of keys) await bob.page.keyboard.press(key); // past Ann, who is not assigned
  await card(ann, 'Write the texts').getByText('Bob').waitFor();
  await field(details(bob), 'Waits for the event').selectOption({index: 1});
  await ann.role('region', 'Planned').getByText('Write the texts').waitFor();
}

async function dependencies(ann, bob) {
  for (const [task, needed] of [['Build', 'Design'], ['Publish', 'Build'], ['Publish', 'Write the texts']]) {
    await addDependency(ann, task, needed);
    await comesAfter(ann, needed);
  }
  await card(bob, 'Publish').getByText('Blocked').waitFor();
  await card(bob, 'Build').getByText('Blocked').waitFor();
  await openTask(bob, 'Publish');
  await comesAfter(bob, 'Write the texts');
  await addDependency(bob, 'Design', 'Publish');
  const why = await details(bob).getByRole('alert').textContent();
  assert.match(why, /^“Design” cannot come after “Publish”, because “Publish” already comes after “Build”, which comes after “Design”\./);
  await inspect(bob, 'goals-task');
  await bob.press('Close details');
  await inspect(bob, 'goals-board');

  // Neither node can deny its half of a cycle.
  await setOffline(bob.page, true);
  await addDependency(ann, markup, 'Design');
  await addDependency(bob, 'Design', markup);
  await comesAfter(bob, markup);
  await setOffline(bob.page, false);
  await details(bob).getByText('Suspended').waitFor();
  await screen(ann, 'Dependencies');
  await ann.page.getByText('1 dashed arrow would close a circle').waitFor();
  await ann.look('goals-cycle');
  const remove = region => bob.role('region', region).getByRole('button', {name: `Remove the dependency with ${markup}`}).click();
  await remove('Comes after');
  await remove('Comes before');
  await all([ann, bob], user => user.press('Close details'));
  await ann.role('region', 'Without dependencies').getByText(markup).waitFor();
}

async function mapAndTimeline(ann, bob) {
  await ann.page.getByText(/^Critical path, to .*: Design → Build → Publish$/).waitFor();
  const box = title => ann.role('group', 'Dependency map').getByRole('button', {name: title});
  const [design, build, publish, texts] = await all(['Design', 'Build', 'Publish', 'Write the texts'], title => box(title).boundingBox());
  for (const [first, later] of [[design, build], [build, publish], [texts, publish]]) assert.ok(first.x + first.width < later.x);
  assert.equal(await ann.page.locator('.map-arrow.critical').count(), 2);
  await box('Design').focus();
  for (const [key, title] of [['ArrowRight', 'Build'], ['ArrowRight', 'Publish'], ['ArrowDown', markup], ['ArrowUp', 'Publish']]) {
    await ann.page.keyboard.press(key);
    assert.ok((await focused(ann)).startsWith(title), `${key} leads to ${title}`);
  }
  await inspect(ann, 'goals-map');

  // Build ends on the day of its deadline, which is in time.
  await screen(bob, 'Timeline');
  const row = title => bob.role('list', 'Timeline').getByRole('button', {name: title});
  await row('Write the texts').getByText('can slip 4 days').waitFor();
  assert.equal(await bob.page.getByText('Late', {exact: true}).count(), 0);
  await row('Design').click();
  await fill(details(bob), 'Estimate, days', '4');
  await bob.press('Close details');
  for (const title of ['Build', 'Beta']) await row(title).getByText('Late', {exact: true}).waitFor();
  await inspect(bob, 'goals-timeline');

  // Another user's change moves the critical path.
  await row('Write the texts').click();
  await fill(details(bob), 'Estimate, days', '8');
  await ann.page.getByText(/^Critical path, to .*: Write the texts → Publish$/).waitFor();
}

async function dashboard(ann, bob) {
  await screen(ann, 'Dashboard');
  await ann.role('region', 'Workload').getByText('Overloaded on 5 days').waitFor();
  assert.equal(await ann.role('region', 'Workload').getByRole('listitem').count(), 1);
  await ann.role('group', 'Earliest finish').getByText('1 day late').waitFor();
  await openTask(bob, 'Design');
  await fill(details(bob), 'Spent, days', '6');
  await choose(details(bob), 'Status', 'Done');
  await bob.press('Close details');
  await becomes('the figures follow', () => all(['Progress', 'Tasks done', 'Blocked'], label => figure(ann, label)), ['21%', '1 of 5', '1']);

  await screen(bob, 'Dashboard');
  await ann.press('Forecast the finish');
  await bob.role('note', 'Forecast').waitFor();
  await inspect(bob, 'goals-dashboard');

  // A link to a task opens it.
  await ann.press('Add a link');
  await choose(ann.page, 'Link to', 'Publish');
  await ann.press('Add the link');
  await bob.role('region', 'Links').getByRole('link', {name: 'Publish'}).click();
  await becomes('the task is open', () => field(details(bob), 'Title').inputValue(), 'Publish');
}

async function suggestedLinks(ann, bob) {
  await screen(ann, 'Board');
  await ann.enter('New task', 'Proofread the texts');
  await openTask(bob, 'Proofread the texts');
  await bob.press('Suggest links');
  await bob.role('note', 'Suggested links').scrollIntoViewIfNeeded();
  await inspect(bob, 'goals-links');
  await bob.press('Link to Write the texts');
  await openTask(ann, 'Write the texts');
  await details(ann).getByRole('link', {name: 'Proofread the texts'}).waitFor();
  await openTask(bob, 'Publish');
  await screen(ann, 'Dashboard');
}

async function deletions(ann, bob) {
  await ann.press('Beta');
  await ann.press('Delete the milestone');
  await openTask(ann, 'Publish');
  await ann.press('Delete the task');
  await details(bob).getByText('This was deleted').waitFor();
  await openTask(bob, 'Build');
  await becomes('its milestone is gone', () => field(details(bob), 'Milestone').locator('option').allTextContents(), ['None']);

  await makeGuest(ann, 'Bob');
  await details(bob).getByText('Each change is saved at once.').waitFor({state: 'detached'});
  assert.equal(await details(bob).locator('input:read-write, select:enabled').count(), 0);
}

/** A chain whose tasks all also need the first has arrows that cross more columns than the map lays out. */
async function largePlan(ann) {
  await ann.go('Goals');
  await ann.page.evaluate(async () => {
    const tasks = [];
    for (let i = 0; i < 42; i++) {
      const {body} = await globalThis.lgos.write('create_task', {title: `Step ${i}`});
      const task = Uint8Array.of(...body.op, 0);
      for (const needed of new Set([...tasks.slice(0, 1), ...tasks.slice(-1)])) await globalThis.lgos.write('add_dependency', {task, depends_on: needed});
      tasks.push(task);
    }
  });
  await screen(ann, 'Dependencies');
  await ann.page.getByText('too many dependencies to draw').waitFor();
  await ann.role('group', 'Dependency map').getByRole('button', {name: 'Step 40'}).press('ArrowRight');
  assert.match(await focused(ann), /^Step 41/);
}

await test(async () => {
  const users = await annAndBob();
  for (const step of [createPlan, editTogether, dependencies, mapAndTimeline, dashboard, suggestedLinks, deletions, largePlan]) await step(...users);
  await keepRecordings(users);
});
