// One server, two spaces. Ann is in both, Bob only in Team, and Cy only in the one that Ann founds.
import assert from 'node:assert/strict';
import {randomBytes} from 'node:crypto';
import {assertAccessible} from './accessible.mjs';
import {allFinal, Profile, setOffline, startLive, status, test, unoptimized, until} from './harness.mjs';
import {attach, download, make, makeDocument, node, openDocument, ownerAndMember, routeOf, visit, wide} from './team.mjs';
import {pressOnHover, User} from './user.mjs';

const garden = 'Secret Garden', plan = 'Moonflower plan', planText = 'Sow after the frost';
const seedList = randomBytes(100_000);
const ids = {};
let live, planLink;

const spaceOf = user => user.page.evaluate(() => Uint8Array.fromBase64(globalThis.lgos.spaceID).toHex());
const brand = user => user.page.locator('.brand > button');
const isIn = (user, name) => brand(user).filter({hasText: name}).waitFor();
const hasDisk = (user, space) => user.page.evaluate(async name => (await indexedDB.databases()).some(d => d.name === name), `lgos-node-${space}`);
const settled = user => until('all is durable', () => user.page.evaluate(() => globalThis.lgos.settle()));
const connected = user => until('the tab is connected', async () => (await status(user.page)).quorum);

async function switchTo(user, name) {
  await brand(user).click();
  await user.role('list', 'Your spaces').getByRole('link', {name}).click();
  await user.role('dialog', 'Your spaces').waitFor({state: 'detached'});
  await isIn(user, name);
}

async function found(user, name, kind) {
  await user.page.getByText('Create a space').click();
  await user.role('textbox', 'Name of the new space').fill(name);
  await user.page.getByLabel('Kind').selectOption({label: kind});
  await user.press('Create');
}

async function copied(user) {
  await user.role('button', 'Link copied').waitFor();
  return user.page.evaluate(() => navigator.clipboard.readText());
}

async function founding(ann) {
  ids.team = await spaceOf(ann);
  ids.hall = await make(ann, 'create_channel', {name: 'hall'});
  await brand(ann).click();
  await found(ann, garden, 'Project');
  await isIn(ann, garden);
  ids.garden = await spaceOf(ann);
  assert.notEqual(ids.garden, ids.team);
  await ann.setName('Ann Lee');
  const cy = await User.open('cy', await ann.invite({note: 'Cy'}));
  await cy.page.setViewportSize(wide);
  await cy.setName('Cy Young');

  ids.seeds = await make(ann, 'create_channel', {name: 'seeds'});
  await visit(ann, `chat/${ids.seeds}`);
  await attach(ann, ['seeds.bin', seedList]);
  await ann.say('The list');
  ids.plan = await makeDocument(ann, plan, node('paragraph', planText));
  await openDocument(ann, ids.plan, planText);
  assert.equal(new URL(ann.page.url()).hash, `#/${ids.garden}/documents/${ids.plan}`, 'an address without a space gets the tab\'s');
  await ann.press('Copy link');
  planLink = await copied(ann);
  assert.equal(planLink, `${live.url}/#/${ids.garden}/open/${ids.plan}`);
  await assertAccessible(ann, 'spaces-copy-link');
  await visit(cy, `chat/${ids.seeds}`);
  await cy.message('The list');
  await allFinal(cy.page);
  await allFinal(ann.page);
  return cy;
}

const named = `${plan} in ${garden}`;
const linksOf = user => user.role('region', 'Links');

async function pasteLink(user, link) {
  await user.press('Add a link');
  await user.enter('Or paste a copied link', link);
}

async function openLinksOfNotes(user) {
  await openDocument(user, ids.notes, 'Agenda');
  await user.press('Assistant');
}

/** Returns the ids of the spaces into which an element links in the graph. */
const linkedSpaces = (user, element) => user.page.evaluate(async element => {
  const {links} = await globalThis.lgos.read('view_links', {element: Uint8Array.fromHex(element)});
  return links.map(({space}) => space?.toHex());
}, element);

async function linking(ann) {
  await switchTo(ann, 'Team');
  await visit(ann, `chat/${ids.hall}`);
  await ann.enter('Message', `Read ${planLink}, please`);
  const message = ann.page.locator('article.message').first();
  await message.getByRole('link', {name: named}).waitFor();
  await pressOnHover(message, 'Copy link');
  const messageLink = await copied(ann);
  ids.message = messageLink.split('/').at(-1);
  await until('the message has a link in the graph', async () => String(await linkedSpaces(ann, ids.message)) === ids.garden);
  assert.equal(await message.getByRole('link').count(), 1, 'the link shows once');
  await ann.enter('Message', `As I said in ${messageLink}`);
  await ann.page.locator('article.message').last().getByRole('link', {name: /^Read \(link\)/}).waitFor();

  ids.edited = await make(ann, 'send_message', {text: 'Draft'}, {channel: ids.hall});
  for (const [text, want] of [[`Also ${planLink}`, ids.garden], ['Never mind', '']]) {
    await pressOnHover(ann.page.locator('article.message').nth(2), 'Edit message');
    await ann.enter('Edited message', text);
    await until('the links follow an edit', async () => String(await linkedSpaces(ann, ids.edited)) === want);
  }
  await assertAccessible(ann, 'spaces-chat');

  ids.task = await make(ann, 'create_task', {title: 'Order the seeds'});
  await visit(ann, `goals/${ids.task}`);
  await pasteLink(ann, planLink.slice(0, -3));
  await ann.page.getByRole('alert').filter({hasText: 'not the address of an element'}).waitFor();
  await ann.press('Dismiss');
  await ann.enter('Or paste a copied link', planLink);
  await linksOf(ann).getByRole('link', {name: named}).waitFor();
  await ann.press('Add a link');
  await assertAccessible(ann, 'spaces-task', () => linksOf(ann).scrollIntoViewIfNeeded());

  const marked = {type: 'text', text: 'the other plan', marks: [{type: 'link', attrs: {href: planLink}}]};
  ids.notes = await makeDocument(ann, 'Notes', node('paragraph', 'Agenda: ', marked));
  await openLinksOfNotes(ann);
  await pasteLink(ann, planLink);
  await linksOf(ann).getByRole('link', {name: named}).waitFor();
  await assertAccessible(ann, 'spaces-document');

  await ann.page.getByText('the other plan').click();
  await ann.role('textbox', 'Document text').getByText(planText).waitFor();
  await ann.page.goBack();
  await ann.role('textbox', 'Document text').getByText('Agenda').waitFor();
  assert.equal(await spaceOf(ann), ids.team, 'Back returns to the linking space');
}

/** Returns as text what an origin stores, what the profile's notes say, and what the node shows of each element. */
const storedText = ({page}) => page.evaluate(async () => {
  const resultOf = request => new Promise(resolve => { request.onsuccess = () => resolve(request.result); });
  const isBytes = value => value instanceof Uint8Array || value instanceof ArrayBuffer;
  const text = whole => JSON.stringify(whole, (_, value) => isBytes(value) ? new TextDecoder().decode(value) : typeof value === 'bigint' ? 0 : value);
  const plain = [{...localStorage}, {...sessionStorage}];
  for (const {name} of await indexedDB.databases()) {
    const database = await resultOf(indexedDB.open(name));
    for (const store of database.objectStoreNames) plain.push(await resultOf(database.transaction(store).objectStore(store).getAll()));
    database.close();
  }
  const {lgos} = globalThis, {profile} = lgos.account;
  const notes = await Promise.all((await profile.spaces()).map(space => profile.wrapper.unwrap(space.notes)));
  const {elements} = await lgos.read('query', {query: '*'});
  const views = await Promise.all(elements.map(element => lgos.read('view_links', {element})));
  return {plain: text(plain), notes: text(notes), views: text(views)};
});

async function outsider(ann, bob) {
  const secrets = /Secret Garden|Moonflower|Sow after/;
  const link = place => place.getByRole('link', {name: 'Something in another space'});
  const assertHides = async () => assert.doesNotMatch(await bob.page.content(), secrets);
  await visit(bob, `goals/${ids.task}`);
  await link(linksOf(bob)).waitFor();
  await assertHides();
  await openLinksOfNotes(bob);
  await link(linksOf(bob)).waitFor();
  await assertHides();
  await visit(bob, 'hub');
  await bob.role('list', 'Activity').getByText('linked the task').waitFor();
  await assertHides();
  await visit(bob, `chat/${ids.hall}`);
  await link(bob.page).waitFor();
  await assertHides();
  await bob.look('spaces-chat-outsider');
  await link(bob.page).click();
  await bob.heading('You are not a member of that space');
  await assertAccessible(bob, 'spaces-no-member');
  await bob.page.reload();
  await bob.heading('You are not a member of that space');
  await assertHides();
  await bob.press('Back to Team');
  await isIn(bob, 'Team');

  const ofBob = await storedText(bob), ofAnn = await storedText(ann);
  assert.match(ofBob.views, /Order the seeds/, 'the search covers the node\'s views');
  assert.doesNotMatch(Object.values(ofBob).join(), secrets);
  assert.match(ofAnn.plain, /Secret Garden/, 'the search finds what a member stores');
  assert.match(ofAnn.notes, /Moonflower/);
  assert.doesNotMatch(ofAnn.plain, /Moonflower/, 'a member\'s notes are encrypted');
}

async function news(ann, cy) {
  const card = ann.role('region', garden);
  await ann.go('Hub');
  await card.getByText('Nothing new, checked just now').waitFor();
  assert.equal(await brand(ann).getAttribute('title'), 'Switch spaces');
  await cy.say('@Ann Lee the frost is over');
  await card.getByText('Something new, checked just now').waitFor();
  assert.match(await brand(ann).getAttribute('title'), /News in 1 other space/);

  await card.getByRole('link', {name: garden}).click();
  await isIn(ann, garden);
  await ann.role('list', 'Notifications').getByText('the frost is over').waitFor();
  await ann.role('navigation', 'Sections').getByRole('link', {name: 'Hub'}).locator('.badge').waitFor();
  await switchTo(ann, 'Team');
  await ann.go('Hub');
  await card.getByText('Nothing new, checked just now').waitFor();
  await card.getByText('1 unread when last open, just now').waitFor();
  await card.getByRole('link', {name: 'Cy Young wrote in #seeds'}).waitFor();

  ids.late = await makeDocument(cy, 'Harvest', node('paragraph', 'Pick in August'));
  await card.getByText('Something new, checked just now').waitFor();
  await assertAccessible(ann, 'spaces-hub');
  await brand(ann).click();
  await ann.role('list', 'Your spaces').getByText('Something new').waitFor();
  await ann.page.getByText('Create a space').click();
  await assertAccessible(ann, 'spaces-switcher');
  await ann.press('Close');

  // Without the server, what the tab knows grows old.
  await ann.page.route('**/activity', route => route.abort());
  await ann.page.evaluate(() => {
    const {now} = Date;
    globalThis.realNow = now;
    Date.now = () => now() + 2 * 3_600_000;
  });
  await card.getByText('Something new, checked 2 hours ago').waitFor();
  await card.getByText('1 unread when last open, 2 hours ago').waitFor();
  await ann.page.evaluate(() => { Date.now = globalThis.realNow; });
  await ann.page.unroute('**/activity');
}

async function assertKept(ann, why) {
  await ann.go('Settings');
  await ann.press(`Drop the copy of ${garden}`);
  await ann.page.getByRole('alert').filter({hasText: `This browser keeps ${garden}: ${why}`}).waitFor();
  assert.ok(await hasDisk(ann, ids.garden), `the disk stays although ${why}`);
}

async function assertAsksAbout(ann, draft) {
  await ann.go('Settings');
  await ann.press(`Drop the copy of ${garden}`);
  await ann.role('list', 'Drafts').getByText(draft).waitFor();
  await ann.press('Keep the copy');
  assert.ok(await hasDisk(ann, ids.garden), 'the disk stays with its drafts');
}

async function openSeeds(ann) {
  await ann.page.goto(`${live.url}/#/${ids.garden}/chat/${ids.seeds}`);
  await ann.message('The list');
  await connected(ann);
}

async function closeSettled(ann) {
  await settled(ann);
  await switchTo(ann, 'Team');
}

const mayBeUnsent = 'it may have changes or files that no server has yet';

async function refusals(ann, cy) {
  const other = await ann.profile.open(`${live.url}/#/${ids.garden}/chat/${ids.seeds}`);
  await other.getByText('The list').waitFor();
  await assertKept(ann, 'it is open in a tab');
  await other.close();

  // The disk is settled, and then gets a write that nobody receives. The browser has no time to tidy up.
  await openSeeds(ann);
  await settled(ann);
  await setOffline(ann.page, true);
  await ann.say('Only here', 'sent');
  await ann.profile.kill();
  await relaunch(ann, `${live.url}/#/${ids.team}`);
  await cy.say('More than Ann has'); // so that the server's count alone would allow the drop
  await assertKept(ann, mayBeUnsent);
  await assertAccessible(ann, 'spaces-refusal', () => ann.role('list', 'Spaces').scrollIntoViewIfNeeded());
  await openSeeds(ann);
  await visit(cy, `chat/${ids.seeds}`);
  await cy.message('Only here');

  await ann.role('textbox', 'Message').fill('Half a thought');
  await closeSettled(ann);
  await assertAsksAbout(ann, 'Half a thought');
  await openSeeds(ann);
  await ann.role('textbox', 'Message').fill('');
  await attach(ann, ['unsent.bin', randomBytes(10)]);
  await ann.role('button', 'Do not send unsent.bin').waitFor();
  await closeSettled(ann);
  await assertAsksAbout(ann, 'unsent.bin');
  await openSeeds(ann);
  await ann.press('Do not send unsent.bin');
  await closeSettled(ann);

  for (const [answer, why] of [
    [{unavailable: true}, 'no server confirms'],
    [{refused: 'you have no role'}, 'its server no longer admits you'],
    [{operations: 3, changes: 0}, 'its server has less of it'],
  ]) {
    await ann.page.route('**/activity', route => route.fulfill({json: {spaces: [answer]}}));
    await assertKept(ann, why);
    await ann.page.unroute('**/activity');
  }

  // An earlier release's page counts its boot, and leaves the mark alone.
  await ann.page.evaluate(name => new Promise(done => {
    indexedDB.open(name).onsuccess = ({target: {result: database}}) => {
      const meta = database.transaction('meta', 'readwrite').objectStore('meta');
      meta.get('life').onsuccess = ({target: {result}}) => meta.put(result + 1, 'life');
      meta.transaction.oncomplete = () => done(database.close());
    };
  }), `lgos-node-${ids.garden}`);
  await assertKept(ann, mayBeUnsent);
  await openSeeds(ann);
  await closeSettled(ann);
}

async function relaunch(user, url) {
  const {problems} = user.profile;
  user.profile = await Profile.launch(user.profile.name, unoptimized);
  user.profile.problems.push(...problems);
  user.page = await user.profile.open(url);
  await user.page.setViewportSize(wide);
}

async function dropping(ann, cy) {
  await ann.go('Settings');
  await ann.press(`Drop the copy of ${garden}`);
  await ann.page.getByText('Dropped from this browser').waitFor();
  assert.equal(await hasDisk(ann, ids.garden), false);
  await assertAccessible(ann, 'spaces-settings', () => ann.role('list', 'Spaces').scrollIntoViewIfNeeded());

  await visit(ann, `chat/${ids.hall}`);
  await ann.role('link', named).click();
  await ann.role('textbox', 'Document text').getByText(planText).waitFor();
  assert.equal(await routeOf(ann), `documents/${ids.plan}`);
  await openDocument(ann, ids.late, 'Pick in August');
  await visit(ann, `chat/${ids.seeds}`);
  await ann.message('Only here');
  assert.ok((await download(ann, 'Download seeds.bin')).equals(seedList), 'the file is back');
  await ann.say('Back again');
  await cy.message('Back again');

  // A noted title follows its element.
  await make(cy, 'rename_document', {title: 'Sunflower plan'}, {document: ids.plan});
  await ann.go('Documents');
  await ann.role('navigation', 'Documents').getByText('Sunflower plan').waitFor();
  await closeSettled(ann);
  await visit(ann, `chat/${ids.hall}`);
  await ann.role('link', `Sunflower plan in ${garden}`).waitFor();
}

async function personalSpace(ann) {
  await ann.go('Settings');
  await found(ann, garden, 'Project');
  await ann.page.getByRole('alert').filter({hasText: 'You have a space of that name already'}).waitFor();
  await ann.page.getByText('Create a space').click();
  await found(ann, 'Diary', 'Personal');
  await isIn(ann, 'Diary');
  await ann.go('Members');
  await ann.page.getByText('This is a personal space').waitFor();
  assert.equal(await ann.role('button', 'Make a link').count(), 0);
  await closeSettled(ann);
  await brand(ann).click();
  await found(ann, 'One too many', 'Project');
  await ann.page.getByRole('alert').filter({hasText: /Could not create it: .*\b2\b/}).waitFor();
  await ann.press('Close');
}

/** The server has no room for Ann's file beside Cy's, so her message is durable and her file is not. */
async function unsentFile(ann, cy) {
  await attach(cy, ['first.bin', randomBytes(600_000)]);
  await cy.say('Mine');
  await openSeeds(ann);
  await attach(ann, ['second.bin', randomBytes(600_000)]);
  await ann.enter('Message', 'And mine');
  await cy.role('button', 'Download second.bin').waitFor();
  await until('only the file is not durable', () => ann.page.evaluate(async () => {
    const {undurable, content} = await globalThis.lgos.read('view_storage');
    return undurable === 0 && content.undurable === 1;
  }));
  await switchTo(ann, 'Team');
  await assertKept(ann, mayBeUnsent);
  await ann.page.getByText('Open it to send your last changes').waitFor();
}

await test(async () => {
  live = await startLive({flags: ['--sealed', '--name', 'Team', '--spaces-per-member', '2', '--space-files', '1MB']});
  const [ann, bob] = await ownerAndMember(live);
  await ann.profile.context.grantPermissions(['clipboard-read', 'clipboard-write']);
  const cy = await founding(ann);
  await linking(ann);
  await outsider(ann, bob);
  await bob.profile.context.close();
  await news(ann, cy);
  await refusals(ann, cy);
  await dropping(ann, cy);
  await personalSpace(ann);
  await unsentFile(ann, cy);
});
