// A key leaves the browser with the last space that uses it, and returns only with a recovery file.
import assert from 'node:assert/strict';
import {startLive, test, until} from './harness.mjs';
import {User} from './user.mjs';

const passphrase = 'correct horse battery';

await test(async () => {
  const team = await startLive({flags: ['--sealed', '--name', 'Team']});
  const club = await startLive({data: 'club', flags: ['--name', 'Club', '--page', team.url]});
  const user = await User.open('shared', team.admin, {record: true});
  const {page} = user;
  const dialog = page.getByRole('dialog');
  const identityIn = async space => {
    await page.getByRole('banner').getByText(space).waitFor();
    return user.identity();
  };
  const joinClub = async () => {
    await page.goto(club.invite);
    return identityIn('Club');
  };
  const askToRemove = async space => {
    await user.go('Settings');
    await user.press(`Remove ${space} from this browser`);
  };
  const owner = await identityIn('Team');
  assert.equal(await joinClub(), owner);

  await askToRemove('Club');
  await dialog.getByText('You use the same key in Team.').waitFor();
  await dialog.getByText('No recovery file has Club and Team.').waitFor();
  await user.look('remove-all');
  await user.press('Remove only this space');
  assert.equal(await identityIn('Team'), owner, 'another space needs the key');

  await askToRemove('Team');
  await dialog.getByLabel('New passphrase').fill(passphrase);
  await dialog.getByLabel('The same again').fill(passphrase);
  const download = page.waitForEvent('download');
  await dialog.getByRole('button', {name: 'Save a recovery file'}).click();
  await (await download).saveAs('recovery.json');
  await dialog.getByText('A recovery file has your key.').waitFor();
  await user.look('remove-last');
  await user.press('Cancel');

  await joinClub();
  await askToRemove('Club');
  await user.press('Remove all and my key');
  await user.heading('You need an invitation');
  await until('the disks are gone', () => page.evaluate(async () => (
    !(await indexedDB.databases()).some(({name}) => name.startsWith('lgos-node-')))));
  const next = await joinClub();
  assert.notEqual(next, owner, 'the next user has the key of the owner');
  assert.equal(await page.evaluate(async () => (await globalThis.lgos.recordings()).length), 0, 'recordings hold the key');

  // A restored space has a key of its own, so it does not keep the profile's.
  await user.go('Settings');
  await page.getByText('Add those of a recovery file').click();
  await user.restore('recovery.json', passphrase);
  assert.equal(await identityIn('Team'), owner);
  await askToRemove('Club');
  await user.press('Remove it and my key');
  await dialog.waitFor({state: 'hidden'});
  assert.ok(![owner, next].includes(await joinClub()), 'a removed key has joined');
});
