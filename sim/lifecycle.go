package sim

import (
	"fmt"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// boot starts a new process on a host, unless the host is already up or a lasting fault keeps it down.
func (w *World) boot(id HostID, h *host) {
	if h.up || h.staysDown() {
		return
	}
	h.life++
	h.up, h.busy, h.bootTime, h.busyUntil, h.nextConn = true, false, w.now, 0, 1
	h.process = w.cfg.Seats[id-1].New(h.life)
	w.ledger.Boots++
	w.in.boot = step.Boot{Life: h.life, Entropy: w.entropy(id, h.life)}
	if x := h.extra; x != nil {
		x.disk.boot()
		w.in.boot.Storage = w.estimate(&x.disk)
		w.in.boot.Disk = x.disk.store.list("")
	}
	if p, ok := h.process.(Loader); ok {
		p.Load(w.in.boot.Disk)
	}
	h.beginOpening(&w.in.boot)
	w.deliverInput(id, h, &w.in.boot)
	if h.extra != nil && h.up {
		life := h.life
		for _, p := range h.extra.clients {
			if h.up && h.life == life {
				handle := w.clients[p]
				w.watchdog.beat()
				handle.client.Wake(w.nowAt(h), handle)
				w.watchdog.beat()
			}
		}
	}
}

// entropy returns the only source of randomness for one boot of a host.
func (w *World) entropy(id HostID, life uint32) [32]byte {
	name := fmt.Sprintf("boot/%d/%d", id, life)
	if w.root.perturbed {
		name += fmt.Sprintf("/luck/%d", w.cfg.Perturb.Luck)
	}
	return w.cfg.Seed.derive(name)
}

// crash kills a host's process. Its deferred effects are not executed, and its queued inputs are lost.
func (w *World) crash(id HostID, h *host, mode CrashMode, key Key) {
	h.sum.mixCrash(key, mode)
	if h.recorded {
		if h.extra.deferred != nil {
			h.extra.tape.Cut(id, 0)
		} else if h.extra.stepCut != nil {
			h.extra.tape.Cut(id, h.extra.stepCut.executed)
		}
		h.extra.tape.Crash(id, key, mode)
	}
	if w.wants&OnCrash != 0 {
		saved := w.ev
		w.ev = Event{Key: key, Index: -1, Host: id, Life: h.life, Now: w.nowAt(h), What: mode.String()}
		w.observe(OnCrash)
		w.ev = saved
	}
	if h.opening {
		w.Count("boots interrupted", 1)
		h.opening, h.extra.open = false, openDisk{}
	}
	h.up, h.busy, h.busyUntil, h.process = false, false, 0, nil
	for i := range h.conns {
		if c := &h.conns[i]; c.state != connFree {
			w.silenceEndpoint(id, h, c)
			w.dropOutbox(h, c)
		}
	}
	clear(h.conns)
	h.conns, h.slot, h.free, h.opens = h.conns[:0], h.slot[:0], 0, 0
	x := h.ensureExtra()
	x.crashCause = w.cause
	x.offers, x.closedAt = nil, nil
	if n := w.revokeCircuits(id, x, 0, step.TimedOut); n > 0 {
		w.Count("circuits lost", n)
	}
	if x.deferred != nil {
		w.freeEffects(x.deferred.out)
		x.deferred = nil
	}
	x.tab.held, x.tab.frozenUntil = nil, 0
	h.hasSlept, x.sleeps = false, nil
	inbox := x.inbox
	x.inbox, x.timers, x.jobsDoneAt, x.committed = nil, x.timers[:0], 0, nil
	for i := range inbox {
		w.discard(&inbox[i], w.cause)
	}
	records, bytes := x.disk.crash(w.now, mode, w.cfg.Disk.Flush)
	w.ledger.LostRecords += records
	w.ledger.LostBytes += bytes
	if mode == PowerLoss {
		w.ledger.PowerLosses++
		w.Count("power losses", 1)
	} else {
		w.ledger.TabCrashes++
		w.Count("tab crashes", 1)
	}
	if records > 0 {
		w.Count("records lost", records)
		w.Count("bytes lost", bytes)
	}
}

// initClients builds the plan's clients.
func (w *World) initClients() error {
	nth := map[string]int{}
	for i, s := range w.cfg.Plan.Scripts {
		if w.cfg.Catalog.Person == nil {
			return fmt.Errorf("sim: Catalog.Person is missing, and the plan has scripts")
		}
		p, err := w.cfg.Catalog.Person(s)
		if err != nil {
			return fmt.Errorf("sim: Plan.Scripts[%d]: %w", i, err)
		}
		// The stream is named after the client's own script, so removing another client does not change it.
		name := fmt.Sprintf("person/%d/%s", s.Host, s.Kind)
		nth[name]++
		handle := &Hands{w: w, host: s.Host, index: uint32(i), client: p, rand: w.cfg.Seed.Stream(fmt.Sprintf("%s/%d", name, nth[name]))}
		w.clients = append(w.clients, handle)
		x := w.hosts[s.Host].ensureExtra()
		x.clients = append(x.clients, uint32(i))
	}
	connectListeners(w.clients)
	return nil
}

// submitRequest sends a client's request to its host. The upper half of the request id identifies the client.
func (w *World) submitRequest(p *Hands, body []byte) (uint64, bool) {
	p.requests++
	id := uint64(p.index+1)<<32 | uint64(p.requests)
	h := &w.hosts[p.host]
	if !h.up {
		w.recordUnissued(p.host, id, body)
		return id, false
	}
	ref := w.attach(attachment{id: id, body: body})
	w.schedule(p.host, p.host, h.life, entry{at: int64(w.now), kind: evRequest, ref: ref})
	return id, true
}

// WaitingRequest is a client's request that its host has not taken yet, because it is busy, frozen or asleep.
type WaitingRequest struct {
	Host    HostID
	Since   time.Duration
	Request step.Request
}

// WaitingRequests lists them by host, and then in the order in which they were made. It may be called after Run.
func (w *World) WaitingRequests() (all []WaitingRequest) {
	for id := range w.hosts {
		x := w.hosts[id].extra
		if x == nil {
			continue
		}
		for _, e := range x.inbox {
			if e.kind == evRequest {
				r := &w.worldOf(HostID(id)).attachments[e.ref]
				all = append(all, WaitingRequest{HostID(id), time.Duration(e.at), step.Request{ID: r.id, Body: r.body}})
			}
		}
	}
	return all
}

// recordUnissued records a request made to a host that was down.
func (w *World) recordUnissued(id HostID, request uint64, body []byte) {
	w.ledger.Unissued++
	if w.wants&OnUnissued == 0 {
		return
	}
	h := &w.hosts[id]
	saved := w.ev
	w.ev = Event{Key: w.cur, Index: -1, Host: id, Life: h.life, Now: w.clientNow(h), Input: &step.Request{ID: request, Body: body}}
	w.observe(OnUnissued)
	w.ev = saved
}

func (w *World) scheduleWake(p *Hands, at int64) {
	w.schedule(p.host, p.host, 0, entry{at: at, kind: evWake, arg: p.index})
}

// reply delivers a reply to the client that made the request.
func (w *World) reply(id HostID, h *host, r *step.Reply) {
	n := r.Request >> 32
	if n == 0 || n > uint64(len(w.clients)) {
		return
	}
	if p := w.clients[n-1]; p.host == id {
		w.watchdog.beat()
		p.shareReply(r)
		p.client.See(w.nowAt(h), r, p)
		w.watchdog.beat()
	}
}

// Hosts returns the number of hosts. They are numbered from 1.
func (w *World) Hosts() int { return len(w.cfg.Seats) }

// Up reports whether a host is running and has finished opening its disk.
func (w *World) Up(h HostID) bool { return w.hosts[h].up && !w.hosts[h].opening }

// MidStep reports whether a host has taken a step whose effects still wait for its CPU time. Its state is then ahead of the
// events that checkers have seen.
func (w *World) MidStep(h HostID) bool {
	extra := w.hosts[h].extra
	return extra != nil && extra.deferred != nil
}

// Life returns the number of times that a host has booted.
func (w *World) Life(h HostID) uint32 { return w.hosts[h].life }

// Liar reports whether a host is configured as Byzantine.
func (w *World) Liar(h HostID) bool { return w.hosts[h].byzantine }

// Inspect queries a host's process. It returns nil if the host is not up or the run has hung. If the process panics, it
// returns nil and fails the run.
func (w *World) Inspect(h HostID, query string) (answer []byte) {
	if w.watchdog.abandoned() || !w.Up(h) {
		return nil
	}
	w.inspecting = h
	w.watchdog.beat()
	defer func() {
		w.watchdog.beat()
		if r := recover(); r != nil {
			what, _, _ := strings.Cut(query, " ")
			w.failPanic(h, "", fmt.Sprintf("host %d panicked at %s when asked for %s: %v", h, w.cur, what, r))
		}
	}()
	return w.hosts[h].process.Inspect(query)
}

// Disk returns the records on a host's disk, sorted by key.
func (w *World) Disk(h HostID) []step.Record {
	if w.hosts[h].extra == nil {
		return nil
	}
	return w.hosts[h].extra.disk.store.list("")
}

var _ View = (*World)(nil)
