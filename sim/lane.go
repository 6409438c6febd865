package sim

import (
	"fmt"
	"math"
	"time"
)

// lane is a share of the hosts under the window engine. It runs them on a World of its own, by the same code as the
// sequential engine: one that shares hosts, network and plan with all others, and has its own queue, payloads, errands and
// counters. For that to hold, the event of a host writes nothing of another host, and reads only what faults alone change.
type lane struct {
	w      *World
	engine *engine
	number uint8
	laneOf []uint8

	in, out    []*mail // by lane
	soonest    int64   // of all in out
	log, shown *log    // of this window, and of the one before
	deeds      []deed
}

// mail is what one lane sends another within a window. The ref of a packet is its place in bodies.
type mail struct {
	entries []entry
	bodies  []payload
	_       [16]byte // a cache line
}

// deed is something that a lane leaves to the world.
type deed struct {
	rank Key // see log
	do   func(root *World)
}

func newLane(g *engine, number, lanes int) *lane {
	l := &lane{w: g.w, engine: g, number: uint8(number), laneOf: g.laneOf, soonest: math.MaxInt64, log: &log{}, shown: &log{}}
	for range lanes {
		l.in, l.out = append(l.in, &mail{}), append(l.out, &mail{})
	}
	if number > 0 {
		w := *g.w
		w.payloads, w.out, w.ledger = newPayloads(w.own), w.fresh(), w.ledger.branch()
		l.w = &w
	}
	l.w.lane, l.w.log = l, l.log
	return l
}

// run handles so many events at most, up to a key.
func (l *lane) run(last Key, events uint64) {
	w := l.w
	defer w.rescue()
	w.log, w.window = l.log, 0
	l.receive()
	for w.events < events && !w.done && l.next(last) != nil {
		e := w.queue.pop()
		to := HostID(e.to)
		w.enter(e)
		if l.log.rank.Compare(w.cur) < 0 {
			l.log.rank = w.cur
		}
		if w.queue.head&(warmAhead-1) == 1 && e != &w.queue.late {
			w.warm()
		}
		w.dispatch(e)
		if w.cfg.KeepEvents > 0 {
			l.log.hash(EventHash{w.cur, to, w.hosts[to].sum.a})
		}
	}
}

// next is the lane's first entry; nil where it has none up to a key.
func (l *lane) next(last Key) *entry {
	if e := l.w.queue.peek(int64(last.At)); e != nil && (e.at < int64(last.At) || e.key().Compare(last) <= 0) {
		return e
	}
	return nil
}

// away tells whether a host is in another lane. Without lanes none is.
func (l *lane) away(host uint32) bool { return l != nil && l.laneOf[host] != l.number }

// send hands an entry to another lane. It takes over the reference.
func (l *lane) send(e *entry) {
	w, to := l.w, l.laneOf[e.to]
	if l.number == 0 { // between windows
		l.engine.lanes[to].w.queue.push(e)
		return
	}
	if took := time.Duration(e.at) - w.now; took < l.engine.width {
		panic(fmt.Sprintf("sim: host %d reaches host %d in %v, less than the least latency", e.src, e.to, took))
	}
	m := l.out[to]
	m.entries = append(m.entries, *e)
	l.soonest = min(l.soonest, e.at)
	if e.kind&^through > evParcel {
		return
	}
	body, n := &w.payloads.list[e.ref], len(m.bodies)-1
	if n < 0 || !m.bodies[n].is(body.bytes) {
		m.bodies = append(m.bodies, payload{bytes: body.bytes, hash: body.hash, class: body.class})
		n++
	}
	m.bodies[n].refs++
	m.entries[len(m.entries)-1].ref = uint32(n)
	w.payloads.release(e.ref)
}

// receive queues what other lanes have sent.
func (l *lane) receive() {
	w := l.w
	for _, m := range l.in {
		if len(m.entries) == 0 {
			continue
		}
		var taken, ref uint32
		for i := range m.entries {
			e := &m.entries[i]
			if e.kind&^through <= evParcel {
				if e.ref == taken {
					ref = w.payloads.alloc()
					w.payloads.list[ref] = m.bodies[taken]
					taken++
				}
				e.ref = ref
			}
			w.queue.push(e)
		}
		clear(m.bodies)
		m.entries, m.bodies = m.entries[:0], m.bodies[:0]
	}
}

// enqueue queues an entry where its host runs.
func (w *World) enqueue(e *entry) {
	if w.lane.away(e.to) {
		w.lane.send(e)
		return
	}
	w.queue.push(e)
}

// at gives the World that holds a host's payloads and errands, ready to act for this one between windows.
func (w *World) at(h HostID) *World {
	if !w.lane.away(uint32(h)) {
		return w
	}
	there := w.lane.engine.lanes[w.lane.laneOf[h]].w
	there.now, there.cur, there.window, there.log = w.now, w.cur, w.window, w.log
	return there
}

// parts are the Worlds of the lanes that have hosts.
func (w *World) parts() (parts []*World) {
	if w.lane != nil {
		for _, l := range w.lane.engine.lanes[1:] {
			parts = append(parts, l.w)
		}
	}
	return parts
}

// inOrder does to the whole world what depends on the order of all hosts' events: at once, or at the window's end.
func (w *World) inOrder(do func(root *World)) {
	if w == w.root {
		do(w)
		return
	}
	w.lane.deeds = append(w.lane.deeds, deed{w.log.rank, do})
}

// alone does what hosts may do in any order, but not at once.
func (w *World) alone(do func()) {
	if w != w.root {
		w.lane.engine.crew.mu.Lock()
		defer w.lane.engine.crew.mu.Unlock()
	}
	do()
}
