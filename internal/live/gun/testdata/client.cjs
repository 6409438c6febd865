// A client with the real package, which takes commands on its standard input and prints their callbacks, one JSON a line:
//   node --experimental-websocket client.cjs PACKAGE URL [browser]
// It loads only gun.js, so there is no multicast, no AXE and no storage, and it talks to URL alone. With browser, it has
// the local store that is on by default in browsers.
'use strict'
const [, , folder, url, browser] = process.argv
const print = line => process.stdout.write(JSON.stringify(line) + '\n')
console.log = () => {} // the package greets, and repeats errors
if (browser) globalThis.window = globalThis
const Gun = require(folder + '/gun.js')
const gun = Gun({peers: [url], WebSocket, localStorage: Boolean(browser), lack: 120_000})

const withoutMeta = data => data && typeof data === 'object' ? {...data, _: undefined} : data

require('node:readline').createInterface({input: process.stdin}).on('close', () => process.exit()).on('line', line => {
  const {id, call, path, value} = JSON.parse(line)
  const chain = path.reduce((chain, key) => chain.get(key), gun)
  const show = (data, key) => print({id, key, value: withoutMeta(data), missing: data === undefined})
  const acknowledged = ack => print({id, ok: Boolean(ack.ok) && !ack.err, durable: ack.ok?.durable, err: ack.err, code: ack.code})
  if (call === 'put' || call === 'set') chain[call](value, acknowledged, {acks: browser ? 1 : 0})
  else if (call === 'map') chain.map().on(show)
  else chain[call](show, {wait: 500}) // how long once waits for a linked node
})
