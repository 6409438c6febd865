// Brings a sealed space back from the backup and the recovery file that store-sealed.mjs stored with a release. The argument is
// the folder of that release's files.
import assert from 'node:assert/strict';
import {execFileSync} from 'node:child_process';
import {readFileSync} from 'node:fs';
import {join} from 'node:path';
import {home, startLive, test} from './harness.mjs';
import {User} from './user.mjs';

const files = process.argv[2];
const stored = JSON.parse(readFileSync(join(files, 'recovery-user.json'), 'utf8'));

await test(async () => {
  execFileSync(`${home}/lgos-sim`, ['restore', join(files, 'sealed.backup'), '--data', 'live']);
  const live = await startLive({listen: stored.listen});
  const ann = await User.open('ann', live.url);
  await ann.restore(join(files, 'recovery.json'), stored.passphrase);
  await ann.message(stored.message);
  assert.equal(await ann.identity(), stored.identity);
  await ann.say('Written after the recovery');
});
