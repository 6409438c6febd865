package resources

import (
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	signatureBytes = 64       // a pack keeps the signature of each operation
	hashedPerOp    = 32 << 10 // hashing this many bytes takes less time than verifying an operation
	fixedBootSteps = 4        // steps that a boot may take besides its pages, slices and spaces
	launcherSteps  = 16       // further steps in which a launcher looks up its records
	skipFrozen     = "tab frozen"
)

// bootState follows a host from its Boot until the first event of a step that is not for a page.
type bootState struct {
	paged    bool
	began    time.Duration
	limit    time.Duration // for the whole boot
	lateWork time.Duration // CPU time that a step may take for records that are used after the journal
	lookUp   time.Duration // CPU time that a step may take for the first page, which a launcher holds back
	unread   []string      // keys, ascending
	prefixed map[uint64]bool
	failed   bool // the boot has been reported

	// The current step.
	key      sim.Key
	ended    time.Duration // when its effects were executed
	allowed  time.Duration // CPU time
	admitted int
	event    string
}

// bootMetrics are measured over the boots of all releases from 3 on.
type bootMetrics struct {
	paged, interrupted int
	bytes, admitted    int // the most in one step
	step, whole        time.Duration
}

// opsIn returns an upper bound on the work in records, in units of one verified operation.
func opsIn(records ...step.Record) (n int) {
	for _, r := range records {
		if n += 1 + len(r.Value)/hashedPerOp; len(r.Value) > 0 && r.Value[0] == model.PackMarker && !usedLate(r.Key) {
			n += len(r.Value) / signatureBytes
		}
	}
	return n
}

// usedLate reports whether a record is a cache, a private task, an operand or a part of a priority subgraph, which a node checks
// when it uses them and not when it reads them.
func usedLate(key string) bool {
	return strings.HasPrefix(key, "cache/") || strings.HasPrefix(key, "task/") || strings.HasPrefix(key, "part/") ||
		strings.HasPrefix(key, "operand/")
}

// pagesOf returns the number of full pages that records take.
func pagesOf(records []step.Record, f *truth.BootFigures) int {
	pages, count, size := 1, 0, 0
	for _, r := range records {
		n := len(r.Key) + len(r.Value)
		if count > 0 && (count == f.Records || size+n > f.Bytes) {
			pages, count, size = pages+1, 0, 0
		}
		count, size = count+1, size+n
	}
	return pages
}

func (b *Bounds) beginBoot(e *sim.Event, h *usage) {
	disk, f, host := e.Input.(*step.Boot).Disk, &b.truth.Node.Boot, b.truth.Host(e.Host)
	if len(disk) == 0 {
		return
	}
	given := len(disk) - e.Withheld
	s := &bootState{began: e.Key.At, paged: e.Withheld > 0 && f.Records > 0}
	if h.boot = s; s.paged {
		b.boots.paged++
		for i, r := range disk {
			if i >= given {
				s.unread = append(s.unread, r.Key)
			}
			if usedLate(r.Key) {
				s.lateWork += 2 * f.Verify * time.Duration(opsIn(r)) // the first of a chain also has a certificate
			}
		}
		ops := opsIn(disk...)
		steps := pagesOf(disk, f) + 3*ops/f.Slice + len(host.Spaces) + fixedBootSteps // packing, admitting and applying
		if host.Launched != nil {
			steps, s.lookUp = steps+launcherSteps, f.Verify*time.Duration(opsIn(disk[:given]...))
			for _, a := range b.truth.Rollout.Artefacts {
				s.lateWork += f.Verify * time.Duration(1+len(a.File)/hashedPerOp)
			}
		}
		s.limit = b.truth.Node.StepCPU + time.Duration(steps)*f.Read + time.Duration(ops)*(f.Verify+f.Replay) + s.lateWork
		s.prefixed = map[uint64]bool{}
	}
	b.onPage(e, s, disk[:given])
}

// followBoot handles an event of a host whose boot was not known to be over.
func (b *Bounds) followBoot(e *sim.Event, h *usage) {
	s := h.boot
	if e.Index >= 0 && e.Key == s.key {
		s.ended = s.began + e.SinceBoot()
		switch x := e.Effect.(type) {
		case *step.Note:
			if x.Kind == step.NoteApplied {
				s.admitted++
			}
		case *step.Read:
			if s.paged {
				s.prefixed[x.ID] = x.Prefix != ""
			}
		}
		return
	}
	b.checkBootStep(e.Host, s)
	switch e.Kind {
	case sim.OnLoaded:
		in := e.Input.(*step.Loaded)
		if b.onPage(e, s, in.Records); s.prefixed[in.ID] { // a look-up by prefix is not part of the scan
			s.allowed += s.lookUp
		} else if s.paged {
			b.checkOrder(e, s, in.Records)
		}
	case sim.OnCrash:
		if h.boot = nil; len(s.unread) > 0 {
			b.boots.interrupted++
			b.props.bootReads.Skip("crashed between pages")
		}
	default:
		b.finishBoot(e.Host, s)
		h.boot = nil
	}
}

// onPage begins a step of a boot, and checks the size of its input.
func (b *Bounds) onPage(e *sim.Event, s *bootState, records []step.Record) {
	f, host, size := &b.truth.Node.Boot, b.truth.Host(e.Host), 0
	for _, r := range records {
		size += len(r.Key) + len(r.Value)
	}
	b.boots.bytes = max(b.boots.bytes, size)
	s.key, s.ended, s.admitted = e.Key, e.Key.At, 0
	if s.paged {
		s.event, s.allowed = e.ID(), b.truth.Node.StepCPU+f.Verify*time.Duration(opsIn(records...))
		if len(records) == 0 {
			s.allowed += f.Replay*time.Duration(f.Slice) + s.lateWork
		}
	}
	switch p := b.props.pageSize; {
	case !truth.Speaks(host, 4, e.Life):
	case f.Records == 0:
		p.Skip("process is wrapped")
	case len(records) > 1 && (len(records) > f.Records || size > f.Bytes):
		p.Check()
		p.Fail(report.On(e, e.Host).Want("at most %d records and %d bytes", f.Records, f.Bytes).Got("%d records and %d bytes", len(records), size),
			"host %d got more than a page of its disk in one input", e.Host)
	default:
		p.Check()
	}
}

// checkOrder checks that a page continues the scan of the disk.
func (b *Bounds) checkOrder(e *sim.Event, s *bootState, records []step.Record) {
	for _, r := range records {
		switch {
		case s.failed:
		case len(s.unread) == 0 || r.Key < s.unread[0]:
			b.failReads(s, report.On(e, e.Host), "host %d read the record %q twice at boot", e.Host, r.Key)
		case r.Key > s.unread[0]:
			b.failReads(s, report.On(e, e.Host), "host %d skipped the record %q between two pages at boot", e.Host, s.unread[0])
		default:
			s.unread = s.unread[1:]
		}
	}
}

func (b *Bounds) failReads(s *bootState, where report.Violation, format string, args ...any) {
	s.failed, s.unread = true, nil
	b.props.bootReads.Check()
	b.props.bootReads.Fail(where, format, args...)
}

// checkBootStep checks the step of a boot that has just ended.
func (b *Bounds) checkBootStep(h sim.HostID, s *bootState) {
	b.boots.admitted = max(b.boots.admitted, s.admitted)
	took, p := b.truth.Clock(h, truth.Scheduled).Elapsed(s.key.At, s.ended), b.props.bootStep
	if b.boots.step = max(b.boots.step, took); !s.paged {
		return
	}
	p.Check()
	if took > s.allowed {
		p.Fail(report.At(s.key.At, h).Event(s.event).Want("at most %v", s.allowed).Got("%v", took), "a step of host %d's boot took too much CPU time", h)
	}
	if most := b.truth.Node.Boot.Slice + len(b.truth.Host(h).Spaces); s.admitted > most { // with each space's genesis
		p.Fail(report.At(s.key.At, h).Event(s.event).Want("at most %d", most).Got("%d", s.admitted), "host %d admitted too many operations in one step of its boot", h)
	}
}

// finishBoot checks a boot that is over.
func (b *Bounds) finishBoot(h sim.HostID, s *bootState) {
	b.checkBootTime(h, s, s.ended)
	switch {
	case !s.paged || s.failed:
	case len(s.unread) > 0:
		b.failReads(s, report.At(s.key.At, h).Event(s.event).Want("none").Got("%d records", len(s.unread)),
			"host %d left records unread at boot, the first %q", h, s.unread[0])
	default:
		b.props.bootReads.Check()
	}
}

// checkBootTime checks a boot that lasted until the given time.
func (b *Bounds) checkBootTime(h sim.HostID, s *bootState, until time.Duration) {
	took, p := until-s.began, b.props.bootTime
	frozen := !b.truth.Works(h, truth.Scheduled, s.began, until)
	if frozen && (!s.paged || until <= b.truth.Clock(h, truth.CPU).Deadline(s.began, s.limit)) {
		if s.paged {
			p.Skip(skipFrozen)
		}
		return
	}
	if b.boots.whole = max(b.boots.whole, took); !s.paged {
		return
	}
	if p.Check(); took > s.limit {
		p.Fail(report.At(s.began, h).Want("at most %v", s.limit).Got("%v", took), "host %d took too long to open its disk", h)
	}
}

// endBoots checks the boots that were not known to be over at the end of the run, and reports the metrics.
func (b *Bounds) endBoots(end sim.End) {
	for i := range b.hosts {
		switch h, s := sim.HostID(i), b.hosts[i].boot; {
		case s == nil:
		case end.View.Up(h):
			b.checkBootStep(h, s)
			b.finishBoot(h, s)
		default:
			b.checkBootTime(h, s, end.At)
		}
	}
	m := &b.boots
	if m.bytes == 0 {
		return
	}
	b.Metric("paged boots", float64(m.paged), "")
	b.Metric("crashes between pages", float64(m.interrupted), "")
	b.Metric("largest input of a boot", float64(m.bytes), "B")
	b.Metric("most operations in a step of a boot", float64(m.admitted), "")
	b.Metric("longest step of a boot", float64(m.step)/float64(time.Millisecond), "ms")
	b.Metric("longest boot", float64(m.whole)/float64(time.Millisecond), "ms")
}
