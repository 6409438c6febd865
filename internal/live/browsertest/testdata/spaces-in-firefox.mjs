// Ann uses Firefox, and founds Garden beside Team. Bob, in Chromium, joins only Garden.
import {startLive, test} from './harness.mjs';
import {addLAN, beginNetwork} from './network.mjs';
import {foundWithChannel, isMarked, news, switchTo} from './other-spaces.mjs';
import {isIn, settled} from './switcher.mjs';
import {visit} from './team.mjs';
import {User} from './user.mjs';

await test(async () => {
  beginNetwork();
  addLAN();
  const live = await startLive({flags: ['--sealed', '--name', 'Team']});
  const ann = await User.open('ann', live.admin, {browser: 'firefox-esr'});
  await isIn(ann, 'Team');
  const {channel} = await foundWithChannel(ann, 'Garden');
  await ann.say('Founded in Firefox');
  const bob = await User.open('bob', await ann.invite({note: 'Bob'}));
  await bob.message('Founded in Firefox');
  await settled(ann);
  await switchTo(ann, 'Team');

  await ann.go('Hub');
  await bob.say('Seen in Chromium');
  await ann.role('region', 'Garden').getByText('Something new').waitFor();
  await isMarked(ann, news);
  await switchTo(ann, 'Garden');
  await visit(ann, `chat/${channel}`);
  await ann.message('Seen in Chromium');
});
