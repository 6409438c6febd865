// The example of docs/lgos/gun.md: node --experimental-websocket example.cjs PACKAGE URL
'use strict'
const [, , folder, url] = process.argv
const Gun = require(folder + '/gun.js')
process.stdin.on('close', () => process.exit()).resume()

const gun = Gun({peers: [url], WebSocket, localStorage: false})
const channel = gun.get('lgos').get('chat').get('general')
channel.map().on(message => console.log(message?.author, message?.text))
channel.set({text: 'hello'}, ack => console.log(ack.err ?? 'durable')) // appears in every tab
gun.get('lamp').put({lit: true})
