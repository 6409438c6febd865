package sim

import (
	"math"
	"slices"
	"time"
)

// engine is the window engine (SIM-1): conservative parallel simulation in synchronous windows (Nicol, "The cost of
// conservative synchronization in parallel discrete event simulations", 1993). Nothing reaches another host in less than
// the least latency, so for that long each lane of hosts runs by itself. The world's own events cut windows short and
// happen between them. Checkers are shown one window while the lanes run the next.
type engine struct {
	w      *World
	lanes  []*lane // the first has no hosts: it is the world's own
	laneOf []uint8 // by host
	crew   *crew
	width  time.Duration
	last   Key      // the window's: what is later waits
	brief  []HostID // that are to be torn, and boot again in less than width
	busy   bool     // the last window was worth sharing
	feed   feed
}

const (
	maxLanes   = 128
	lanesEach  = 4       // a worker's: one that is through takes over from the others
	sideBySide = 64      // hosts in a row that share a lane at most, so that workers do not write to one cache line
	worthwhile = 16      // events of a window: fewer take less time than waking a worker
	stint      = 1 << 16 // events of a lane after which the bounds of the run are looked at, even within a window
)

// divide deals the hosts of a world that is set up to lanes.
func (w *World) divide() {
	g := &engine{w: w, width: w.net.MinLatency(), laneOf: make([]uint8, len(w.hosts))}
	n := min(lanesEach*w.cfg.Workers, maxLanes, w.Hosts())
	row := min(1+w.Hosts()/(16*n), sideBySide)
	for i := range w.Hosts() {
		g.laneOf[i+1] = uint8(1 + i/row%n)
	}
	for i := range n + 1 {
		g.lanes = append(g.lanes, newLane(g, i, n+1))
	}
	for _, p := range w.persons {
		p.w = g.lanes[g.laneOf[p.host]].w
	}
	g.feed = feed{watchers: w.watchers, hashes: &w.result.EventHashes, budget: w.cfg.KeepEvents}
}

// run carries the plan out.
func (g *engine) run() {
	w := g.w
	tasks := []func(){g.feed.show}
	for _, l := range g.lanes[1:] {
		tasks = append(tasks, func() { l.run(g.last, stint) })
	}
	g.crew = newCrew(w.cfg.Workers, tasks)
	defer g.crew.dismiss()
	for !w.done {
		next, until := w.queue.peek(math.MaxInt64).key(), w.cfg.Until // the end of the plan is always to come
		if until != nil && until.Compare(next) < 0 {
			if g.reach(*until) {
				w.stop(reachedUntil)
			}
		} else if g.reach(next) {
			g.worldEvent()
		}
	}
	g.catchUp()
	g.exchange()
	for _, l := range g.lanes[1:] {
		l.receive()
	}
}

// reach runs windows until hosts have nothing left to do up to a key. It tells whether the run goes on.
func (g *engine) reach(key Key) bool {
	for !g.w.done {
		start := int64(math.MaxInt64)
		for _, l := range g.lanes[1:] {
			start = min(start, l.soonest, l.w.queue.soonest())
		}
		if start > int64(key.At) {
			break
		}
		if g.last = (Key{time.Duration(start) + g.width - 1, math.MaxUint32, math.MaxUint32}); key.Compare(g.last) < 0 {
			g.last = key
		}
		g.exchange()
		g.brief = slices.DeleteFunc(g.brief, func(h HostID) bool { return !g.w.hosts[h].tear })
		if len(g.brief) > 0 && g.single() {
			continue
		}
		if g.window(); g.last == key {
			break
		}
	}
	return !g.w.done
}

// window lets all lanes run to the window's end.
func (g *engine) window() {
	for more := true; more && !g.w.done; more = g.first() != nil {
		g.crew.round(g.busy)
		g.tally()
	}
	g.close()
}

// single makes a window of the first event alone, and tells whether there was one.
func (g *engine) single() bool {
	for _, l := range g.lanes[1:] {
		l.receive()
	}
	l := g.first()
	if l == nil {
		return false
	}
	l.run(g.last, 1)
	g.tally()
	g.close()
	return true
}

// first finds the lane whose turn it is; nil where the window holds no more.
func (g *engine) first() (first *lane) {
	least := g.last
	for _, l := range g.lanes[1:] {
		if e := l.next(least); e != nil {
			first, least = l, e.key()
		}
	}
	return first
}

// tally takes over how far the lanes have come, and looks at the bounds of the run.
func (g *engine) tally() {
	w, before := g.w, g.w.events
	for _, l := range g.lanes[1:] {
		w.now = max(w.now, l.w.now)
		w.events, w.deliveries = w.events+l.w.events, w.deliveries+l.w.deliveries
		l.w.events, l.w.deliveries = 0, 0
		if l.w.done {
			w.stop(l.w.cut)
		}
	}
	g.busy = w.events-before >= worthwhile
	if w.events >= w.look {
		w.poll()
	}
}

// close ends a window: what lanes left to the world is done in order, and their logs go to the feed.
func (g *engine) close() {
	g.feed.show()
	var deeds []deed
	for _, l := range g.lanes {
		if len(l.deeds) > 0 {
			deeds, l.deeds = append(deeds, l.deeds...), nil
		}
		l.log.rank = Key{}
		if len(l.log.list) > 0 {
			l.log, l.shown = l.shown, l.log
			g.feed.logs = append(g.feed.logs, l.shown)
			l.w.log = l.log
		}
	}
	slices.SortStableFunc(deeds, func(a, b deed) int { return a.rank.Compare(b.rank) })
	for _, d := range deeds {
		d.do(g.w)
	}
}

// catchUp shows checkers all that has happened.
func (g *engine) catchUp() {
	g.close()
	g.feed.show()
}

// exchange hands every lane what the others have sent it.
func (g *engine) exchange() {
	for i, from := range g.lanes {
		if from.soonest == math.MaxInt64 {
			continue
		}
		from.soonest = math.MaxInt64
		for k, to := range g.lanes {
			from.out[k], to.in[i] = to.in[i], from.out[k]
		}
	}
}

// worldEvent makes the next of the world's own events happen.
func (g *engine) worldEvent() {
	w := g.w
	e := w.queue.pop()
	if e.kind == evSample {
		g.catchUp()
	}
	if w.cfg.KeepEvents > 0 && e.kind != evPerturb {
		w.log.hash(EventHash{})
	}
	w.enter(e)
	w.dispatch(e)
	if w.events >= w.look {
		w.poll()
	}
}
