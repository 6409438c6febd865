// In a sealed space: a task is assigned by identity, a policy holds, and the owner takes over what a removed member has left.
import assert from 'node:assert/strict';
import {becomes, choose, field, fill, screen} from './forms.mjs';
import {startLive, test} from './harness.mjs';
import {make, narrow, ownerAndMember, runSteps, visit, wide} from './team.mjs';
import {User} from './user.mjs';

const details = user => user.role('complementary', 'Details');

let course, lesson, goal;

async function lookTwice(user, name) {
  await user.look(`${name}-wide`);
  await user.page.setViewportSize(narrow);
  await user.look(`${name}-narrow`);
  await user.page.setViewportSize(wide);
}

async function prepare(bob) {
  course = await make(bob, 'create_course', {title: 'Brewing'});
  lesson = await make(bob, 'create_lesson', {title: 'Water'}, {module: await make(bob, 'create_module', {title: 'Basics'}, {course})});
  await make(bob, 'create_assignment', {title: 'Why filter it?', pass_mark: 50}, {lesson});
  goal = await make(bob, 'create_goal', {title: 'Open the cafe'});
}

async function assignment(ann, bob) {
  await visit(ann, `goals/${await make(ann, 'create_task', {title: 'Paint the wall'})}`);
  await choose(details(ann), 'Assignee', 'Bób Stone');
  await bob.go('Hub');
  await bob.page.getByRole('listitem').filter({hasText: 'assigned the task Paint the wall'}).getByText('Assigned to you').waitFor();
  await lookTwice(bob, 'assigned');
  await bob.setName('Robert');
  await ann.page.locator('.task-facts').getByText('Robert').waitFor({state: 'attached'});
  const offered = () => field(details(ann), 'Assignee').locator('option').allTextContents();
  await becomes('each member is offered once', async () => (await offered()).sort(), ['Ann Lee', 'Cat', 'Nobody', 'Robert']);
  assert.equal(await field(details(ann), 'Assignee').inputValue(), await bob.identity());
  await lookTwice(ann, 'assignee');
}

async function policy(ann, _, cat) {
  const tab = name => ann.role('navigation', 'Parts of Members').getByRole('link', {name}).click();
  await ann.go('Members');
  await tab('Roles');
  await ann.press('New policy');
  await ann.role('textbox', 'Name of the policy').fill('Learners');
  await ann.role('checkbox', 'Take courses').check();
  await ann.press('Define the policy');
  await ann.role('list', 'Policies').getByText('Learners').waitFor();
  await ann.page.evaluate(async who => {
    const [{clauses}] = (await globalThis.lgos.read('view_access')).policies;
    await globalThis.lgos.write('demote', {who: [Uint8Array.fromHex(who)], role: 2, policy: clauses});
  }, await cat.identity());
  await becomes('Cat may not write elsewhere', () => make(cat, 'create_goal', {title: 'Mine'}).then(() => 'accepted', () => 'denied'), 'denied');
}

async function takeOver(ann, bob, cat) {
  await visit(cat, `learn/${lesson}`);
  await cat.page.getByText('Only you, the teacher and the owners').waitFor();
  await field(cat.page, 'Your answer').fill('For the taste');
  await cat.press('Submit the answer');
  await ann.go('Members');
  await ann.page.getByRole('button', {name: /^Remove (Robert|Bób Stone)$/}).click();
  await bob.role('navigation', 'Sections').waitFor({state: 'detached'});

  await visit(ann, `learn/${course}`);
  await ann.page.getByRole('note').getByText('As an owner, you can').waitFor();
  await screen(ann, 'Learners');
  await ann.role('region', 'Answer of Cat').getByText('For the taste').waitFor();
  await lookTwice(ann, 'taken-over');
  await field(ann.page, 'Feedback').fill('Right.');
  await fill(ann.page, 'Score, 0 to 100', '90');
  await cat.page.getByText('Score 90: Right.').waitFor();
  await screen(ann, 'Edit');
  await fill(ann.role('region', 'Basics'), 'New lesson', 'Beans');
  await visit(cat, `learn/${course}`);
  await cat.role('link', 'Beans').waitFor();

  await visit(ann, `goals/${goal}`);
  await ann.press('Open goal');
  await fill(details(ann), 'Title', 'Open the bar');
  await cat.go('Goals');
  await cat.page.getByText('Open the bar').first().waitFor();
}

await test(async () => {
  const [ann, bob] = await ownerAndMember(await startLive({flags: ['--sealed']}));
  const cat = await User.open('cat', await ann.invite({note: 'Cat'}));
  await cat.page.setViewportSize(wide);
  await cat.setName('Cat');
  await prepare(bob);
  await runSteps([assignment, policy, takeOver], [ann, bob, cat]);
});
