// A user chats on the page, and the real gun.js answers from a page of another origin, through the gateway.
import assert from 'node:assert/strict';
import {once} from 'node:events';
import {existsSync, readFileSync} from 'node:fs';
import {createServer} from 'node:http';
import {fileURLToPath} from 'node:url';
import {Profile, ready, startLive, test, until} from './harness.mjs';

const library = fileURLToPath(new URL('../../../../third_party/gun/gun.js', import.meta.url));

await test(async () => {
  assert.ok(existsSync(library), 'run scripts/gun.sh, which fetches the package');
  const site = createServer((_, response) => response.setHeader('Content-Type', 'text/html').end('<!doctype html><title>GUN</title>'));
  await once(site.listen(0, '127.0.0.1'), 'listening');
  const origin = `http://127.0.0.1:${site.address().port}`;
  const live = await startLive({flags: ['--gun', '--gun-origin', origin]});
  const url = await until('the gateway is named', () => /^gun +(\S+)/m.exec(live.output.join('\n'))[1]);

  const ann = await Profile.launch('ann');
  const tab = await ann.open(live.invite);
  await ready(tab);
  const enter = async (name, text) => {
    await tab.getByRole('textbox', {name, exact: true}).fill(text);
    await tab.getByRole('textbox', {name, exact: true}).press('Enter');
  };
  await enter('New channel', 'general');
  await enter('Message', 'hello from a tab');

  const app = await ann.open(origin);
  await app.addScriptTag({path: library}); // the core alone: no multicast, AXE or WebRTC
  await app.evaluate(url => {
    globalThis.gun = globalThis.Gun({peers: [url], localStorage: false, lack: 180_000});
    globalThis.channel = globalThis.gun.get('lgos').get('chat').get('general');
    globalThis.seen = {};
    globalThis.channel.map().on((message, key) => { globalThis.seen[key] = message?.text; });
    globalThis.gun.get('lamp').on(lamp => { globalThis.lit = lamp.lit; });
  }, url);
  const gunSees = text => until(`gun.js sees "${text}"`, () => app.evaluate(t => Object.values(globalThis.seen).includes(t), text));
  await gunSees('hello from a tab');

  const answer = '<b>hello</b> from gun.js';
  const acks = await app.evaluate(text => Promise.all([
    new Promise(done => globalThis.gun.get('lamp').put({lit: false}, ack => done(ack.err ?? ack.ok.durable))),
    new Promise(done => globalThis.channel.set({text}, ack => done(ack.err ?? ack.ok.durable))),
  ]), answer);
  assert.deepEqual(acks, [true, true]);
  const shown = () => tab.getByRole('log', {name: 'Messages'}).locator('.message-text').allTextContents();
  await until('the tab shows the answer', async () => (await shown()).length === 2);
  assert.deepEqual(await shown(), ['hello from a tab', answer]);
  await enter('Message', 'and again');
  await gunSees('and again');

  // A free soul, through the tab's node.
  const stored = await tab.evaluate(async () => {
    const {elements: [element]} = await globalThis.lgos.read('query', {query: 'GunNode[soul="lamp"]'});
    const {entries} = await globalThis.lgos.read('view_map', {element, prop: 'fields'});
    await globalThis.lgos.write('map_put', {element, prop: 'fields', key: 'lit', value: true});
    return entries.lit[0];
  });
  assert.equal(stored, false);
  await until('gun.js sees the lamp lit', () => app.evaluate(() => globalThis.lit));

  // With the default options the local store answers too, and only the gateway says durable.
  const answers = await app.evaluate(url => {
    const gun = globalThis.Gun({peers: [url], lack: 180_000});
    const put = text => new Promise(done => {
      const got = [];
      gun.get(`text of ${text.length}`).put({text}, ack => {
        got.push(ack.err ? 'refused' : ack.ok.durable ? 'durable' : 'local');
        if (got.length === 2) done(got.sort());
      }, {acks: 1});
    });
    return Promise.all([put('x'), put('x'.repeat(5000))]);
  }, url);
  assert.deepEqual(answers, [['durable', 'local'], ['local', 'refused']]);
  await app.close();

  // The manual's example outlasts a restart that takes more than the package's one retry.
  const example = readFileSync(new URL('../../gun/testdata/example.cjs', import.meta.url), 'utf8');
  const page = await ann.open(origin);
  const printed = [];
  page.on('console', message => printed.push(message.text()));
  await page.addScriptTag({path: library});
  await page.addScriptTag({content: `const url = ${JSON.stringify(url)}\n${example.slice(example.indexOf('const gun'))}`});
  await until('the example has written', () => printed.includes('durable'));
  await live.kill();
  await until('the example has retried twice', () => printed.filter(line => line.startsWith('WebSocket connection to')).length >= 2);
  await live.restart();
  await enter('Message', 'after the restart');
  await until('the example is back', () => printed.some(line => line.endsWith(' after the restart')));
});
