// axe-core finds nothing serious on any screen, wide or narrow, light or dark, and none scrolls sideways or uses jargon.
import assert from 'node:assert/strict';
import {setTimeout as sleep} from 'node:timers/promises';
import {violations} from './accessible.mjs';
import {startLive, test} from './harness.mjs';
import {addMember, createRoom} from './rooms.mjs';
import {attach, make, makeDocument, narrow, node, ownerAndMember, pinned, routeOf, visit, wide} from './team.mjs';

const {source: axeSource} = pinned('axe-core');

const findings = new Map();

/** Returns the protocol's terms and the keys that the screen shows, also in tooltips and labels. */
function jargon() {
  const labels = [...document.querySelectorAll('[title], [aria-label]')].map(({title, ariaLabel}) => `${title} ${ariaLabel}`);
  return [document.body.innerText, ...labels].join(' ').match(/\b((peer|beacon|checkpoint|node|epoch|replica)s?|durable|quorum|[0-9a-f]{16,})\b/gi) ?? [];
}

async function check(user, name) {
  const {page} = user;
  for (const [size, colorScheme] of [[wide, 'light'], [narrow, 'dark']]) {
    await page.setViewportSize(size);
    await page.emulateMedia({colorScheme});
    await page.evaluate(() => globalThis.lgos.read('refresh_views'));
    await sleep(200);
    await user.look(`screen-${name}-${size.width}`);
    const found = await page.evaluate(violations);
    for (const word of await page.evaluate(jargon)) found.push(`it says "${word}"`);
    if (await page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) found.push(`${name} scrolls sideways`);
    for (const finding of found) findings.set(finding, findings.get(finding) ?? `${name} at ${size.width} px`);
  }
  await page.setViewportSize(wide);
}

/** Returns the ids of what Ann and Bob have made in all applications. */
async function fill(ann, bob) {
  const row = (type, ...cells) => node('tableRow', ...cells.map(text => node(type, node('paragraph', text))));
  const today = Math.floor(Date.now() / 86_400_000);
  const hall = await make(ann, 'create_channel', {name: 'hall'});
  const thread = await make(ann, 'create_thread', {title: 'Opening day'}, {channel: hall});
  await make(ann, 'archive_channel', {archived: true}, {channel: await make(ann, 'create_channel', {name: 'old'})});
  const plan = await makeDocument(ann, 'Plan', node('paragraph', 'The café opens in spring.'),
    node('table', row('tableHeader', ...'ABCDEF'), row('tableCell', ...Array(6).fill('1,250,000'))));
  await make(ann, 'delete_document', {}, {document: await makeDocument(ann, 'Scrap', node('paragraph', 'No'))});
  const goal = await make(ann, 'create_goal', {title: 'Open the café', deadline: today + 2});
  const task = await make(ann, 'create_task', {title: 'Paint the café', estimate: 3, priority: 2, deadline: today}, {part_of: goal});
  await make(ann, 'add_dependency', {}, {task: await make(ann, 'create_task', {title: 'Move in', estimate: 2}, {part_of: goal}), depends_on: task});
  const course = await make(ann, 'create_course', {title: 'Brewing'});
  const lesson = await make(ann, 'create_lesson', {title: 'Water'}, {module: await make(ann, 'create_module', {title: 'Basics'}, {course})});
  await make(ann, 'create_assignment', {title: 'Why filter it?', pass_mark: 50}, {lesson});
  await make(ann, 'create_feed', {name: 'Everything', scope: 'guild'});
  await visit(bob, `chat/${hall}`);
  await attach(bob, ['menu.pdf', Buffer.alloc(5000)]);
  await bob.say('@ann, the café has a menu: https://example.org/menu');
  await make(bob, 'send_message', {text: 'Friday?'}, {channel: hall, thread});
  return {hall, thread, plan, goal, task, course, lesson};
}

await test(async () => {
  const live = await startLive({flags: ['--sealed']});
  const [ann, bob] = await ownerAndMember(live, {args: ['--use-fake-device-for-media-stream']});
  const {hall, thread, plan, goal, task, course, lesson} = await fill(ann, bob);
  const {page} = ann;
  await page.evaluate(axeSource);
  /** Checks a screen once it shows a text, and again after pressing each of some buttons. */
  const screen = (name, ...rest) => checkScreen(name, ...rest).catch(error => findings.set(String(error), name));
  const checkScreen = async (name, route, text, ...buttons) => {
    await visit(ann, route);
    await page.getByRole('main').getByText(text).filter({visible: true}).first().waitFor();
    await check(ann, name);
    for (const button of buttons) {
      await page.getByRole('main').getByRole('button', {name: new RegExp(`^${button}`)}).first().click();
      await check(ann, `${name}-${button.replaceAll(' ', '-').toLowerCase()}`);
      if (name === 'chat') await ann.press('Close the panel'); // it covers the other buttons
    }
  };

  await screen('hub', 'hub', 'Mentions you');
  await screen('feeds', 'hub/feeds', 'Latest events');
  await screen('chat', `chat/${hall}`, 'has a menu', 'Threads', 'Search', 'Channel settings');
  await screen('thread', `chat/${hall}/${thread}`, 'Friday?');
  await ann.role('textbox', 'Reply').pressSequentially('@');
  await check(ann, 'mention');
  await screen('document', `documents/${plan}`, 'The café opens', 'Outline', 'Comments', 'Suggestions', 'Branches', 'Versions', 'Assistant', 'Export');
  await page.setViewportSize(narrow);
  await ann.press('Format');
  await ann.press('Document menu');
  await check(ann, 'document-menu');
  await screen('goal', `goals/${goal}`, 'Paint the café', 'Timeline', 'Dependencies', 'Dashboard');
  await screen('goals', 'goals', 'All tasks');
  await screen('task', `goals/${task}`, 'Priority');
  await screen('course', `learn/${course}`, 'Water', 'Learners', 'Edit');
  await screen('lesson-editor', `learn/${lesson}`, 'Lesson title', 'Read');
  await ann.go('Find');
  await ann.role('searchbox', 'Words to find').fill('cafe');
  await ann.press('Find');
  await screen('find', 'search', 'results');
  await screen('members', 'members', 'Bób Stone');
  for (const tab of ['roles', 'access', 'plans']) await screen(tab, `members/${tab}`, 'People');
  await screen('import', 'import', 'Turn a file');
  await screen('trash', 'trash', 'Scrap');
  await screen('settings', 'settings', 'Export the space');
  await screen('new-room', 'messenger/new', 'Private');

  await createRoom(bob, 'Standup', 'Private');
  await addMember(bob, 'Ann Lee');
  await bob.enter('Message', 'Shall we talk?');
  await bob.press('Call');
  await ann.go('Hub');
  await ann.role('button', 'Answer').waitFor();
  await check(ann, 'ringing');
  await ann.press('Answer');
  await screen('room', await routeOf(bob), 'Shall we talk?', 'Files', 'Members');
  await bob.press('Leave');
  await screen('room-search', 'messenger/search', 'Search');
  await screen('devices', 'messenger/devices', 'Devices');
  assert.deepEqual([...findings].map(([finding, where]) => `${where}: ${finding}`), []);
});
