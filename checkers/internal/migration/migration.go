// Package migration checks disks across upgrades and rollbacks.
package migration

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The checker keeps a copy of each disk that it follows, so it follows only so many.
const (
	maxChanging = 256 // hosts that run releases of several formats
	maxSteady   = 16  // other hosts of format 2
)

// Checker verifies that a disk keeps its content while its format changes, and stays whole for a rollback. It reads both
// formats itself (disk.go), and follows every commit of the hosts that it watches.
type Checker struct {
	report.Builder
	History *model.History
	props   properties
	window  time.Duration // negative if there is none
	hosts   []*host       // by host; nil if it is not watched
	reader  reader

	durable   map[*model.Operation]bool // reported so by their authors
	foldsLeft int                       // operations that may still be folded
	durations []delays.Sample           // of the migrations that finished, from their last beginning

	begun, migrated, closed, rollbacks, lateRollbacks, refused int
	crashes, tornSteps, powerLosses                            int // during a migration
}

// host is what the checker knows of one host.
type host struct {
	id      sim.HostID
	disk    *disk
	pending []step.Commit
	format  uint8 // of the release that it runs; 0 before its first boot
	up      bool

	boot     string // the event of its last boot
	starting uint32 // the number of that boot, until its release is known

	bootedAt  time.Duration
	crashedAt time.Duration
	ran       time.Duration // in releases of format 2 on this disk, before this boot
	counted   time.Duration // the part of ran that the node must have recorded
	powerLost bool          // since the last boot
	evicting  bool          // it has evicted operations since then
	slept     time.Duration // since the boot
	harmed    bool          // a fault has damaged or wiped the disk at some time
	gaps      bool          // format 1 may lack operations that format 2 has, through no fault of the node
	changed   bool          // the disk has met releases of both formats
	compared  bool          // its state has been checked in this boot

	mark1      uint32        // the durable mark of format 1 at boot
	strays     bool          // the boot found records of format 2 without a copy in format 1
	migrating  time.Duration // since when; 0 if it is not
	unreadable *refusal      // nil if it may open its disk
}

// Applies reports whether a run has an honest host of disk format 2, and a rollback window or a disk of a later format.
func Applies(t *truth.Truth) bool {
	stamps := !truth.Index{Truth: t}.AllWork(truth.KnownFormat, truth.Forever)
	return (t.RollbackWindow > 0 || stamps) && slices.ContainsFunc(t.Hosts, func(h truth.Host) bool { return h.Honest && runs(&h, 2) })
}

func runs(h *truth.Host, format uint8) bool {
	return slices.ContainsFunc(truth.ReleasesOf(h), func(r truth.Release) bool { return r.DiskFormat() == format })
}

// New returns the migration checker.
func New(history *model.History) *Checker {
	c := &Checker{
		Builder: report.Builder{CheckerName: "migration"}, History: history, window: history.Truth.RollbackWindow,
		hosts: make([]*host, len(history.Truth.Hosts)+1), reader: newReader(history), durable: map[*model.Operation]bool{}, foldsLeft: maxFolded,
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	if !Applies(c.History.Truth.Truth) {
		return c
	}
	changing, steady := 0, 0
	for id := sim.HostID(1); int(id) < len(c.hosts); id++ {
		t := c.History.Truth.Host(id)
		if !t.Honest || !runs(t, 2) {
			continue
		}
		count, most := &steady, maxSteady
		if runs(t, 1) || !c.History.Truth.Works(id, truth.KnownFormat, 0, truth.Forever) {
			count, most = &changing, maxChanging
		}
		if *count++; *count > most {
			c.props.operationsKept.Skip("host not sampled")
			continue
		}
		c.hosts[id] = &host{id: id, disk: newDisk()}
	}
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds {
	if !c.History.Truth.AllWork(truth.KnownFormat, truth.Forever) {
		return c.History.WantedEvents() | sim.OnCommit | sim.OnSend | sim.OnDial
	}
	return c.History.WantedEvents() | sim.OnCommit
}

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	c.History.Record(e)
	note, _ := e.Effect.(*step.Note)
	if note != nil && note.Kind == step.NoteAuthored {
		c.reader.learn(c.History.LastNotedOp)
	}
	h := c.hosts[e.Host]
	if h == nil {
		return
	}
	h.slept = e.Slept
	if c.onStart(h); h.unreadable != nil {
		c.checkUnreadable(e, h)
	}
	switch e.Kind {
	case sim.OnBoot:
		c.onBoot(e, h, e.Input.(*step.Boot))
	case sim.OnCrash:
		c.onCrash(e, h)
	case sim.OnNote:
		c.onNote(e, h, note)
	case sim.OnCommit:
		x := e.Effect.(*step.Commit)
		h.pending = append(h.pending, step.Commit{Strict: x.Strict, Put: slices.Clone(x.Put), Delete: slices.Clone(x.Delete)})
	case sim.OnCommitted:
		if len(h.pending) > 0 {
			x := h.pending[0]
			if h.pending = h.pending[1:]; e.Input.(*step.Committed).Err == 0 {
				c.onCommitted(e, h, &x)
			}
		}
	}
}

func (c *Checker) onNote(e *sim.Event, h *host, n *step.Note) {
	switch {
	case n.Kind == step.NoteEvicted:
		h.evicting, h.gaps = true, h.gaps || h.format == 1
	case n.Kind == step.NoteDurable && c.History.Ops[n.Op] != nil:
		c.durable[c.History.Ops[n.Op]] = true
	case n.Kind != step.NoteDisk:
	case n.Text == step.DiskMigrating:
		h.migrating = e.Key.At
		c.begun++
	case n.Text == step.DiskMigrated && h.migrating > 0:
		c.durations = append(c.durations, delays.Work{Host: h.id, Begin: h.migrating}.EndingAt(e.Key.At))
		h.migrating = 0
	case n.Text == step.DiskWindowClosed:
		c.closed++
	}
}

func (c *Checker) onCrash(e *sim.Event, h *host) {
	at, power := e.Key.At, e.What == sim.PowerLoss.String()
	if h.runs2() {
		h.ran = h.running(at)
		h.counted += c.countedTime(h, at)
	}
	switch {
	case h.migrating == 0:
	case power:
		c.powerLosses++
	case !c.History.Truth.Works(h.id, truth.WholeSteps, at, at) && c.History.Truth.Works(h.id, truth.Up, at, at):
		c.tornSteps++
	default:
		c.crashes++
	}
	if h.migrating > 0 {
		c.Miss("migration", delays.Work{Host: h.id}, delays.HostDown)
	}
	h.crashedAt = at
	h.up, h.powerLost, h.migrating, h.pending, h.unreadable, h.starting = false, power, 0, nil, nil, 0
}

// onBoot compares the disk that a host finds with the one that it left.
func (c *Checker) onBoot(e *sim.Event, h *host, in *step.Boot) {
	found := c.reader.read(in.Disk)
	harmed := !c.History.Truth.Works(h.id, truth.DiskContents, h.bootedAt, e.Key.At)
	if h.harmed = h.harmed || harmed; harmed {
		h.counted, h.gaps = 0, true
	}
	c.checkCarriedOver(report.On(e, h.id), h, found, e.Key.At)
	found.inherit(h.disk, h.powerLost)
	h.disk, h.up, h.bootedAt, h.boot, h.starting = found, true, e.Key.At, e.ID(), in.Life
	h.mark1, h.strays = found.mark(""), found.hasStrays()
	h.evicting, h.powerLost, h.compared = false, false, false
}

// onStart follows a boot once the host's release is known, which a launcher first has to choose.
func (c *Checker) onStart(h *host) {
	t := c.History.Truth.Host(h.id)
	if h.starting == 0 || t.Launched != nil && t.Launched(h.starting).File == nil {
		return
	}
	format := truth.ReleaseIn(t, h.starting).DiskFormat()
	if h.format != 0 && h.format != format {
		if h.changed = true; format == 1 {
			c.checkRollback(h)
		}
	}
	h.format, h.starting = format, 0
	if stated, reader := h.disk.stamp(); format > 1 && reader > int(format) {
		h.unreadable = &refusal{format: stated}
		c.refused++
	}
}

// runs2 reports whether a host is running a node of disk format 2 that has opened its disk.
func (h *host) runs2() bool { return h.up && h.starting == 0 && h.format > 1 && h.unreadable == nil }

// Sample implements sim.Checker.
func (c *Checker) Sample(at time.Duration, v sim.View) { c.checkStates(at, v, nil) }

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	final := make([]*disk, len(c.hosts))
	for _, h := range c.hosts {
		if h == nil || h.format == 0 {
			continue
		}
		if h.migrating > 0 {
			c.Miss("migration", delays.Work{Host: h.id, Begin: h.migrating}, delays.Open)
		}
		final[h.id] = c.reader.read(end.View.Disk(h.id))
		c.checkCarriedOver(report.At(end.At, h.id), h, final[h.id], end.At)
		c.checkAnnounced(h)
		c.checkCompletion(end.At, h, final[h.id])
	}
	c.checkStates(end.At, end.View, final)
	if c.begun > 0 {
		c.Percentiles("migration", c.durations, c.begun)
	}
	c.Metric("records migrated", float64(c.migrated), "")
	c.Metric("migrations cut by a crash", float64(c.crashes), "")
	c.Metric("migrations cut by a torn step", float64(c.tornSteps), "")
	c.Metric("migrations cut by a power loss", float64(c.powerLosses), "")
	c.Metric("rollback windows closed", float64(c.closed), "")
	c.Metric("rollbacks within the window", float64(c.rollbacks), "")
	c.Metric("rollbacks after the window", float64(c.lateRollbacks), "")
	c.Metric("disks refused", float64(c.refused), "")
	return c.Build(end, report.Counts(c.Checked, "commits and disks compared", c.migrated, "records migrated",
		c.crashes+c.tornSteps+c.powerLosses, "migrations interrupted", c.rollbacks+c.lateRollbacks, "rollbacks", c.refused, "disks refused"))
}
