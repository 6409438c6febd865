package sim

import (
	"math"
	"slices"
	"time"
)

// engine is the parallel engine (SIM-1): conservative parallel simulation in synchronous time windows (Nicol, "The cost
// of conservative synchronization in parallel discrete event simulations", 1993). No event reaches another host in less
// than the minimum latency, the lookahead, so each shard of hosts can run independently for that long. Global events
// end a window early and run between windows. Checkers observe one window while the shards run the next.
type engine struct {
	w            *World
	shards       []*shard // shard 0 has no hosts and holds the global events
	shardOf      []uint8  // indexed by host
	pool         *workerPool
	lookahead    time.Duration
	last         Key      // last key of the current window; later events wait
	fastRestarts []HostID // hosts armed for a torn step that would reboot within the lookahead
	triggered    bool     // a trigger has fired, and may have queued an earlier global event
	parallel     bool     // the previous window was large enough to run in parallel
	feed         checkerFeed
}

const (
	maxShards         = 128
	shardsPerWorker   = 4       // several per worker, so that an idle worker can take over from the others
	maxAdjacentHosts  = 64      // longest run of adjacent hosts in one shard; runs avoid false sharing between workers
	minParallelEvents = 16      // a window with fewer events takes less time than waking a worker
	shardBatch        = 1 << 16 // events per shard after which the run's limits are checked, even within a window
)

// initShards distributes the hosts of a fully built world over shards.
func (w *World) initShards() {
	g := &engine{w: w, lookahead: w.net.MinLatency(), shardOf: make([]uint8, len(w.hosts))}
	n := min(shardsPerWorker*w.cfg.Workers, maxShards, w.Hosts())
	row := min(1+w.Hosts()/(16*n), maxAdjacentHosts)
	for i := range w.Hosts() {
		g.shardOf[i+1] = uint8(1 + i/row%n)
	}
	for i := range n + 1 {
		g.shards = append(g.shards, newShard(g, i, n+1))
	}
	for _, p := range w.clients {
		p.w = g.shards[g.shardOf[p.host]].w
	}
	g.feed = checkerFeed{observers: w.observers, hashes: &w.result.EventHashes, budget: w.cfg.KeepEvents, watchdog: w.watchdog}
}

// run executes the plan.
func (g *engine) run() {
	w := g.w
	tasks := []func(){g.feed.deliver}
	for _, sh := range g.shards[1:] {
		tasks = append(tasks, func() { sh.run(g.last, shardBatch) })
	}
	g.pool = newWorkerPool(w.cfg.Workers, tasks)
	defer g.pool.close()
	for !w.done {
		next, until := w.queue.peek(math.MaxInt64).key(), w.cfg.Until // never nil: the plan's end event is still queued
		if until != nil && until.latest().Compare(next) < 0 {
			if g.runUntil(until.latest()) {
				w.stop(reachedUntil)
			}
		} else if g.runUntil(next) {
			g.runGlobalEvent()
		}
	}
	g.flushLogs()
	g.exchange()
	for _, sh := range g.shards[1:] {
		sh.receive()
	}
}

// runUntil runs windows until no host has an event up to key. It returns false if the run ends or a trigger fires first.
func (g *engine) runUntil(key Key) bool {
	for !g.w.done {
		start := int64(math.MaxInt64)
		for _, sh := range g.shards[1:] {
			start = min(start, sh.soonest, sh.w.queue.soonest())
		}
		if start > int64(key.At) {
			break
		}
		if g.last = (Key{time.Duration(start) + g.lookahead - 1, math.MaxUint32, math.MaxUint32}); key.Compare(g.last) < 0 {
			g.last = key
		}
		g.exchange()
		g.fastRestarts = slices.DeleteFunc(g.fastRestarts, func(h HostID) bool { return !g.w.hosts[h].tearNext })
		if (len(g.fastRestarts) > 0 || g.w.armed > 0 || g.nearsUntil()) && g.runOneEvent() {
			if g.triggered {
				g.triggered = false
				return false
			}
			continue
		}
		if g.runWindow(); g.last == key {
			break
		}
	}
	return !g.w.done
}

// runWindow runs all shards to the end of the window.
func (g *engine) runWindow() {
	for more := true; more && !g.w.done; more = g.nextShard() != nil {
		g.pool.round(g.parallel)
		g.collectProgress()
	}
	g.closeWindow()
}

// runOneEvent runs a window that consists of only the next event, and reports whether there was one.
func (g *engine) runOneEvent() bool {
	for _, sh := range g.shards[1:] {
		sh.receive()
	}
	sh := g.nextShard()
	if sh == nil {
		return false
	}
	sh.run(g.last, 1)
	g.collectProgress()
	g.closeWindow()
	return true
}

// nextShard returns the shard with the earliest event in the window, or nil if the window has none left.
func (g *engine) nextShard() (first *shard) {
	least := g.last
	for _, sh := range g.shards[1:] {
		if e := sh.next(least); e != nil {
			first, least = sh, e.key()
		}
	}
	return first
}

// collectProgress merges the shards' clocks and counters into the world's, and checks the run's limits.
func (g *engine) collectProgress() {
	w, before := g.w, g.w.events
	for _, sh := range g.shards[1:] {
		w.now = max(w.now, sh.w.now)
		w.events, w.deliveries = w.events+sh.w.events, w.deliveries+sh.w.deliveries
		sh.w.events, sh.w.deliveries = 0, 0
		if sh.w.done {
			w.stop(sh.w.stopReason)
		}
	}
	g.parallel = w.events-before >= minParallelEvents
	if w.events >= w.pollAt {
		w.poll()
	}
}

// closeWindow runs the shards' deferred actions in order, and passes their logs to the feed.
func (g *engine) closeWindow() {
	g.feed.deliver()
	var actions []deferredAction
	for _, sh := range g.shards {
		if len(sh.deferred) > 0 {
			actions, sh.deferred = append(actions, sh.deferred...), nil
		}
		sh.log.rank = Key{}
		if len(sh.log.list) > 0 {
			sh.log, sh.prevLog = sh.prevLog, sh.log
			g.feed.logs = append(g.feed.logs, sh.prevLog)
			sh.w.log = sh.log
		}
	}
	slices.SortStableFunc(actions, func(a, b deferredAction) int { return a.rank.Compare(b.rank) })
	for _, d := range actions {
		d.do(g.w)
	}
}

// flushLogs delivers all events so far to the checkers.
func (g *engine) flushLogs() {
	g.closeWindow()
	g.feed.deliver()
}

// exchange gives each shard the mailboxes that the other shards have filled for it.
func (g *engine) exchange() {
	for i, from := range g.shards {
		if from.soonest == math.MaxInt64 {
			continue
		}
		from.soonest = math.MaxInt64
		for k, to := range g.shards {
			from.out[k], to.in[i] = to.in[i], from.out[k]
		}
	}
}

// runGlobalEvent handles the next global event.
func (g *engine) runGlobalEvent() {
	w := g.w
	e := w.queue.pop()
	if e.kind == evSample {
		g.flushLogs()
	}
	if w.cfg.KeepEvents > 0 && e.kind != evPerturb && e.kind != evProbeState {
		w.log.addHash(EventHash{})
	}
	w.enter(e)
	w.dispatch(e)
	if w.events >= w.pollAt {
		w.poll()
	}
}
