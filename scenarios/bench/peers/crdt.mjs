// Times Yjs, Loro and Automerge on editing traces, and prints a JSON list of {What, Of, Peer, Count, Each} for `lgos-sim bench crdt`.
// Each is per item, in the unit of our row. The method matches scenarios/bench/crdt.go: one library transaction per recorded
// transaction, updates applied one by one, and a check of the final text. Usage: node crdt.mjs [FILE]...
import { readFileSync } from 'node:fs'
import { basename } from 'node:path'
import { gunzipSync } from 'node:zlib'
import * as Y from 'yjs'
import { LoroDoc } from 'loro-crdt'
import * as A from '@automerge/automerge'

// Traces count code points and the libraries UTF-16 units, so only texts in which the two agree are timed.
const yjs = {
  name: 'yjs',
  rounds: 3,
  make: agent => {
    const doc = new Y.Doc()
    doc.clientID = agent + 1
    const updates = []
    doc.on('update', (u, origin) => origin === 'remote' || updates.push(u))
    return { doc, text: doc.getText('t'), updates }
  },
  edit: (r, patches) => {
    const before = r.updates.length
    r.doc.transact(() => {
      for (const [pos, del, ins] of patches) {
        if (del) r.text.delete(pos, del)
        if (ins) r.text.insert(pos, ins)
      }
    })
    return r.updates.slice(before)
  },
  apply: (r, u) => Y.applyUpdate(r.doc, u, 'remote'),
  read: r => r.text.toString(),
  save: r => Y.encodeStateAsUpdateV2(r.doc),
  open: bytes => {
    const doc = new Y.Doc()
    Y.applyUpdateV2(doc, bytes)
    return { doc, text: doc.getText('t') }
  },
  type: (r, pos) => r.text.insert(pos, 'x')
}

const loro = {
  name: 'loro',
  rounds: 1,
  make: agent => {
    const doc = new LoroDoc()
    doc.setPeerId(BigInt(agent + 1))
    return { doc, text: doc.getText('t') }
  },
  edit: (r, patches) => {
    const from = r.doc.version()
    for (const [pos, del, ins] of patches) {
      if (del) r.text.delete(pos, del)
      if (ins) r.text.insert(pos, ins)
    }
    r.doc.commit()
    return [r.doc.export({ mode: 'update', from })]
  },
  apply: (r, u) => r.doc.import(u),
  read: r => r.text.toString(),
  save: r => r.doc.export({ mode: 'snapshot' }), // partly compressed; includes deleted text
  open: bytes => {
    const doc = new LoroDoc()
    doc.import(bytes)
    return { doc, text: doc.getText('t') }
  },
  type: (r, pos) => { r.text.insert(pos, 'x'); r.doc.commit() }
}

const automerge = {
  name: 'automerge',
  rounds: 1,
  batches: true, // applying one change takes milliseconds, so a trace would take minutes
  make: agent => ({ doc: A.change(A.init({ actor: '00' }), { time: 0 }, d => { d.t = '' }), agent }),
  edit: (r, patches) => {
    if (!r.own) {
      r.doc = A.clone(r.doc, { actor: (r.agent + 1).toString(16).padStart(2, '0') })
      r.own = true
    }
    r.doc = A.change(r.doc, { time: 0 }, d => { for (const [pos, del, ins] of patches) A.splice(d, ['t'], pos, del, ins) })
    return [A.getLastLocalChange(r.doc)]
  },
  apply: (r, u) => { r.doc = A.applyChanges(r.doc, [u])[0] },
  read: r => r.doc.t,
  save: r => A.save(r.doc), // likewise
  open: bytes => ({ doc: A.load(bytes) }),
  type: (r, pos) => { r.doc = A.change(r.doc, { time: 0 }, d => A.splice(d, ['t'], pos, 0, 'x')) }
}

const rows = []
const now = () => performance.now()

// best returns the time of the fastest round in ms, and the result of the last one.
const best = (rounds, f) => {
  let least = Infinity, value
  for (let i = 0; i < rounds; i++) {
    const began = now()
    value = f()
    least = Math.min(least, now() - began)
  }
  return [least, value]
}

// updatesOf replays a trace with one replica per agent, which has received only each transaction's parents and their ancestors.
const updatesOf = (peer, txns) => {
  const replicas = new Map(), all = []
  txns.forEach((x, i) => {
    const agent = x.agent ?? 0
    if (!replicas.has(agent)) replicas.set(agent, { ...peer.make(agent), heard: new Set() })
    const r = replicas.get(agent)
    const missing = [], stack = x.parents ? [...x.parents] : []
    while (stack.length) {
      const p = stack.pop()
      if (r.heard.has(p)) continue
      r.heard.add(p)
      missing.push(p)
      stack.push(...txns[p].parents)
    }
    for (const p of missing.sort((a, b) => a - b)) for (const u of all[p]) peer.apply(r, u)
    all.push(peer.edit(r, x.patches))
    r.heard.add(i)
  })
  return [all.flat(), replicas]
}

// saved measures the size of a document, and the time to load it, read it and make one edit.
const saved = (peer, Of, replica, text) => {
  const bytes = peer.save(replica)
  const [ms, r] = best(peer.name === 'automerge' ? 5 : 20, () => {
    const r = peer.open(bytes), read = peer.read(r)
    if (read !== text) throw new Error(`${peer.name}: ${Of} is loaded as another text`)
    peer.type(r, read.length >> 1)
    return r
  })
  if (peer.read(r).length !== text.length + 1) throw new Error(`${peer.name}: ${Of} takes no edit`)
  rows.push({ What: 'document', Of, Peer: peer.name, Count: 1, Each: bytes.length }, { What: 'loaded', Of, Peer: peer.name, Count: 1, Each: ms * 1e3 })
}

for (const file of process.argv.slice(2)) {
  const bytes = readFileSync(file)
  const trace = JSON.parse(bytes[0] === 0x1f && bytes[1] === 0x8b ? gunzipSync(bytes) : bytes)
  const of = basename(file).replace(/\.[^.]*$/, '').replace(/\.[^.]*$/, ''), count = trace.txns.length
  const alone = new Set(trace.txns.map(x => x.agent ?? 0)).size === 1
  for (const peer of [yjs, loro, automerge]) {
    if (peer.batches && !alone) continue
    const row = (What, ms) => rows.push({ What, Of: of, Peer: peer.name, Count: count, Each: ms * 1e6 / count })
    const check = text => { if (text !== trace.endContent) throw new Error(`${peer.name}: ${of} ends with another text`) }
    const [written, [updates, replicas]] = best(peer.rounds, () => updatesOf(peer, trace.txns))
    if (alone) { // with several agents, most of the time would go to applying the others' updates
      check(peer.read(replicas.values().next().value))
      row('written', written)
    }
    if (peer.batches) {
      saved(peer, of, replicas.values().next().value, trace.endContent)
      continue
    }
    const [applied, r] = best(peer.rounds, () => {
      const r = peer.make(99)
      for (const u of updates) peer.apply(r, u)
      return r
    })
    check(peer.read(r))
    row('applied one by one', applied)
    saved(peer, of, r, trace.endContent)
  }
}

// One author's typing, shuffled. All libraries take quadratic time, so only the fastest gets the longest input.
let seed = 1
const random = n => { seed = (Math.imul(seed, 1664525) + 1013904223) >>> 0; return seed % n }
for (const [count, peers] of [[1000, [yjs, loro, automerge]], [8000, [yjs, loro]]]) {
  const txns = Array.from({ length: count }, (_, i) => ({ patches: [[i, 0, 'a']] }))
  for (const peer of peers) {
    const [updates] = updatesOf(peer, txns)
    for (let i = updates.length - 1; i > 0; i--) {
      const k = random(i + 1)
      ;[updates[i], updates[k]] = [updates[k], updates[i]]
    }
    const r = peer.make(99), began = now()
    for (const u of updates) peer.apply(r, u)
    const ms = now() - began
    if (peer.read(r).length !== count) throw new Error(`${peer.name}: characters are missing`)
    rows.push({ What: 'shuffled', Of: 'typing', Peer: peer.name, Count: count, Each: ms * 1e6 / count })
  }
}
console.log(JSON.stringify(rows))
