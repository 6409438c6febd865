// One user makes a channel, reloads the page and finds it again. The script leaves the recordings in its folder.
// Usage: reload.mjs ASSETS
import {createChannel, texts} from './chat.mjs';
import {Profile, ready, recordingStored, saveRecordings, startLive, test, unoptimized, until} from './harness.mjs';

await test(async () => {
  const live = await startLive({flags: ['--assets', process.argv[2]]});
  const profile = await Profile.launch('ann', unoptimized);
  const page = await profile.open(live.invite, {record: true});
  await ready(page);
  const channel = await createChannel(page, 'general');
  await recordingStored(page);
  await page.reload();
  await ready(page);
  await until('the channel is back', () => texts(page, channel));
  await recordingStored(page);
  await saveRecordings({profile, page}, ['reloaded', 'running']);
});
