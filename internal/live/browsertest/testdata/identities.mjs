// Devices, recovery files and several spaces in a profile.
import assert from 'node:assert/strict';
import {readFileSync, writeFileSync} from 'node:fs';
import {startLive, status, test, until} from './harness.mjs';
import {User} from './user.mjs';

const passphrase = 'correct horse, grüne Batterie';
const alert = (user, text) => user.page.getByRole('alert').filter({hasText: text}).waitFor();

await test(async () => {
  const team = await startLive({flags: ['--sealed', '--name', 'Team']});
  const ann = await User.open('ann', team.admin);
  await ann.enter('New channel', 'general');
  await ann.say('From the laptop');
  await ann.setName('Ann');

  // A linked device has the history, and writes under its user's name. Its link works once.
  await ann.go('Settings');
  await ann.press('Link a device');
  const deviceLink = await ann.role('textbox', 'Link for the other device').inputValue();
  const phone = await User.open('phone', deviceLink);
  await phone.message('From the laptop');
  await phone.say('From the phone');
  await ann.role('list', 'Devices').getByText('Phone').waitFor();
  await ann.page.getByRole('note').filter({hasText: 'may delete your key'}).waitFor();
  await ann.look('settings');
  const other = await User.open('other', deviceLink);
  await alert(other, 'This link has been used');
  for (const [link, text] of [[team.admin, 'ask its owner for an invitation'], [deviceLink.slice(0, -3), 'incomplete or damaged']]) {
    await other.page.goto(link);
    await alert(other, text);
  }

  // A device that is removed while it is off deletes its copy when it returns.
  await phone.page.goto('about:blank');
  await ann.press('Remove Phone');
  await ann.go('Chat');
  await ann.say('After the phone was lost');
  await phone.page.goto(team.url);
  await phone.page.getByText('It has deleted its copy').waitFor();

  // A second space, at another server, in the same profile. Two tabs show one each.
  const club = await startLive({data: 'club', flags: ['--sealed', '--name', 'Club']});
  await ann.go('Settings');
  await ann.enter('Invitation to another space', club.admin);
  await ann.page.getByRole('banner').getByText('Club').waitFor();
  await ann.go('Chat');
  await ann.enter('New channel', 'matches');
  await ann.say('In the club');
  const file = await ann.saveRecovery(passphrase);
  await ann.press('Open Team');
  await ann.message('From the phone');

  // The phone is a member of the club, and again Ann's device in the team. Its recovery file has only the club, which outlasts
  // its next removal.
  await ann.go('Settings');
  await ann.press('Open Club');
  await ann.message('In the club');
  await phone.page.goto(await ann.invite({note: 'Phone'}));
  await phone.message('In the club');
  await ann.go('Settings');
  await ann.press('Open Team');
  await ann.message('From the phone');
  const linkAgain = async () => {
    await ann.go('Settings');
    await ann.press('Link a device');
    await phone.page.goto(await ann.role('textbox', 'Link for the other device').inputValue());
    await phone.message('After the phone was lost');
    await ann.role('list', 'Devices').getByText('Linked').waitFor();
  };
  await linkAgain();
  const phoneKey = await phone.identity();
  assert.deepEqual(await phone.page.evaluate(async passphrase => {
    const {account} = globalThis.lgos;
    const {restored} = await account.restore(await account.saveRecovery(passphrase), passphrase);
    return (await account.spaces()).filter(({id}) => restored.includes(id)).map(({name}) => name);
  }, passphrase), ['Club']);
  await ann.press('Remove Phone');
  await phone.press('Continue');
  await phone.message('In the club');

  // So it keeps its key, whose old removal it finds in the history when it is linked once more.
  await linkAgain();
  await phone.say('Found again');
  assert.equal(await phone.identity(), phoneKey);
  await phone.profile.close();
  const identity = await ann.identity();
  await ann.profile.close();

  // The recovery file brings both spaces to a new profile, also after an editor has saved it.
  const saved = readFileSync(file, 'utf8');
  await other.page.goto(team.url);
  await other.heading('You need an invitation');
  await other.look('restore');
  const damaged = {
    'is not a recovery file': [saved.slice(0, 60), '', '[]', 'null', 'x'.repeat(2 << 20)],
    'has format 2': [saved.replace('"lgos-recovery": 1', '"lgos-recovery": 2')],
    'is damaged (iterations)': [saved.replace('600000', '1e12'), saved.replace('600000', '"many"')],
    'is damaged (salt)': [saved.replace('"salt": "', '"salt": "?')],
    'The passphrase is wrong, or': [saved.replace(/"content": ".*"/, '"content": ""')],
  };
  for (const [text, contents] of Object.entries(damaged)) {
    for (const [i, content] of contents.entries()) {
      await other.restore({name: `copy-${i}.json`, mimeType: 'application/json', buffer: Buffer.from(content)}, passphrase);
      await other.page.getByRole('alert').filter({hasText: text}).filter({hasText: `copy-${i}.json`}).waitFor();
    }
  }
  await other.restore(file, 'another passphrase');
  await alert(other, `The passphrase is wrong, or ${file}`);
  writeFileSync('edited.json', `\ufeff${saved.replaceAll('\n', '\r\n')}`, 'utf16le');
  await other.restore('edited.json', passphrase.normalize('NFD'));
  await other.message('After the phone was lost');
  assert.equal(await other.identity(), identity);
  await other.say('From the new laptop');
  await other.go('Settings');
  await other.press('Open Club');
  await other.message('In the club');

  // A tab takes its ICE servers from the server at each start, so an operator can correct them.
  await club.kill();
  await club.restart(['--ice-server', `stun:${new URL(club.url).host}`]);
  await other.page.reload();
  await until('a connection has the new ICE server', () => other.page.evaluate(() => (
    globalThis.transports.peers.some(peer => peer.getConfiguration().iceServers.length === 1))));

  await other.go('Settings');
  await other.press('Remove Club from this browser');
  await other.press('Remove only this space');
  await other.message('From the new laptop');
  await until('its disk is gone', () => other.page.evaluate(async () => (
    (await indexedDB.databases()).filter(({name}) => name.startsWith('lgos-node-')).length === 1)));
  await until('the tab is connected', async () => (await status(other.page)).quorum);
});
