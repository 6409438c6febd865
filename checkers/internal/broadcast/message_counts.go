package broadcast

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Reasons for which the messages of a broadcast cannot be predicted.
const (
	skipUnfinished = "at the end of the run"
	skipMixed      = "Byzantine hosts or older releases"
	skipDisturbed  = "fault, loss or overlay change"
	skipNoTree     = "no spanning tree"
	skipNoCredit   = "no send credit"
	skipSlow       = "a link had seemed slow"
	skipEvicted    = "evicted from a causal buffer"
	skipNotAlone   = "concurrent broadcast or tree repair"
)

// Verdict implements sim.Checker.
func (c *Conservation) Verdict(end sim.End) sim.Verdict {
	exact, pruned := 0, 0
	for _, b := range c.broadcasts {
		reason := c.whyUnpredictable(b, end.At)
		switch p := &c.props; c.History.Truth.Broadcast.Strategy {
		case "flood":
			if reason != "" {
				skip(reason, p.floodCost)
				continue
			}
			if c.checkFlood(b) {
				exact++
			}
		case "plumtree":
			if reason != "" {
				skip(reason, p.treeForwarding, p.treeCost, p.treeConnected, p.treeAcyclic)
				continue
			}
			if c.checkTreeCost(b) {
				exact++
			}
			if c.checkPruning(b) {
				pruned++
			}
		}
	}
	c.addMeans()
	c.Metric("broadcasts held to their law", float64(exact), "")
	c.Metric("broadcasts that had to leave a tree", float64(pruned), "")
	c.Metric("operations overtaken by more urgent ones", float64(c.overtaken), "")
	held := 0
	for priority, waits := range c.waits {
		if held += len(waits); len(waits) > 0 {
			c.Percentiles("wait for credit of "+priorityName(priority), waits, len(waits))
		}
	}
	return c.Build(end, report.Counts(len(c.broadcasts), "broadcasts", exact, "with exactly the predicted payloads",
		pruned, "that left a spanning tree", c.Checked, "payloads within send credit", held, "that waited for credit",
		c.overtaken, "overtaken by more urgent ones"))
}

func skip(reason string, properties ...*report.Property) {
	for _, p := range properties {
		p.Skip(reason)
	}
}

// whyUnpredictable returns the reason for which no exact count applies to a broadcast, or "" if there is none.
func (c *Conservation) whyUnpredictable(b *broadcast, end time.Duration) string {
	finished := b.last
	if b.buffered { // it may stay in a buffer until its causal parents are requested
		finished += 2 * c.History.Truth.Broadcast.Timeout
	}
	switch {
	case b.overlay.mixed:
		return skipMixed
	case c.History.Truth.CountRetired(decode.ToKey(b.op.Header.Space), b.began, finished) > 0:
		return truth.SkipRetired
	case finished >= end:
		return skipUnfinished
	case b.sent != b.payloads || !c.undisturbed(b, finished):
		return skipDisturbed
	case c.History.Truth.Disturbed(finished, finished+c.History.Truth.Node.StepCPU): // a step's packets leave once its CPU time has passed
		return skipDisturbed
	case !b.tree.spans:
		return skipNoTree
	case b.blocked || anyWithin(c.outOfCredit, b.began, b.last):
		return skipNoCredit
	case b.evicted:
		return skipEvicted
	}
	return ""
}

// skipIfSlow counts a broadcast that has deviated as skipped, if any link of the run had seemed slow for as long as a node remembers.
// Nodes then announce what they would push. The condition is coarse on purpose: a finer one would have to copy their flow control.
func (c *Conservation) skipIfSlow(b *broadcast, properties ...*report.Property) bool {
	since := b.began - 2*c.History.Truth.Node.LongestWait
	for i := range c.History.Truth.Hosts {
		if c.History.Conns.Stalls.SeemedSlow(sim.HostID(i+1), since, b.last) {
			skip(skipSlow, properties...)
			return true
		}
	}
	return false
}

// undisturbed reports whether the overlay and the network were undisturbed from the start of a broadcast until a time.
func (c *Conservation) undisturbed(b *broadcast, until time.Duration) bool {
	return !anyWithin(b.overlay.viewChanges, b.began, until) && !c.History.Truth.Disturbed(b.began, until)
}

// violation starts a violation about a whole broadcast.
func (b *broadcast) violation() report.Violation {
	return report.At(b.began, b.op.Host).Event(b.event).Ops(b.op.ID)
}

// countViolation starts a violation about the number of hosts reached and of payloads.
func (b *broadcast) countViolation(payloads int) report.Violation {
	const format = "%d hosts reached with %d payloads"
	return b.violation().Want(format, b.alive, payloads).Got(format, b.hosts, b.payloads)
}

// checkFlood checks that a flood reaches all n hosts with at most sum(degree) - (n-1) payloads. It reports whether
// the count had to be exact.
func (c *Conservation) checkFlood(b *broadcast) bool {
	want := 2*b.tree.links - (b.alive - 1)
	if b.payloads < want && b.hosts == b.alive { // a copy that waits is dropped when the peer's own arrives
		c.props.floodCost.Check()
		return false
	}
	deviates := b.payloads != want || b.hosts != b.alive
	if deviates && c.skipIfSlow(b, c.props.floodCost) {
		return false
	}
	c.props.floodCost.Check()
	if deviates {
		c.props.floodCost.Fail(b.countViolation(want),
			"the flood of operation %s from host %d did not match an overlay whose degrees sum to %d",
			b.op, b.op.Host, 2*b.tree.links)
	}
	return true
}

// checkTreeCost checks that a broadcast which starts on a spanning tree reaches all n hosts with n-1 payloads. It
// reports whether that applies: it does not if another broadcast changed the tree meanwhile, or if a payload in flight
// was slower than the timeout.
func (c *Conservation) checkTreeCost(b *broadcast) bool {
	forwarding, cost := c.props.treeForwarding, c.props.treeCost
	if b.tree.links != b.alive-1 {
		skip(skipNoTree, forwarding, cost)
		return false
	}
	if !b.stalled && (b.requested || !b.ranAlone() && anyWithin(b.overlay.treeChanges, b.began, b.last)) {
		skip(skipNotAlone, forwarding, cost)
		return false
	}
	deviates := b.payloads != b.alive-1 || b.hosts != b.alive
	if (b.stalled || deviates) && c.skipIfSlow(b, forwarding, cost) {
		return false
	}
	forwarding.Check()
	if b.stalled {
		forwarding.Fail(b.violation(),
			"operation %s from host %d was not forwarded along the whole spanning tree of %d hosts, and had to be requested",
			b.op, b.op.Host, b.alive)
		return true
	}
	cost.Check()
	if deviates {
		cost.Fail(b.countViolation(b.alive-1),
			"operation %s from host %d did not cross each link of the spanning tree exactly once", b.op, b.op.Host)
	}
	return true
}

// checkPruning checks that a broadcast which runs alone prunes every cycle and nothing else. The next broadcast shows
// the tree that it left. It reports whether the check applies.
func (c *Conservation) checkPruning(b *broadcast) bool {
	connected, acyclic := c.props.treeConnected, c.props.treeAcyclic
	switch {
	case b.next == nil:
		skip(skipUnfinished, connected, acyclic)
		return false
	case !b.ranAlone() || b.requested:
		skip(skipNotAlone, connected, acyclic)
		return false
	case !c.undisturbed(b, b.next.began):
		skip(skipDisturbed, connected, acyclic)
		return false
	}
	left := b.next.tree
	hasCycle := left.links != b.alive-1
	if (!left.spans || hasCycle) && c.skipIfSlow(b, connected, acyclic) {
		return false
	}
	connected.Check()
	if !left.spans {
		connected.Fail(b.violation(),
			"operation %s from host %d was broadcast alone, and left the tree disconnected or a link eager at only one end",
			b.op, b.op.Host)
		return true
	}
	acyclic.Check()
	if hasCycle {
		acyclic.Fail(b.violation().Want("%d eager links", b.alive-1).Got("%d", left.links),
			"operation %s from host %d was broadcast alone, and left a cycle among %d hosts", b.op, b.op.Host, b.alive)
	}
	return true
}

// ranAlone reports whether the broadcast overlapped with no other, and with no tree rebuild.
func (b *broadcast) ranAlone() bool {
	return b.quiet && (b.next == nil || b.next.quiet && b.last < b.next.began)
}
