package sim

import (
	"errors"
	"fmt"
	"math/bits"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Trigger makes a fault begin at an event. Its Window is then the period in which events are counted. The fault begins in
// the middle of the step that has the event: a crash loses the step's remaining effects, and a cut its remaining packets.
// It begins at most once, and ends after Length or with the Window, whichever is earlier.
type Trigger struct {
	Hosts  netsim.HostSet // whose events are counted, together and across their boots
	Event  string         // one of TriggerEvents
	Of     string         // only events with this label, or with one that continues after a slash; empty means all
	Nth    int            // counted from 1
	Before bool           // the fault precedes the effect; otherwise it follows it, or follows an input and precedes its effects
	Length time.Duration  // 0 makes the fault instantaneous
}

// EventNames returns the names of the kinds of event, in the order of the bits of Kinds.
func EventNames() []string {
	return []string{"boot", "conn-up", "conn-down", "packet", "drained", "timer", "request", "committed", "loaded", "job-done", "dial", "close", "send",
		"set-timer", "commit", "read", "run", "reply", "note", "crash", "unissued", "panic", "fault", "describe", "described"}
}

// The kinds of event that are inputs to a process, and those that are its effects.
const (
	inputKinds  = OnDial - 1 | OnDescribed
	effectKinds = OnCrash - OnDial | OnDescribe
)

// TriggerEvents returns the values of Trigger.Event: the names of all inputs and effects.
func TriggerEvents() (names []string) {
	for i, name := range EventNames() {
		if (inputKinds|effectKinds)&(1<<i) != 0 {
			names = append(names, name)
		}
	}
	return names
}

// Name returns the name of the event's kind.
func (e *Event) Name() string { return EventNames()[bits.TrailingZeros64(uint64(e.Kind))] }

func (t *Trigger) kind() Kinds {
	i := slices.Index(EventNames(), t.Event)
	if i < 0 {
		return 0
	}
	return 1 << i
}

// Check returns why a trigger is invalid in a run with that many hosts, or nil.
func (t *Trigger) Check(hosts int) error {
	switch {
	case t.kind()&(inputKinds|effectKinds) == 0:
		return fmt.Errorf("%q is not one of the events %s", t.Event, strings.Join(TriggerEvents(), ", "))
	case t.Before && t.kind()&effectKinds == 0:
		return fmt.Errorf("%s is an input, and a fault can begin only before an effect; use after", t.Event)
	case t.Nth < 1:
		return fmt.Errorf("nth %d is not positive", t.Nth)
	case t.Length < 0:
		return fmt.Errorf("the length %v is negative", t.Length)
	case t.Hosts.IsZero():
		return errors.New("it counts the events of no host")
	case int(t.Hosts.Max()) > hosts:
		return fmt.Errorf("there is no host %d", t.Hosts.Max())
	}
	return nil
}

// String describes the moment, as in "after send 3 (receipt) of host 2".
func (t *Trigger) String() string {
	text := fmt.Sprintf("%s %s %d", t.side(), t.Event, t.Nth)
	if t.Of != "" {
		text += " (" + t.Of + ")"
	}
	if t.Hosts.Len() == 1 {
		return text + " of host " + t.Hosts.String()
	}
	return text + " of hosts " + t.Hosts.String()
}

func (t *Trigger) side() string {
	if t.Before {
		return "before"
	}
	return "after"
}

// Matches reports whether the trigger counts an event with a label.
func (t *Trigger) Matches(label string) bool {
	rest, ok := strings.CutPrefix(label, t.Of)
	return t.Of == "" || ok && (rest == "" || rest[0] == '/')
}

// armTrigger starts to count the events of window i.
func (w *World) armTrigger(i int) {
	f := &w.windows[i]
	f.armed = true
	f.counted = f.Trigger.kind()
	w.armed++
	for id := range f.Trigger.Hosts.All() {
		h := &w.hosts[id]
		h.watched = true
		x := h.ensureExtra()
		x.triggers = append(x.triggers, i)
	}
}

// disarmTrigger stops counting the events of window i, which has fired or never will.
func (w *World) disarmTrigger(i int) {
	f := &w.windows[i]
	f.armed = false
	w.armed--
	w.undecided--
	for id := range f.Trigger.Hosts.All() {
		h := &w.hosts[id]
		// countEvent may be ranging over the old list.
		h.extra.triggers = slices.DeleteFunc(slices.Clone(h.extra.triggers), func(k int) bool { return k == i })
		h.watched = len(h.extra.triggers) > 0
	}
	if w.cfg.UntilTriggered && w.undecided == 0 {
		w.stop("no trigger is left")
	}
}

// countBetweenEffects is countEvent for the point at which n effects of a list have been executed.
func (w *World) countBetweenEffects(h *host, list []step.Effect, n int) bool {
	event := func(i int) Event {
		w.scratch = appendEffect(w.scratch[:0], list[i])
		return Event{Index: i, Kind: kindOf(w.scratch), Effect: list[i]}
	}
	if n > 0 && !w.countEvent(h, event(n-1), false) {
		return false
	}
	return n == len(list) || w.countEvent(h, event(n), true)
}

// countEvent counts an event of a watched host, and begins the faults that it triggers. It reports whether the host is
// still up; if not, the rest of the step must be dropped.
func (w *World) countEvent(h *host, e Event, before bool) bool {
	h.extra.stepCut = &stepCut{executed: e.Index + 1}
	if before {
		h.extra.stepCut.executed--
	}
	for _, i := range h.extra.triggers {
		f := &w.windows[i]
		if !f.armed || f.counted != e.Kind || f.Trigger.Before != before {
			continue
		}
		if f.Trigger.Of != "" && (w.cfg.Label == nil || !f.Trigger.Matches(w.cfg.Label(&e))) {
			continue
		}
		f.seen++
		if f.seen == f.Trigger.Nth {
			w.asRoot(func(root *World) { root.fire(i) })
		}
	}
	h.extra.stepCut = nil
	return h.up
}

// asRoot runs an action of the simulator in the middle of a host's step. No other host runs meanwhile, because the parallel
// engine handles one event at a time while a trigger is armed.
func (w *World) asRoot(do func(root *World)) {
	root, event, cause, log := w.root, w.ev, w.cause, w.root.log
	if w != root {
		root.now, root.cur, root.log = w.now, w.cur, w.log
		w.shard.engine.triggered = true
	}
	do(root)
	if w != root {
		root.log = log
	}
	w.ev, w.cause = event, cause
}

// fire begins the fault of window i, whose trigger has counted its event.
func (w *World) fire(i int) {
	w.disarmTrigger(i)
	f := &w.windows[i]
	if f.Trigger.Length < f.End-w.now {
		f.End = w.now + f.Trigger.Length
		w.scheduleGlobal(entry{at: int64(f.End), kind: evFaultEnd, arg: uint32(i)})
	}
	f.Begin, f.Trigger = w.now, nil
	counts := &w.ledger.Causes[i]
	counts.Begin, counts.End, counts.Triggered = f.Begin, f.End, true
	fault, err := w.cfg.Catalog.Fault(f.Window) // again, since a fault may depend on the times of its window
	if err != nil {
		w.fail(Problem{Code: BrokenContract, Subject: f.Kind}, fmt.Sprintf("fault %d cannot begin at %v: %v", i+1, w.now, err))
		return
	}
	f.fault = fault
	w.beginWindow(i)
}
