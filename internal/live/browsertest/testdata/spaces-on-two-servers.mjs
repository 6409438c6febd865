// Team and Garden, which Ann founds, are on two servers. The first, which has served the page, is killed and later comes back.
import assert from 'node:assert/strict';
import {once} from 'node:events';
import {cpSync} from 'node:fs';
import {createServer} from 'node:net';
import {startLive, status, test, until} from './harness.mjs';
import {bringIn, foundWithChannel, isMarked, news, switchTo} from './other-spaces.mjs';
import {isIn, settled, spaceOf} from './switcher.mjs';
import {make, visit} from './team.mjs';
import {User} from './user.mjs';

async function freeAddress() {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const {port} = server.address();
  await once(server.close(), 'close');
  return `127.0.0.1:${port}`;
}

const reachesBeacon = user => until('the tab reaches a beacon', async () => (await status(user.page)).beacon);

async function open(user, name, {channel}) {
  await switchTo(user, name);
  await visit(user, `chat/${channel}`);
  await reachesBeacon(user);
}

await test(async () => {
  const address = await freeAddress();
  const first = await startLive({flags: ['--sealed', '--name', 'Team', '--beacon-url', `http://${address}`]});
  const ann = await User.open('ann', first.admin);
  await ann.role('status', 'Connection').getByText('Too few servers').waitFor();
  cpSync('live/beacon-2', 'second', {recursive: true});
  await startLive({command: 'beacon', data: 'second', listen: address});
  const bob = await User.open('bob', await ann.invite({note: 'Bob'}));
  await isIn(bob, 'Team');
  const team = {space: await spaceOf(ann), channel: await make(ann, 'create_channel', {name: 'hall'})};
  const garden = await foundWithChannel(ann, 'Garden');
  await ann.say('On both servers');
  await bringIn(ann, bob, 'Garden');
  await bob.message('On both servers');
  await settled(bob);
  await open(ann, 'Team', team);

  // The two are never in one space at once, so all that they exchange passes through the second server. Of two beacons, a durable
  // write needs both.
  await first.kill();
  await bob.say('Garden goes on', 'sent');
  await ann.say('Team goes on', 'sent');
  await isMarked(ann, news);
  await isMarked(bob, news);
  await bob.page.goto('about:blank');
  await open(ann, 'Garden', garden);
  await ann.message('Garden goes on');
  await ann.say('So it does', 'sent');
  await bob.page.goto(`${first.url}/#/${team.space}/chat/${team.channel}`);
  await bob.message('Team goes on');
  await bob.go('Hub');
  const card = bob.role('region', 'Garden');
  await card.getByText('Something new, checked just now').waitFor();
  assert.doesNotMatch(await card.innerText(), /Open it to send/, 'the second server has what Bob wrote');

  await bob.go('Settings');
  await bob.page.getByText('Create a space').click();
  await bob.role('textbox', 'Name of the new space').fill('Shed');
  await bob.press('Create');
  await bob.page.getByRole('alert').filter({hasText: 'cannot be reached'}).waitFor();

  await first.restart();
  await ann.message('So it does', 'durable');
  await open(ann, 'Team', team);
  await settled(ann);
  await open(bob, 'Garden', garden);
  await bob.message('So it does');
  await settled(bob);
});
