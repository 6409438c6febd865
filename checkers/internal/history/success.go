package history

import (
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A correct node may deny any request: as a follower, without a quorum, or on a conflict. So a kind of write that never
// succeeded is a violation only at hosts that had acknowledged another, and only if chance does not explain it. Otherwise it
// was not tested, which is no pass either. Reads need no such check, since the final ones must succeed.
const (
	recovery = 35 * time.Second // after a fault: a peer's crash may take 30 s to show

	minCalmFailures = 3
	maxCalmChance   = 1.0 / 200
)

// checkSuccess checks that each kind of write to external nodes succeeded at least once. If one never did, but faults or chance
// may be the reason, it returns why the run proves too little. The denials of LGOS nodes have their own checkers.
func (c *Checker) checkSuccess(logs []*clientlog.Log, end sim.End) (untested string) {
	if !c.truth.External || end.Cut != "" {
		return ""
	}
	writes := writesOf(logs)
	calm := slices.DeleteFunc(atServingHosts(writes), func(op *clientlog.Op) bool {
		return op.Outcome == clientlog.Unanswered || c.truth.Disturbed(op.Call-recovery, op.Return)
	})
	p := c.props.progress
	for _, action := range []clientlog.Action{clientlog.Write, clientlog.Add, clientlog.Remove, clientlog.Increment, clientlog.Insert} {
		succeeded := func(op *clientlog.Op) bool { return op.Action == action && op.Outcome == clientlog.Answered }
		if slices.ContainsFunc(writes, succeeded) {
			continue
		}
		denied, calmChance := failuresOf(action, calm)
		failed, _ := failuresOf(action, writes)
		switch {
		case len(denied) >= minCalmFailures && calmChance < maxCalmChance:
			c.check(p)
			p.Fail(c.at(denied[0]), "no %s ever succeeded: %d were denied without a fault, by hosts that acknowledged other writes, such as %s on %s",
				action, len(denied), describe(denied[0]), denied[0].Object.Key)
		case len(failed) > 0:
			p.Skip(skipFewTries)
			if p.promised {
				untested = fmt.Sprintf("no %s succeeded (attempts: %d)", action, len(failed))
			}
		}
	}
	return untested
}

// writesOf returns all writes of the clients.
func writesOf(logs []*clientlog.Log) (writes []*clientlog.Op) {
	for _, log := range logs {
		writes = append(writes, log.Ops...)
		if log.Probe != nil {
			writes = append(writes, log.Probe)
		}
	}
	return slices.DeleteFunc(writes, func(op *clientlog.Op) bool { return op.Action == clientlog.Read })
}

// atServingHosts returns the acknowledged writes, and the others that were called after their host's first one.
func atServingHosts(writes []*clientlog.Op) []*clientlog.Op {
	since := map[sim.HostID]time.Duration{}
	for _, op := range writes {
		if first, serves := since[op.Host]; isAcknowledgedWrite(op) && (!serves || op.Return < first) {
			since[op.Host] = op.Return
		}
	}
	return slices.DeleteFunc(slices.Clone(writes), func(op *clientlog.Op) bool {
		first, serves := since[op.Host]
		tooEarly := op.Outcome != clientlog.Answered && op.Call < first
		return !serves || tooEarly
	})
}

// failuresOf returns the writes with an action that never succeeded, and the chance that they would all have failed if the
// failures among the writes had nothing to do with the action. That is Fisher's exact test.
func failuresOf(action clientlog.Action, writes []*clientlog.Op) (failed []*clientlog.Op, chance float64) {
	failures := 0
	for _, op := range writes {
		if op.Outcome != clientlog.Answered {
			failures++
		}
		if op.Action == action {
			failed = append(failed, op)
		}
	}
	chance = 1
	for i := range failed {
		chance *= float64(failures-i) / float64(len(writes)-i)
	}
	return failed, chance
}
