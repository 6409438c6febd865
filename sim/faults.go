package sim

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// CrashMode determines which writes a crash loses.
type CrashMode uint8

const (
	TabCrash  CrashMode = iota // loses uncommitted transactions
	PowerLoss                  // also loses relaxed transactions that are not yet flushed
)

func (m CrashMode) String() string {
	if m == TabCrash {
		return "tab crash"
	}
	return "power loss"
}

// Ringer is a Fault that receives timer callbacks during its window. See World.After.
type Ringer interface{ Ring(w *World, arg uint64) }

// faultWindow is the run-time state of one of the plan's fault windows.
type faultWindow struct {
	Window
	fault  Fault
	name   string // names its random streams
	active bool
	ended  bool

	armed   bool  // its trigger is counting events; once that has fired, Window has the actual times and no trigger
	counted Kinds // the kind of those events
	seen    int   // how many there were; below Trigger.Nth while armed

	affected []HostID
	backups  map[HostID][]step.Record // if the fault is a Restorer
}

// initFaults builds the plan's faults.
func (w *World) initFaults() error {
	nth := map[string]int{}
	for i, f := range w.cfg.Plan.Faults {
		if w.cfg.Catalog.Fault == nil {
			return fmt.Errorf("sim: Catalog.Fault is missing, and the plan has faults")
		}
		fault, err := w.cfg.Catalog.Fault(f)
		if err != nil {
			return fmt.Errorf("sim: Plan.Faults[%d]: %w", i, err)
		}
		for _, a := range f.Args {
			if hosts, err := netsim.ParseHosts(a.Value); slices.Contains([]string{"hosts", "from", "to"}, a.Name) && err == nil && int(hosts.Max()) > len(w.cfg.Seats) {
				return fmt.Errorf("sim: Plan.Faults[%d] (%s): %s: there is no host %d", i, f.Kind, a.Name, hosts.Max())
			}
		}
		if f.Trigger != nil {
			w.undecided++
		}
		name := f.line()
		nth[name]++
		w.windows = append(w.windows, faultWindow{Window: f, fault: fault, name: fmt.Sprintf("%s#%d", name, nth[name])})
	}
	return nil
}

// Now returns the current virtual time.
func (w *World) Now() time.Duration { return w.now }

// Net returns the network, to which a fault adds rules under Cause.
func (w *World) Net() *netsim.Network { return w.net }

// Cause returns the number, from 1, of the fault window whose Begin, End or Ring is running, or 0 if there is none.
func (w *World) Cause() int { return w.cause }

// Rand returns the current fault window's random stream with the given name, restarted at every call. The stream
// depends only on the seed and the window's text, so removing one fault does not change another.
func (w *World) Rand(name string) *rand.Rand {
	if w.cause == 0 {
		return w.cfg.Seed.Stream("world/" + name)
	}
	return w.cfg.Seed.Stream("fault/" + w.windows[w.cause-1].name + "/" + name)
}

// Count adds to a ledger counter of the current fault window. The simulator already counts packets that a rule dropped,
// held, delayed, duplicated, corrupted or reordered; crashes, torn steps and interrupted boots; lost records and bytes; lost, damaged and failed
// disks; commits refused by a full disk; clock changes; and inputs delayed in background tabs.
func (w *World) Count(what string, n int64) {
	if w.cause > 0 {
		w.count(w.cause, what, n)
	}
}

// count adds to a counter of the given cause, or to Ledger.Counts if cause is 0.
func (w *World) count(cause int, what string, n int64) {
	counts := w.root.ledger.Counts
	if cause > 0 {
		counts = w.root.ledger.Causes[cause-1].Counts
	}
	w.locked(func() { counts[what] += n })
}

// windowEnd returns when the current fault window ends.
func (w *World) windowEnd() time.Duration { return min(w.windows[w.cause-1].End, w.cfg.Plan.Calm) }

// markAffected records that the current fault window has state to undo on a host when it ends.
func (w *World) markAffected(h HostID) {
	if w.cause > 0 {
		f := &w.windows[w.cause-1]
		f.affected = append(f.affected, h)
	}
}

// After calls the current fault's Ring method after d, unless its window has ended by then.
func (w *World) After(d time.Duration, arg uint64) {
	if w.cause > 0 {
		if d <= immediate {
			w.countImmediate(0)
		}
		w.scheduleGlobal(entry{at: saturatingAdd(w.now, max(0, d)), kind: evRing, arg: uint32(w.cause - 1), ref: w.attach(attachment{id: arg})})
	}
}

// Crash stops a host and reports whether it was up. The host stays down until Boot or the quiescent period, or for good
// if the current fault window lasts.
func (w *World) Crash(h HostID, mode CrashMode) bool {
	host := &w.hosts[h]
	w.keepDownIfLasting(host)
	if !host.up {
		return false
	}
	w.worldOf(h).crash(h, host, mode, w.cur)
	return true
}

// Boot starts a host after a delay, unless it is up by then. The boot happens even if the fault window has ended.
func (w *World) Boot(h HostID, after time.Duration) {
	w.scheduleGlobal(entry{at: saturatingAdd(w.now, max(0, after)), kind: evBoot, to: uint32(h)})
}

// LoseDisk wipes a host's disk. If the host is up, its commits fail until the next boot. If it is opening, its read
// transaction aborts, and it restarts at once: its process must not take a part of a disk for the whole.
func (w *World) LoseDisk(h HostID) {
	if w.hosts[h].opening {
		w.Crash(h, TabCrash)
		w.Boot(h, 0)
	}
	x := w.hosts[h].ensureExtra()
	x.disk.broken = w.hosts[h].up
	records, bytes := x.disk.wipe()
	w.ledger.LostRecords += records
	w.ledger.LostBytes += bytes
	if records > 0 || x.disk.broken {
		w.Count("disks lost", 1)
	}
	w.Count("records lost", records)
	w.Count("bytes lost", bytes)
}

// Damage is how a bad disk damages a record. Its values appear in the ledger.
type Damage string

const (
	Flipped  Damage = "damaged"  // one bit is flipped
	Torn     Damage = "torn"     // the value is truncated
	Vanished Damage = "vanished" // the record is deleted
)

// DamageRecords damages each non-empty record on a host's disk whose key begins with prefix, with probability share. The host
// notices only when it reads the records, at its next boot.
func (w *World) DamageRecords(h HostID, prefix string, share float64, how Damage) {
	r, s := w.Rand(fmt.Sprintf("damage/%d", h)), &w.hosts[h].ensureExtra().disk.store
	n := int64(0)
	for _, x := range s.list("") {
		u, at := r.Float64(), r.Uint64()
		if u >= share || len(x.Value) == 0 || !strings.HasPrefix(x.Key, prefix) {
			continue
		}
		n++
		switch at %= 8 * uint64(len(x.Value)); how {
		case Flipped:
			value := slices.Clone(x.Value) // the bytes are shared with other hosts
			value[at/8] ^= 1 << (at % 8)
			s.put(x.Key, value)
		case Torn:
			s.put(x.Key, slices.Clip(x.Value[:at/8]))
		case Vanished:
			s.delete(x.Key)
		}
	}
	w.Count("records "+string(how), n)
}

// TearNext tears the host's next step that has at least two effects: only a random prefix is executed, the tab crashes,
// and it boots again after restart. The end of the fault window cancels a tear that has not happened.
func (w *World) TearNext(h HostID, restart time.Duration) {
	x := w.hosts[h].ensureExtra()
	w.hosts[h].tearNext = true
	w.markAffected(h)
	if l := w.shard; l != nil && restart < l.engine.lookahead {
		l.engine.fastRestarts = append(l.engine.fastRestarts, h)
	}
	x.tear = tornStep{w.cause, restart, w.Rand(fmt.Sprintf("tear/%d/%d", h, w.now)).Uint64()}
}

// SkewWall sets the offset of a host's wall clock from true time.
func (w *World) SkewWall(h HostID, d time.Duration) {
	if w.hosts[h].skew != d {
		w.hosts[h].skew = d
		w.Count("clocks moved", 1)
	}
}

// JumpWall moves a host's wall clock by d, backwards if d is negative.
func (w *World) JumpWall(h HostID, d time.Duration) { w.SkewWall(h, w.hosts[h].skew+d) }

// Skew returns the offset of a host's wall clock from true time.
func (w *World) Skew(h HostID) time.Duration { return w.hosts[h].skew }

// handleGlobal handles an event that belongs to the simulator and not to a host.
func (w *World) handleGlobal(e *entry) {
	switch e.kind {
	case evSecond:
		w.checkpoint()
		w.progress()
		if next := w.now + time.Second; next <= w.cfg.Plan.End {
			w.scheduleGlobal(entry{at: int64(next), kind: evSecond})
		}
	case evSample:
		w.awaitCheckers()
		for _, c := range w.cfg.Checkers {
			w.watchdog.beat()
			c.Sample(w.now, w)
			w.watchdog.beat()
		}
	case evFaultBegin:
		if w.windows[e.arg].Trigger != nil {
			w.armTrigger(int(e.arg))
		} else {
			w.beginWindow(int(e.arg))
		}
	case evFaultEnd:
		w.endWindow(int(e.arg))
	case evBackup:
		w.takeBackups(&w.windows[e.arg])
	case evRing:
		arg := w.takeAttachment(e.ref).id
		if r, ok := w.windows[e.arg].fault.(Ringer); ok && w.windows[e.arg].active {
			w.withCause(int(e.arg), "", func() { r.Ring(w, arg) })
		}
	case evQuiesce:
		w.beginQuiescence()
	case evEnd:
		w.done = true
	case evProbeState:
		w.probe()
	case evPerturb:
		w.events-- // not counted as an event of the run
		w.perturbed = true
		w.net.Perturb(w.cfg.Perturb.Luck)
	}
}

// withCause calls a method of fault i with Cause set. Unless what is empty, checkers first observe an OnFault event.
func (w *World) withCause(i int, what string, call func()) {
	w.cause = i + 1
	if what != "" && w.wants&OnFault != 0 {
		w.ev = Event{Key: w.cur, Index: -1, What: w.windows[i].Kind + " " + what}
		w.observe(OnFault)
	}
	call()
	w.cause = 0
	if w.tap != nil {
		w.tap.observer.FaultActed(w.now)
	}
}

func (w *World) beginWindow(i int) {
	f := &w.windows[i]
	w.withCause(i, "begins", func() { f.active = true; f.fault.Begin(w) })
	if f.Begin == f.End {
		w.endWindow(i)
	}
}

func (w *World) endWindow(i int) {
	f := &w.windows[i]
	if f.armed {
		w.disarmTrigger(i)
	}
	if !f.active || f.Lasts() {
		return
	}
	w.withCause(i, "ends", func() { f.fault.End(w) })
	f.active, f.ended = false, true
	for _, id := range f.affected {
		h := &w.hosts[id]
		if h.tearNext && h.extra.tear.cause == i+1 {
			h.tearNext = false
		}
		if h.extra != nil && len(h.extra.disk.limits) > 0 {
			d := &h.extra.disk
			d.limits = slices.DeleteFunc(d.limits, func(f quotaLimit) bool { return f.window == i+1 })
			d.updateQuota(w.cfg.Seats[id-1].Quota)
		}
		if h.extra != nil {
			h.extra.device.endWindow(i + 1)
		}
		if h.extra != nil && h.extra.tab.hideCause == i+1 {
			w.unhideTab(id, h)
		}
	}
}

// beginQuiescence ends all faults that do not last, and boots every host that those took down.
func (w *World) beginQuiescence() {
	for i := range w.windows {
		w.endWindow(i)
	}
	for id := 1; id < len(w.hosts); id++ {
		if h := &w.hosts[id]; !h.up && h.life > 0 {
			w.Boot(HostID(id), 0)
		}
	}
}
