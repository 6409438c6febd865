package sim

import (
	"fmt"
	"path"
	"runtime"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// offer delivers an input to a host, or queues it in the inbox if the host is busy or opening.
func (w *World) offer(id HostID, h *host, e *entry) {
	if h.opening && e.kind != evLoaded {
		h.extra.inbox = append(h.extra.inbox, *e)
		return
	}
	if h.busy || h.busyUntil > w.now {
		x := h.ensureExtra()
		x.inbox = append(x.inbox, *e)
		if x.tab.frozenUntil > w.now {
			w.count(x.tab.freezeCause, "inputs held up", 1)
		}
		if !h.busy {
			h.busy = true
			w.schedule(id, id, h.life, entry{at: int64(h.busyUntil), kind: evStepDone})
		}
		return
	}
	w.deliver(id, h, e)
}

// resume executes a busy host's deferred effects, and then delivers the inputs that were queued meanwhile.
func (w *World) resume(id HostID, h *host) {
	x := h.ensureExtra()
	if h.busyUntil > w.now { // the tab was frozen in the middle of the step
		w.schedule(id, id, h.life, entry{at: int64(h.busyUntil), kind: evStepDone})
		return
	}
	h.busy = false
	if d := x.deferred; d != nil {
		x.deferred = nil
		out := d.out
		w.applyEffects(id, h, out, d.key)
		w.freeEffects(out)
		if !h.up {
			return
		}
	}
	for len(x.inbox) > 0 && !h.busy && !w.hasReachedUntil() {
		if h.busyUntil > w.now {
			h.busy = true
			w.schedule(id, id, h.life, entry{at: int64(h.busyUntil), kind: evStepDone})
			return
		}
		if h.opening && !x.promotePage() {
			return
		}
		e := x.inbox[0]
		if x.inbox = x.inbox[1:]; len(x.inbox) == 0 {
			x.inbox = nil
		}
		w.cur = Key{w.now, HostID(e.src), e.n}
		life := h.life
		w.deliver(id, h, &e)
		if !h.up || h.life != life {
			return
		}
	}
}

// deliver builds the input for an entry and steps the process, unless the entry has become stale.
func (w *World) deliver(id HostID, h *host, e *entry) {
	var in step.Input
	switch e.kind {
	case evPacket, evSegment:
		if h.slot[e.arg]&slotVisible == 0 { // the connection was closed while the packet was queued
			w.countLost(e, netsim.Down, 0)
			return
		}
		w.deliverPacket(id, h, e)
		return
	case evUp:
		c := h.endpoint(step.Conn(e.arg))
		if c == nil || h.slot[e.arg]&slotVisible == 0 {
			return
		}
		w.in.up = step.ConnUp{Conn: c.own, Peer: AddrOf(c.peer), Dialed: e.tag == 1}
		in = &w.in.up
	case evDown:
		c := h.endpoint(step.Conn(e.arg))
		if c == nil || c.state != connEnded {
			return
		}
		w.in.down = step.ConnDown{Conn: c.own, Reason: step.DownReason(e.tag)}
		if w.tap != nil {
			w.tapEnd(id, h, c, w.in.down.Reason)
		}
		w.freeEndpoint(h, c)
		in = &w.in.down
	case evDescribed:
		if in = w.takeDescription(h, e); in == nil {
			return
		}
	case evDrained:
		c := h.endpoint(step.Conn(e.arg))
		if c == nil {
			return
		}
		c.draining--
		if c.state != connOpen {
			return
		}
		w.in.drained = step.Drained{Conn: c.own}
		in = &w.in.drained
	case evTimer:
		t := &h.extra.timers[e.arg]
		if t.gen != e.ref {
			return
		}
		t.gen = 0
		w.in.timer = step.Timer{ID: t.id}
		w.fireTimer(id, h)
		return
	case evRequest:
		x := w.takeAttachment(e.ref)
		w.ledger.Requests++
		w.in.request = step.Request{ID: x.id, Body: x.body}
		w.waited = w.now - time.Duration(e.at)
		in = &w.in.request
	case evCommitted:
		w.in.committed = h.extra.committed[0]
		h.extra.committed = popFront(h.extra.committed)
		in = &w.in.committed
	case evLoaded:
		w.deliverPage(id, h, w.takeAttachment(e.ref).read)
		return
	case evJobDone:
		x := w.takeAttachment(e.ref)
		w.failIfDeviceLost(h, &x)
		w.in.done = step.JobDone{ID: x.id, Out: x.body, Work: x.work, Err: x.text}
		in = &w.in.done
	default:
		panic(fmt.Sprintf("sim: entry kind %d is not an input", e.kind))
	}
	w.deliverInput(id, h, in)
}

// deliverPacket is the fast path of deliver for packets, which are the majority of events.
func (w *World) deliverPacket(id HostID, h *host, e *entry) {
	ref := e.ref
	p := &w.payloads.list[ref]
	w.ledger.Classes[p.class].Delivered.add(len(p.bytes))
	w.deliveries++
	if e.tag != 0 {
		w.locked(func() { w.root.ledger.byzantine[e.tag-1].Delivered++ })
	}
	if w.cfg.Poison && len(p.bytes) > 0 && hashBytes(p.bytes) != p.hash {
		w.failContract(id, "bytes changed after they were sent")
	}
	w.in.packet = step.Packet{Conn: step.Conn(e.arg), Channel: step.Reliable, Bytes: p.bytes}
	if e.kind == evPacket {
		w.in.packet.Channel = step.Unreliable
	}
	now := w.nowAt(h)
	key := Key{w.now, HostID(e.src), e.n}
	if h.recorded {
		w.recordInput(id, h, key, now, &w.in.packet)
	}
	h.sum.mixKey(key, now.Wall-w.now)
	h.sum.mixPacket(codePacket, w.in.packet.Conn, w.in.packet.Channel, p.hash)
	w.payloads.last = ref
	w.step(id, h, &w.in.packet, key, now, OnPacket)
	w.payloads.release(ref)
	if w.cfg.Poison {
		w.in.packet = step.Packet{Conn: ^step.Conn(0), Bytes: []byte("poisoned")}
	}
}

// deliverInput steps the process with any input other than a packet.
func (w *World) deliverInput(id HostID, h *host, in step.Input) {
	now := w.nowAt(h)
	key := w.cur
	if h.recorded {
		w.recordInput(id, h, key, now, in)
	}
	w.scratch = appendInput(w.scratch[:0], in)
	h.sum.mixKey(key, now.Wall-w.now)
	h.sum.mixBytes(w.scratch)
	w.step(id, h, in, key, now, kindOf(w.scratch))
	if w.cfg.Poison {
		w.poison()
	}
}

// recordInput passes an input to the host's tape.
func (w *World) recordInput(id HostID, h *host, key Key, now step.Now, in step.Input) {
	w.taken = Taken{[2]uint64{h.sum.a, h.sum.b}, key, now, h.nextConn, in}
	h.extra.tape.Input(id, &w.taken)
}

// poison overwrites the pooled inputs, to expose a process that keeps a pointer to one.
func (w *World) poison() {
	bad := ^uint64(0)
	w.in.up = step.ConnUp{Conn: ^step.Conn(0)}
	w.in.down = step.ConnDown{Conn: ^step.Conn(0)}
	w.in.drained = step.Drained{Conn: ^step.Conn(0)}
	w.in.timer = step.Timer{ID: step.TimerID(bad)}
	w.in.request = step.Request{ID: bad}
	w.in.committed = step.Committed{ID: bad}
	w.in.loaded = step.Loaded{ID: bad}
	w.in.done = step.JobDone{ID: bad, Err: "poisoned"}
	w.in.boot = step.Boot{Life: ^uint32(0)}
}

// step calls the process with one input. It executes the effects immediately or, if the step costs CPU time, defers
// them until that time has elapsed.
func (w *World) step(id HostID, h *host, in step.Input, key Key, now step.Now, kind Kinds) {
	h.steps++
	if w.wants&kind != 0 {
		ev := &w.ev // filled in place, which is cheaper than copying from the stack
		ev.Key, ev.Index, ev.Host, ev.Life, ev.Now, ev.Input = key, -1, id, h.life, now, in
		if ev.Effect != nil || ev.What != "" {
			ev.Effect, ev.What = nil, ""
		}
		if kind == OnBoot && h.opening {
			w.observePagedBoot(h)
		} else {
			w.observe(kind)
		}
	}
	out := w.out
	out.NextConn = h.nextConn
	w.stepping, w.stepKey = id, key
	if raceDetector {
		w.watchdog.beat()
	}
	h.process.Step(now, in, out)
	w.watchdog.beat()
	w.stepping = 0
	w.stopAfterStep(key)
	h.nextConn = out.NextConn
	if h.opening {
		h.continueOpening(out)
	}
	if h.watched && !w.countEvent(h, Event{Index: -1, Kind: kind, Input: in}, false) {
		out.Reset()
		return
	}
	if out.Cost > 0 {
		h.busyUntil = max(h.busyUntil, h.awakeAt(w.now)+out.Cost) // a triggered fault may have frozen the tab
		if w.tap != nil && w.tap.work != nil {
			w.tap.work.Computed(id, h.busyUntil-out.Cost, h.busyUntil)
		}
		if len(out.List) > 0 {
			h.busy = true
			h.ensureExtra().deferred = &deferredStep{out, key}
			w.schedule(id, id, h.life, entry{at: int64(h.busyUntil), kind: evStepDone})
			w.out = w.allocEffects()
			return
		}
		out.Cost = 0
	}
	if len(out.List) > 0 {
		w.applyEffects(id, h, out, key)
		if w.cfg.Poison {
			out.Poison()
		}
		out.Reset()
	}
}

// maxPooledEffects is the longest effect list that is returned to the pool.
const maxPooledEffects = 128

// allocEffects returns an empty effect list, from the pool if possible.
func (w *World) allocEffects() *step.Effects {
	if n := len(w.effectsPool); n > 0 {
		out := w.effectsPool[n-1]
		w.effectsPool[n-1], w.effectsPool = nil, w.effectsPool[:n-1] // clear the slot, or it would keep the list alive after freeEffects drops it
		return out
	}
	return &step.Effects{}
}

func (w *World) freeEffects(out *step.Effects) {
	if w.cfg.Poison {
		out.Poison()
	}
	if len(out.List) <= maxPooledEffects { // otherwise every pooled list would eventually grow to the size of a catch-up
		out.Reset()
		w.effectsPool = append(w.effectsPool, out)
	}
}

// failContract fails the run because a process violated its contract with the simulator.
func (w *World) failContract(id HostID, what string) {
	w.fail(Problem{Code: BrokenContract, Subject: what, Host: id}, fmt.Sprintf("%s: host %d: %s", w.cur, id, what))
}

// fail ends the run because an invariant broke. Only the first reason is kept.
func (w *World) fail(p Problem, why string) {
	w.inOrder(func(root *World) {
		if root.violation == "" {
			root.violation, root.result.Problem = why, p
		}
	})
	w.stop("an invariant broke")
}

// Breach is the value with which a process that drives another program panics when that program breaks a rule. The run then
// fails with the problem BrokenContract.
type Breach struct {
	Rule   string // the same for all breaches of one kind; only this enters the digest
	Detail string // the whole message
}

func (b Breach) String() string { return b.Rule }

// panicked ends the run after a process has panicked. The host stays down.
func (w *World) panicked(value any) {
	id, what := w.stepping, fmt.Sprint(value)
	w.stepping = 0
	h := &w.hosts[id]
	h.up, h.opening = false, false
	h.sum.mixBytes(append([]byte{codePanic}, what...))
	w.ev = Event{Key: w.cur, Index: -1, Host: id, Life: h.life, Now: w.nowAt(h), What: what}
	if w.wants&OnPanic != 0 {
		w.observe(OnPanic)
	}
	if b, ok := value.(Breach); ok {
		p := Problem{Code: BrokenContract, Subject: b.Rule, Host: id, Event: w.ev.ID()}
		w.fail(p, fmt.Sprintf("host %d at %s: %s", id, p.Event, b.Detail))
		return
	}
	w.failPanic(id, w.ev.ID(), fmt.Sprintf("host %d panicked at %s: %s", id, w.ev.ID(), what))
}

// failPanic fails the run because a process panicked. It must be called from the deferred function that recovers.
func (w *World) failPanic(id HostID, event, why string) {
	site := panicSite()
	if site != "" {
		why += " (" + site + ")"
	}
	why += panicStack()
	w.fail(Problem{Code: Panicked, Subject: site, Host: id, Event: event}, why)
}

// panicSite returns the file and line of the current panic, or "" if it is not on the stack.
func panicSite() string {
	var calls [64]uintptr
	frames, panicked := runtime.CallersFrames(calls[:runtime.Callers(1, calls[:])]), false
	for {
		f, more := frames.Next()
		switch {
		case f.Function == "runtime.gopanic":
			panicked = true
		case panicked && !strings.HasPrefix(f.Function, "runtime."):
			dir, name := path.Split(f.Function)
			pkg, _, _ := strings.Cut(name, ".")
			return fmt.Sprintf("%s:%d", path.Join(strings.TrimPrefix(dir, modulePath), pkg, path.Base(f.File)), f.Line)
		case !more:
			return ""
		}
	}
}
