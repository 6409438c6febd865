// Ann, an admin, decides what Bob may do, and for how long. The Go test checks the recordings.
import assert from 'node:assert/strict';
import {annAndBob, becomes, inspect, keepRecordings, makeGuest, markup} from './forms.mjs';
import {test} from './harness.mjs';

const select = (user, name, label) => user.role('combobox', name).selectOption({label});
const row = (user, list, text) => user.role('list', list).getByRole('listitem').filter({hasText: text});
const hasRole = (user, role) => becomes(`the role is ${role}`, () => user.page.locator('.me .role').textContent(), role);

async function tab(user, name) {
  await user.go('Members');
  await user.role('navigation', 'Parts of Members').getByRole('link', {name}).click();
}

async function defineRole(ann, name, abilities, within) {
  await tab(ann, 'Roles');
  await ann.press('New policy');
  await ann.role('textbox', 'Name of the policy').fill(`${name} policy`);
  for (const ability of abilities) await ann.role('checkbox', ability).check();
  if (within) await select(ann, 'And may write anything within', within);
  if (within) await inspect(ann, 'chat-members-policy');
  await ann.press('Define the policy');
  await ann.press('New role');
  await ann.role('textbox', 'Name of the role').fill(name);
  await select(ann, 'Limited by', `${name} policy`);
  await ann.press('Define the role');
  await row(ann, 'Custom roles', name).waitFor();
}

async function give(ann, who, role, duration) {
  await tab(ann, 'Access');
  await ann.press('Give access');
  await select(ann, 'To whom', who);
  await select(ann, 'Role to give', role);
  await select(ann, 'For how long', duration);
}

async function isRefused(user, action) {
  assert.equal(await user.page.getByRole('alert').textContent(), `Could not ${action}: your role in this space does not allow it.`);
  await user.press('Dismiss');
}

async function policies(ann, bob) {
  await ann.go('Chat');
  for (const name of ['news', 'help']) await ann.enter('New channel', name);
  await ann.heading('help');
  await defineRole(ann, 'Helper', ['Plan goals and tasks'], '#help');
  await tab(bob, 'Roles');
  await row(bob, 'Policies', 'Plan goals and tasks · Change anything within #help').waitFor();
  assert.equal(await bob.page.getByRole('main').getByRole('button').count(), 0, 'a member can change roles');
  await ann.press('Delete the policy Helper policy');
  assert.match(await ann.page.getByRole('alert').textContent(), /delete that role first/);
  await ann.press('Dismiss');

  await give(ann, 'Bob (member)', 'Helper', '7 days');
  assert.ok(await ann.role('checkbox', 'Replace their present rights').isChecked(), 'his unlimited role would stay');
  await inspect(ann, 'chat-members-give');
  await ann.press('Give the role');
  await tab(bob, 'Access');
  await becomes('Bob has only that role', async () => (await row(bob, 'Your access', '').locator('strong').allTextContents()), ['Helper']);
  await bob.go('Chat');
  await bob.role('link', 'help').click();
  await bob.heading('help');
  await bob.say('How can I help?');
  await bob.role('link', 'news').click();
  await bob.heading('news');
  await bob.enter('Message', 'Not my place');
  await isRefused(bob, 'send the message');
  await ann.go('Members');
  await row(ann, 'Members', 'Bob').getByRole('link', {name: /^Helper until /}).waitFor();
}

/** Each ability permits the requests of its application, and the basics are always there. */
async function abilities(ann, bob) {
  const all = ['Write in Chat', 'Use rooms and calls', 'Edit documents', 'Plan goals and tasks', 'Teach courses', "Add links and agents' hints", 'Keep feeds'];
  await defineRole(ann, markup, all);
  await give(ann, 'Bob (member)', markup, 'No end');
  await ann.press('Give the role');
  await tab(bob, 'Access');
  await row(bob, 'Your access', markup).waitFor();
  await bob.page.evaluate(async () => {
    const {lgos} = globalThis;
    const make = async (request, fields) => Uint8Array.of(...(await lgos.write(request, fields)).body.op, 0);
    const channel = await make('create_channel', {name: 'room'}), thread = await make('create_thread', {channel, title: 't'});
    const message = await make('send_message', {channel, thread, text: 'm', mentions: [lgos.identity]});
    await make('add_attachment', {message, name: 'a', media_type: 'a/b', data: Uint8Array.of(1)});
    await make('add_reaction', {message, emoji: 'x'});
    await make('mark_chat_unread', {message});
    await make('mark_chat_read', {channel});
    await make('start_call', {room: await make('create_room', {title: 'r', kind: 'private', channel}), title: 'c'});
    await make('register_device', {name: 'd'});
    const document = await make('create_document', {title: 'd'});
    const [{block}] = (await lgos.read('view_document', {document})).blocks;
    await make('apply_block_op', {document, block, op: 'type', text: 'Some text'});
    await make('apply_block_op', {document, block, op: 'split', at: 5});
    await make('add_comment', {document, block, at: 0, length: 4, text: 'c'});
    await make('accept_suggestion', {suggestion: await make('suggest_block_op', {document, block, title: 's', op: 'type', at: 0, text: 's'})});
    await make('save_version', {document, title: 'v'});
    const goal = await make('create_goal', {title: 'g'}), task = await make('create_task', {title: 't', part_of: goal});
    await make('assign_task', {task, resource: await make('create_resource', {name: 'r'})});
    const course = await make('create_course', {title: 'c'});
    await make('complete_lesson', {lesson: await make('create_lesson', {module: await make('create_module', {course, title: 'm'}), title: 'l'})});
    await make('add_link', {from: task, to: document});
    await make('post_hint', {about: goal, kind: 'note', value: 1});
    await make('follow_element', {feed: await make('create_feed', {name: 'f', scope: 'guild'}), element: goal});
    await make('set_profile', {name: 'Bob', about: 'A helper'});
  });
  await row(ann, 'Temporary and limited access', markup).waitFor();
  await inspect(ann, 'chat-members-access');
  await ann.press('End the access of Bob');
  await hasRole(bob, 'guest');
  await makeGuest(ann, 'Bob');
}

async function delegation(ann, bob) {
  await tab(ann, 'Access');
  await ann.press('Delegate');
  await select(ann, 'Delegate to', 'Bob (guest)');
  await select(ann, 'Delegated for', '1 hour');
  await ann.press('Delegate the role');
  await row(bob, 'Your access', 'Delegated by Ann').filter({hasText: 'Member until'}).waitFor();
  await hasRole(bob, 'member');
  await ann.press('Take back from Bob');
  await hasRole(bob, 'guest');
}

async function plans(ann, bob) {
  await tab(ann, 'Plans');
  await ann.page.getByRole('note').filter({hasText: 'takes no payment'}).waitFor();
  await ann.press('New plan');
  await ann.role('textbox', 'Name of the plan').fill('Monthly');
  await select(ann, 'Role that it gives', 'Helper');
  await ann.role('spinbutton', 'Price').fill('9.90');
  await ann.press('Define the plan');
  await tab(bob, 'Plans');
  await bob.role('listitem', 'Monthly').getByText('€9.90 for 30 days').waitFor();

  const end = () => bob.page.evaluate(async () => Number((await globalThis.lgos.read('view_access')).subscriptions[0].access.until));
  await ann.press('Record a subscription');
  await select(ann, 'Subscriber', 'Bob (guest)');
  await ann.press('Record as paid');
  await row(bob, 'Your subscriptions', 'Active').waitFor();
  await hasRole(bob, 'member');
  const first = await end();
  await ann.press('Change');
  await ann.role('spinbutton', 'Price').fill('12');
  await ann.press('Save the plan');
  await ann.role('listitem', 'Monthly').getByText('€12.00 for').waitFor();
  await ann.press('Renew Monthly for Bob');
  await row(bob, 'Your subscriptions', '2 periods, the last for €12.00').waitFor();
  assert.equal(await end() - first, 30 * 86_400_000);
  await ann.page.getByText('1 subscriber · 2 periods recorded, for €21.90').waitFor();
  await inspect(ann, 'chat-members-plans');
  await bob.press('Cancel Monthly for Bob');
  await row(ann, 'Subscriptions', 'Cancelled').waitFor();
  await hasRole(bob, 'member');
  await ann.press('Retire Monthly');
  await bob.page.getByText('There are none yet').waitFor();
}

await test(async () => {
  const users = await annAndBob();
  for (const step of [policies, abilities, delegation, plans]) await step(...users);
  await keepRecordings(users);
});
