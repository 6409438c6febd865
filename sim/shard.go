package sim

import (
	"fmt"
	"math"
	"time"
)

// shard is a subset of the hosts in the parallel engine. It runs them with the same code as the sequential engine, on
// its own copy of World. The copy shares the hosts, network and plan, and has its own queue, payloads, attachments and
// counters. This is safe because a host's event never writes another host's state, and reads only those parts of it
// that faults alone modify.
type shard struct {
	w       *World
	engine  *engine
	number  uint8
	shardOf []uint8
	running bool // it is in run

	in, out      []*mailbox // indexed by shard
	soonest      int64      // earliest time of any entry in out
	log, prevLog *eventLog  // of the current window and of the previous one
	deferred     []deferredAction
}

// mailbox holds what one shard sends to another during a window. A packet's ref is an index into bodies.
type mailbox struct {
	entries []entry
	bodies  []payload
	wire    []*wirePacket // of the entries of the kind evWire, in their order
	_       [56]byte      // pads the struct to two cache lines
}

// deferredAction is an action on the root world that a shard postpones to the end of the window.
type deferredAction struct {
	rank Key // see eventLog
	do   func(root *World)
}

func newShard(g *engine, number, shards int) *shard {
	sh := &shard{w: g.w, engine: g, number: uint8(number), shardOf: g.shardOf, soonest: math.MaxInt64, log: &eventLog{}, prevLog: &eventLog{}}
	for range shards {
		sh.in, sh.out = append(sh.in, &mailbox{}), append(sh.out, &mailbox{})
	}
	if number > 0 {
		w := *g.w
		w.payloads, w.out, w.ledger = newPayloads(w.controlClass), w.allocEffects(), w.ledger.forShard()
		sh.w = &w
	}
	sh.w.shard, sh.w.log = sh, sh.log
	return sh
}

// run handles entries up to the key last, but no more than the given number of events.
func (sh *shard) run(last Key, events uint64) {
	w := sh.w
	defer w.recoverProcess()
	sh.running = true
	defer sh.leave()
	w.log, w.cause = sh.log, 0
	sh.receive()
	for w.events < events && !w.done && sh.next(last) != nil {
		e := w.queue.pop()
		key, to := e.key(), HostID(e.to)
		w.enter(e)
		if sh.log.rank.Compare(w.cur) < 0 {
			sh.log.rank = w.cur
		}
		if w.queue.head&(prefetchBatch-1) == 1 && e != &w.queue.heapPopped {
			w.prefetchHosts()
		}
		w.dispatch(e)
		if w.cfg.Until != nil {
			w.stopAfterEntry(key, to)
		}
		if w.cfg.KeepEvents > 0 {
			sh.log.addHash(EventHash{w.cur, to, w.hosts[to].sum.a})
		}
	}
}

func (sh *shard) leave() {
	sh.running = false
	sh.w.watchdog.beat()
}

// next returns the shard's earliest entry, or nil if it has none up to the key last.
func (sh *shard) next(last Key) *entry {
	if e := sh.w.queue.peek(int64(last.At)); e != nil && (e.at < int64(last.At) || e.key().Compare(last) <= 0) {
		return e
	}
	return nil
}

// isRemote reports whether a host belongs to another shard. It is false for a nil shard, as in the sequential engine.
func (sh *shard) isRemote(host uint32) bool { return sh != nil && sh.shardOf[host] != sh.number }

// send passes an entry to another shard. It takes ownership of the payload reference.
func (sh *shard) send(e *entry) {
	w, to := sh.w, sh.shardOf[e.to]
	if sh.number == 0 { // between windows
		sh.engine.shards[to].w.queue.push(e)
		return
	}
	if took := time.Duration(e.at) - w.now; took < sh.engine.lookahead {
		panic(fmt.Sprintf("sim: host %d reaches host %d in %v, less than the minimum latency", e.src, e.to, took))
	}
	m := sh.out[to]
	m.entries = append(m.entries, *e)
	sh.soonest = min(sh.soonest, e.at)
	if e.kind == evWire {
		m.wire = append(m.wire, w.wire.take(e.ref))
	}
	if e.kind&^pastDownlink > evSegment {
		return
	}
	body, n := &w.payloads.list[e.ref], len(m.bodies)-1
	if n < 0 || !m.bodies[n].aliases(body.bytes) || m.bodies[n].began != body.began {
		m.bodies = append(m.bodies, payload{bytes: body.bytes, hash: body.hash, class: body.class, began: body.began})
		n++
	}
	m.bodies[n].refs++
	m.entries[len(m.entries)-1].ref = uint32(n)
	w.payloads.release(e.ref)
}

// receive queues the entries that other shards have sent.
func (sh *shard) receive() {
	w := sh.w
	for _, m := range sh.in {
		if len(m.entries) == 0 {
			continue
		}
		var taken, ref uint32
		wire := m.wire
		for i := range m.entries {
			e := &m.entries[i]
			if e.kind&^pastDownlink <= evSegment {
				if e.ref == taken {
					ref = w.payloads.alloc()
					w.payloads.list[ref] = m.bodies[taken]
					taken++
				}
				e.ref = ref
			}
			if e.kind == evWire {
				e.ref, wire = w.wire.put(wire[0]), wire[1:]
			}
			w.queue.push(e)
		}
		clear(m.bodies)
		clear(m.wire)
		m.entries, m.bodies, m.wire = m.entries[:0], m.bodies[:0], m.wire[:0]
	}
}

// enqueue adds an entry to the queue of its host's shard.
func (w *World) enqueue(e *entry) {
	if w.shard.isRemote(e.to) {
		w.shard.send(e)
		return
	}
	w.queue.push(e)
}

// worldOf returns the World that owns a host's payloads and attachments, prepared to act on behalf of w between
// windows.
func (w *World) worldOf(h HostID) *World {
	if !w.shard.isRemote(uint32(h)) {
		return w
	}
	owner := w.shard.engine.shards[w.shard.shardOf[h]].w
	owner.now, owner.cur, owner.cause, owner.log = w.now, w.cur, w.cause, w.log
	return owner
}

// shardWorlds returns the Worlds of the shards that have hosts.
func (w *World) shardWorlds() (worlds []*World) {
	if w.shard != nil {
		for _, sh := range w.shard.engine.shards[1:] {
			worlds = append(worlds, sh.w)
		}
	}
	return worlds
}

// inOrder runs an action that depends on the global event order. It runs immediately on the root world, and at the end
// of the window if called on a shard.
func (w *World) inOrder(do func(root *World)) {
	if w == w.root {
		do(w)
		return
	}
	w.shard.deferred = append(w.shard.deferred, deferredAction{w.log.rank, do})
}

// locked runs an action whose order across hosts does not matter, but which needs mutual exclusion.
func (w *World) locked(do func()) {
	if w != w.root {
		w.shard.engine.pool.mu.Lock()
		defer w.shard.engine.pool.mu.Unlock()
	}
	do()
}
