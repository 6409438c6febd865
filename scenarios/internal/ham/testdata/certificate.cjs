// Lets a guest of the real package write under a certificate that has expired, once by a time before that and once by a later one:
//   node certificate.cjs PACKAGE
// It prints what the owner's graph has then, and the package's complaint.
'use strict'
const Module = require('module'), load = Module._load
Module._load = (name, ...rest) => name === '@peculiar/webcrypto' ? { Crypto: function () { return require('crypto').webcrypto } } : load(name, ...rest)
const print = line => process.stdout.write(JSON.stringify(line) + '\n')
console.log = () => {} // the package greets

const folder = process.argv[2]
const Gun = require(folder + '/gun.js'), SEA = require(folder + '/sea.js')

const write = async (state, expiry) => {
  const owner = await SEA.pair(), guest = await SEA.pair()
  const certificate = await SEA.certify(guest.pub, { '*': 'note' }, owner, null, { expiry, raw: 1 })
  const soul = '~' + owner.pub + '/note', text = 'by a guest'
  const { s } = await SEA.sign({ '#': soul, '.': 'text', ':': text, '>': state }, guest, null, { raw: 1 })
  const value = JSON.stringify({ ':': text, '~': s, '*': guest.pub, '+': certificate })
  const root = new Gun({ localStorage: false, peers: {} })._
  const fate = new Promise(resolve => {
    root.on('put', function (message) { this.to.next(message); resolve({ value: JSON.parse(root.graph[soul].text)[':'] }) })
    root.on('in', function (message) { this.to.next(message); if (message.err) resolve({ complaint: message.err }) })
  })
  root.on('in', { put: { [soul]: { _: { '#': soul, '>': { text: state } }, text: value } }, $: root.$ })
  return fate
}

(async () => {
  const expiry = Date.now() - 24 * 3600 * 1000
  print([await write(expiry - 1, expiry), await write(expiry + 1, expiry)])
  process.exit()
})()
