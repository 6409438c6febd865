// The steps of crossing.mjs in which Ann renames a space and deletes it. Its server lets her found two.
import assert from 'node:assert/strict';
import {existsSync} from 'node:fs';
import {assertAccessible} from './accessible.mjs';
import {lgosSim, startLive, until} from './harness.mjs';
import {brand, found, isIn, open, pick, settled, spaceOf} from './switcher.mjs';
import {make, visit} from './team.mjs';

const name = 'Teams <b>2</b>';

const rows = (user, list) => user.role('list', list).locator('li > :is(div, a) strong:first-child:not(small *)').allTextContents();

const hasRows = (user, list, want) => until(`the spaces are ${want}`, async () => {
  assert.deepEqual(await rows(user, list), want);
  return true;
});

/** Returns the steps, which share the space that the first founds. */
export function founderSteps(live, ids) {
  const backup = 'older.backup';
  let twin, channel;

  async function renaming(ann, bob) {
    await open(ann, ids.team, 'settings');
    await ann.heading('Export');
    assert.equal(await ann.role('button', 'Delete this space').count(), 0, 'the first space has no founder who could delete it');
    lgosSim('backup', backup, '--data', 'live');
    await found(ann, 'Team');
    await isIn(ann, 'Team (project)');
    twin = await spaceOf(ann);
    channel = await make(ann, 'create_channel', {name: 'hall'});
    await visit(ann, `chat/${channel}`);
    await ann.say('Keep a copy');
    await brand(ann).click();
    await hasRows(ann, 'Your spaces', ['Team (main space)', 'Garden', 'Team (project)']);
    await assertAccessible(ann, 'founder-rows');
    await ann.press('Close');

    await bob.page.goto(await ann.invite({note: 'Bob', role: 'Admin'}));
    await isIn(bob, 'Team (project)');
    await bob.go('Settings');
    await bob.heading('Export');
    assert.equal(await bob.role('button', 'Delete this space').count(), 0, 'an admin is not the founder');
    await settled(bob);
    await pick(bob, 'Team (main space)');
    await isIn(bob, 'Team (main space)');
    await bob.go('Settings');

    await ann.go('Settings');
    await ann.enter('Name of this space', 'Garden');
    await ann.page.getByRole('alert').filter({hasText: 'you have founded another space of this name'}).waitFor();
    await ann.press('Dismiss');
    await ann.enter('Name of this space', name);
    await isIn(ann, name);
    await assertAccessible(ann, 'founder-panel', () => ann.role('button', 'Delete this space').scrollIntoViewIfNeeded());
    await hasRows(bob, 'Spaces', ['Team', 'Garden', name]);
  }

  async function deletion(ann, bob) {
    const banner = bob.page.getByRole('alert').filter({hasText: 'The founder has deleted this space.'});
    const folder = data => `${data}/spaces/${twin.slice(0, 16)}`;
    await found(ann, 'One too many');
    await ann.page.getByRole('alert').filter({hasText: 'as many spaces as this server allows each member'}).waitFor();
    await ann.press('Close');
    await open(bob, twin, `chat/${channel}`);
    await bob.message('Keep a copy');

    await ann.press('Delete this space');
    await ann.role('dialog', `Delete ${name} for good?`).getByText('It has 1 other member.').waitFor();
    await assertAccessible(ann, 'founder-deletion');
    await ann.press('Keep it');
    assert.ok(existsSync(folder('live')));
    await ann.press('Delete this space');
    await ann.press('Delete it');
    await isIn(ann, 'Team');
    assert.ok(!existsSync(folder('live')));
    await ann.go('Settings');
    await hasRows(ann, 'Spaces', ['Team', 'Garden']);
    await found(ann, 'In its place');
    await isIn(ann, 'In its place');
    await ann.page.goto('about:blank');

    await banner.waitFor();
    await bob.message('Keep a copy');
    assert.equal(await bob.role('textbox', 'Message').count(), 0, 'the copy takes no writes');
    await bob.page.getByText('In a deleted space you can read this channel').waitFor();
    await assertAccessible(bob, 'founder-deleted');
    await live.kill();
    await bob.page.reload();
    await banner.waitFor();

    // A server whose backup is older than the space knows nothing of it. Bob's browser must not give it back.
    lgosSim('restore', backup, '--data', 'restored');
    await startLive({data: 'restored', listen: new URL(live.url).host});
    await open(bob, ids.team, 'settings');
    await bob.page.getByText('Its founder has deleted it. This browser still has a copy').waitFor();
    for (let round = 0; round < 2; round++) await bob.page.waitForResponse('**/activity'); // so the page has acted on the first
    assert.ok(!bob.profile.requested.includes('/return'));
    await assertAccessible(bob, 'founder-deleted-row', () => bob.role('list', 'Spaces').scrollIntoViewIfNeeded());
    assert.ok(!existsSync(folder('restored')));
  }

  return [renaming, deletion];
}
