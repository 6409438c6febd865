// Bob finds a Russian message of Ann's by an English query that shares no word with it.
import assert from 'node:assert/strict';
import {annAndBob, focused, inspect} from './forms.mjs';
import {test, until} from './harness.mjs';

await test(async () => {
  const [ann, bob] = await annAndBob();
  await ann.go('Chat');
  await ann.enter('New channel', 'general');
  for (const text of ['The train leaves at nine', 'Кто купит хлеб и молоко?', 'The server is down again']) await ann.say(text);
  await bob.go('Chat');
  await bob.message('The server is down again');

  await bob.press('Search');
  await bob.role('searchbox', 'Search messages').fill('buying groceries');
  await bob.press('By meaning');
  await bob.press('Download');
  const status = bob.role('complementary', 'Search').getByRole('status').filter({hasText: 'message'});
  assert.equal(await status.textContent(), '3 messages, closest in meaning first');
  await bob.role('list', 'Found messages').getByRole('link').first().click();
  await until('the best hit has the focus', async () => (await focused(bob)).includes('хлеб и молоко'));
  await inspect(bob, 'chat-meaning');
});
