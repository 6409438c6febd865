package migration

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The rollback window is counted in the true time for which releases of format 2 have run on a disk.

// What the docs promise of a migration's pace.
const (
	saveInterval = time.Minute     // the node records its running time this often, or eight times in the window
	flushTime    = 5 * time.Second // a power loss takes the relaxed commits of so long
)

// running returns for how long releases of format 2 have run on a host's disk.
func (h *host) running(at time.Duration) time.Duration {
	if h.runs2() {
		return h.ran + at - h.bootedAt - h.slept
	}
	return h.ran
}

// hindered reports whether a host's timers or commits may have been held up since its boot.
func (c *Checker) hindered(h *host, at time.Duration) bool {
	return !c.History.Truth.Works(h.id, truth.PromptTimers|truth.DiskAnswers, h.bootedAt, at) || c.History.CommitRefusedAt[h.id].At > h.bootedAt
}

// countedTime returns how much of a boot that ends the node must have recorded on its disk.
func (c *Checker) countedTime(h *host, at time.Duration) time.Duration {
	if c.hindered(h, at) {
		return 0
	}
	return max(0, at-h.bootedAt-min(c.window/8, saveInterval)-flushTime-truth.TimerSlack)
}

// checkWhole checks that a commit of format 2 has left its operations whole for format 1 as long as the window lasts, or
// the disk says that it does. What format 1 lacked before is left to checkCompletion.
func (c *Checker) checkWhole(e *sim.Event, h *host, ops []touched) {
	d := h.disk
	_, reader := d.stamp()
	if d.count[2] > 0 && h.harmed && reader == 0 {
		c.props.formatStated.Skip(skipHarmed)
	} else if c.props.formatStated.Check(); d.count[2] > 0 && reader == 0 {
		c.props.formatStated.Fail(report.On(e, h.id), "host %d wrote records of format 2 to a disk that states no format", h.id)
	}
	i := slices.IndexFunc(ops, func(t touched) bool { return t.before.whole() && !d.ops[t.op].whole() })
	ran := h.running(e.Key.At)
	if ran >= c.window {
		if i >= 0 && reader == 1 {
			c.props.formatStated.Fail(report.On(e, h.id).Ops(ops[i].op.ID),
				"host %d stored operation %s only in format 2, on a disk that says that format 1 may open it", h.id, ops[i].op)
		}
		return
	}
	switch c.props.wholeForRollback.CheckN(len(ops)); {
	case reader == 2 && c.History.Truth.Works(h.id, truth.KnownFormat, 0, e.Key.At):
		c.props.wholeForRollback.Fail(report.On(e, h.id).Want("%v", c.window).Got("%v", ran), "host %d closed its rollback window early", h.id)
	case i >= 0:
		c.props.wholeForRollback.Fail(report.On(e, h.id).Ops(ops[i].op.ID),
			"host %d left operation %s, or its pin, only in format 2, %v into its rollback window of %v", h.id, ops[i].op, ran, c.window)
	}
}

// checkRollback checks the disk that a release of format 1 finds after one of format 2.
func (c *Checker) checkRollback(h *host) {
	p, found := c.props.wholeForRollback, h.disk
	if _, reader := found.stamp(); h.ran >= c.window && reader != 1 {
		c.lateRollbacks++
		return
	}
	if c.rollbacks++; h.gaps {
		p.Skip("copies damaged or evicted")
		return
	}
	p.CheckN(len(found.order))
	if i := slices.IndexFunc(found.order, func(o *model.Operation) bool { return !found.ops[o].whole() }); i >= 0 {
		p.Fail(report.At(h.bootedAt, h.id).Event(h.boot).Ops(found.order[i].ID),
			"host %d was rolled back within its window, and format 1 lacked operation %s or its pin", h.id, found.order[i])
	}
}

// checkCompletion checks a disk at the end of the run, if its node has had the time to migrate it.
func (c *Checker) checkCompletion(at time.Duration, h *host, d *disk) {
	if !h.runs2() {
		return
	}
	p := c.props.completion
	stepRecords, _ := c.History.Truth.LimitRange(h.id, truth.MigrationRecords)
	_, stepMS := c.History.Truth.LimitRange(h.id, truth.MigrationStepMS)
	stepTime := time.Duration(stepMS) * time.Millisecond
	steps := time.Duration(len(d.records)/stepRecords + 16) // steps grow again after a full disk
	needs := steps*(stepTime+c.History.Truth.Node.DiskStrict) + c.History.Truth.Node.Retry + truth.TimerSlack
	switch {
	case at-max(h.bootedAt, c.History.CommitRefusedAt[h.id].At) < needs:
		p.Skip("not due")
		return
	case c.History.Truth.Clock(h.id, truth.Storage).Paused(at-needs, at):
		p.Skip(truth.SkipPaused)
		return
	}
	p.Check()
	_, reader := d.stamp()
	for _, o := range d.order {
		if x := d.ops[o]; x.all[2] == 0 || x.pinned[1] > 0 && x.pinned[2] == 0 {
			p.Fail(report.At(at, h.id).Ops(o.ID), "host %d never migrated operation %s, or its pin, to format 2", h.id, o)
			return
		} else if reader == 1 && !x.whole() {
			p.Fail(report.At(at, h.id).Ops(o.ID), "host %d never restored the copy of operation %s in format 1", h.id, o)
			return
		}
	}
	if ran := h.counted + at - h.bootedAt - h.slept; ran-needs > c.window && d.count[1] > 0 {
		p.Fail(report.At(at, h.id), "host %d still had %d records of format 1, such as %s, after running for %v with a rollback window of %v",
			h.id, d.count[1], d.firstKey(1), ran.Round(time.Second), c.window)
	}
}
