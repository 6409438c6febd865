// Package finality checks a space's checkpoints as a consensus protocol, and what they promise to users: there is one chain,
// it grows while a quorum can vote, and the verdict of what it covers never changes. It takes those verdicts from the
// hosts, never from the model of rights.
package finality

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Checker is the finality checker.
type Checker struct {
	report.Builder
	History *model.History
	props   properties

	voters     map[voterKey]*voter
	commits    map[commitKey]pendingRecord
	verdicts   map[verdictKey]verdict
	precommits []sentVotes
	replies    []finalReply
	views      []shownView
	charters   []shownCharter
	bootedAt   map[sim.HostID]time.Duration
}

// Applies reports whether a space of the run has checkpoints, or may get one by an upgrade.
func Applies(h *model.History) bool {
	return h.Truth.Rollout.UpgradesCharters || slices.ContainsFunc(h.Spaces, (*model.Space).HasCheckpoints)
}

// New returns the finality checker of a run.
func New(h *model.History) *Checker {
	c := &Checker{
		Builder: report.Builder{CheckerName: "finality"}, History: h,
		voters: map[voterKey]*voter{}, commits: map[commitKey]pendingRecord{}, verdicts: map[verdictKey]verdict{},
		bootedAt: map[sim.HostID]time.Duration{},
	}
	c.props = report.Declare(&c.Builder, declareProperties)
	return c
}

// Wants implements sim.Checker.
func (c *Checker) Wants() sim.Kinds { return c.History.WantedEvents() | sim.OnSend | sim.OnCommit }

// Observe implements sim.Checker.
func (c *Checker) Observe(e *sim.Event) {
	host := c.History.Truth.Host(e.Host)
	isHonestBeacon := host.Beacon && host.Honest
	if e.Kind == sim.OnSend || e.Kind == sim.OnCommit {
		if isHonestBeacon {
			c.observeVoter(e)
		}
		return
	}
	c.History.Record(e)
	switch {
	case e.Kind == sim.OnBoot:
		c.bootedAt[e.Host] = e.Key.At
		c.noteRecordsAtBoot(e.Host, e.Input.(*step.Boot).Disk)
	case e.Kind == sim.OnCommitted && isHonestBeacon:
		c.observeVoter(e)
	case e.Kind == sim.OnReply && host.Honest:
		c.onReply(e, e.Effect.(*step.Reply))
	}
}

// Sample implements sim.Checker.
func (c *Checker) Sample(at time.Duration, v sim.View) {
	s := c.History.TakeSnapshot(at, v, false)
	c.checkVerdicts(s, v)
	c.checkDropped(s)
}

// Verdict implements sim.Checker.
func (c *Checker) Verdict(end sim.End) sim.Verdict {
	last := c.History.TakeSnapshot(end.At, end.View, true)
	c.checkVerdicts(last, end.View)
	c.checkDropped(last)
	c.checkProven(last, end)
	for _, sent := range c.precommits {
		c.checkPrevoted(sent)
	}
	checkpoints := 0
	for _, s := range c.History.Spaces {
		if s.HasCheckpoints() {
			checkpoints += len(s.Checkpoints) - 1
			c.checkChain(s)
			c.checkTimes(s, end.At)
			c.checkProgress(s, last, end)
		}
		c.checkOneUpgradeLasts(s)
	}
	c.checkReplies(last, end)
	c.checkViews()
	c.checkCharterViews()
	c.Checked += checkpoints + len(c.verdicts) + len(c.History.Spaces)
	c.Metric("checkpoints", float64(checkpoints), "")
	return c.Build(end, report.Counts(checkpoints, "checkpoints", len(c.verdicts), "final operations", len(c.replies), "final replies"))
}
