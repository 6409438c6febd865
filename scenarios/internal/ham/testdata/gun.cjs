// Takes drawn writes through the conflict rule of the real package and prints what came of each, a line a case:
//   node gun.cjs PACKAGE SEED CASES
// The package's clock and timers are ours, so that every case has a time of its own. Nothing is stored or sent.
'use strict'
const [, , folder, seed, cases] = process.argv

let date = 4e12 // what Date shows; Gun.state() gives exactly date + drift, as long as that is more than it gave last
globalThis.Date = class extends Date { constructor() { super(date) } static now() { return date } }
let timers = []
globalThis.setTimeout = (call, wait) => { if (!root || call !== root.dup.drop) timers.push({ call, wait }) }
const print = line => process.stdout.write(JSON.stringify(line) + '\n')
console.log = () => {} // the package greets

let root
const Gun = require(folder + '/gun.js')
root = new Gun({ localStorage: false, peers: {} })._
let kept = false
root.on('put', function (message) { kept = true; this.to.next(message) })
const at = now => { Gun.state.drift = now - date }

let luck = Number(seed) // a Lehmer generator
const draw = n => (luck = luck * 48271 % 2147483647) % n
const pick = list => list[draw(list.length)]

const letters = ['a', 'b', 'Z', '~', ' ', '"', '\\', '/', '<', '\n', '\b', '\u0001', '\u007f', 'é', 'ж', '\u2028', '\ud7ff', '\uffff', '\ue000',
  '\u{1f600}', '\u{10ffff}', '\ud800', '\udc00']
const text = () => Array.from({ length: draw(4) }, () => pick(letters)).join('')
const value = () => pick([
  () => null, () => pick([true, false]), text, text, text, () => ({ '#': text() }),
  () => pick([0, 1, -1, 2, 10, 0.1, 1e21, 1e-7, 123456789012345680000, 5e-324, 2 ** 53]), () => draw(1000) / 8 - 50,
  () => pick([[], [1], {}, { a: 1 }, { '#': 1 }, { '#': 'a', b: 1 }]), // which its graph does not have
])()

const second = 1000, hour = 3600 * second, year = 365 * 24 * hour
const near = t => t + pick([0, 0, 0, 1 / 1024, -1 / 1024, 1, -1, 7 * second, -7 * second, hour, -hour, year, -year])
const message = (soul, value, state) => ({ put: { [soul]: { _: { '#': soul, '>': { key: state } }, key: value } } })

// hear gives the package a message at a time; shown is what its graph has then, and how long it wants to wait.
const shown = soul => ({ value: root.graph[soul]?.key, state: root.graph[soul]?._['>'].key, wait: timers[0]?.wait, kept })
const hear = (now, soul, message) => {
  at(now)
  timers = []
  kept = false
  root.on('in', Object.assign(JSON.parse(JSON.stringify(message)), { $: root.$ }))
  return shown(soul)
}

for (let i = 0; i < Number(cases); i++) {
  const soul = 'soul ' + i, now = 1.8e12 + draw(1e6), later = near(now + pick([0, second, hour, year]))
  const first = value(), state = near(now)
  const known = message(soul, first, state), next = message(soul, draw(8) ? value() : first, draw(2) ? near(now) : state)
  const before = hear(date - 1, soul, known), then = hear(now, soul, next)
  const parked = timers
  timers = []
  kept = parked.length ? false : kept
  at(later)
  parked.forEach(t => t.call())
  print({ known, next, now, later, before, then, after: shown(soul) })
}

Gun.state.drift = 0
const dates = Array.from({ length: 200 }, () => 5e12 + draw(20))
print({ dates, states: dates.map(d => { date = d; return Gun.state() }) })
