// The example of docs/lgos/gun.md: node --experimental-websocket example.cjs PACKAGE URL
'use strict'
const [, , folder, url] = process.argv
const Gun = require(folder + '/gun.js')
process.stdin.on('close', () => process.exit()).resume()

const gun = Gun({peers: [url], WebSocket, localStorage: false, retry: Infinity})
gun.on('bye', function (peer) { // the package forgets a lost peer, and so retries only once
  this.to.next(peer)
  queueMicrotask(() => { gun.back('opt.peers')[peer.url] = peer })
})
const channel = gun.get('lgos').get('chat').get('general')
channel.map().on(message => console.log(message?.author, message?.text))
channel.set({text: 'hello'}, ack => console.log(ack.ok?.durable ? 'durable' : ack.err)) // appears in every tab
gun.get('lamp').put({lit: true})
