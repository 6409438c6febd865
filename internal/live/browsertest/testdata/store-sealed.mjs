// Has an owner found a sealed space, and leaves in the working folder what a release stores of it: the data folder sealed, a
// backup of that, and the owner's recovery file. scripts/snapshot-release.sh runs it, and stored-recovery.mjs opens the result.
import {execFileSync} from 'node:child_process';
import {randomInt} from 'node:crypto';
import {renameSync, rmSync, writeFileSync} from 'node:fs';
import {home, startLive, test} from './harness.mjs';
import {User} from './user.mjs';

await test(async () => {
  // The recovery file names its server, so the test needs the same port. The system assigns none in this range.
  const listen = `127.0.0.1:${randomInt(20000, 30000)}`;
  const message = 'Stored in a sealed space', passphrase = 'a throwaway passphrase, grün';
  const live = await startLive({data: 'sealed', listen, flags: ['--sealed', '--name', 'Stored team']});
  const ann = await User.open('ann', live.admin);
  await ann.enter('New channel', 'general');
  await ann.say(message);
  renameSync(await ann.saveRecovery(passphrase), 'recovery.json');
  writeFileSync('recovery-user.json', JSON.stringify({listen, passphrase, message, identity: await ann.identity()}));
  await ann.profile.close();

  execFileSync(`${home}/lgos-sim`, ['backup', 'sealed.backup', '--data', 'sealed']);
  await live.kill();
  for (const path of ['profiles', 'sealed/server.lock', 'sealed/beacon.db.sock']) rmSync(path, {recursive: true});
});
