package history

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// faultAftermath is how long a fault still excuses a request after its end: a commit that it failed may not have returned yet.
const faultAftermath = time.Second

// checkProgress checks that the requests after the last fault were answered by the end of the run. A fault of any host counts,
// since a node may need any other one to answer.
func (c *Checker) checkProgress(logs []*clientlog.Log, end sim.End) {
	writeTime := c.writeTime(logs)
	for _, log := range logs {
		for _, op := range log.Ops {
			c.checkAnswered(log, op, end)
		}
	}
	p := c.props.progress
	for _, log := range logs {
		switch probe := log.Probe; {
		case probe == nil:
		case !(truth.Index{Truth: c.truth}).InCore(log.Host):
			p.Skip(truth.SkipOutsideCore)
		case probe.Outcome == clientlog.Denied && hasAcknowledgedWrite(log):
			c.check(p)
			p.Fail(c.at(probe), "%s on %s was denied after the faults had ended, although the host had acknowledged earlier writes",
				describe(probe), probe.Object.Key)
		case probe.Outcome == clientlog.Unanswered && probe.Call+writeTime >= end.At:
			p.Skip(skipSlowWrites)
		default:
			c.checkAnswered(log, probe, end)
		}
	}
}

func (c *Checker) checkAnswered(log *clientlog.Log, op *clientlog.Op, end sim.End) {
	p := c.props.progress
	_, replied := c.replies[op.Request] // a client does not log the late reply to a read
	t := truth.Index{Truth: c.truth}
	switch {
	case !t.InCore(op.Host):
		p.Skip(truth.SkipOutsideCore)
	case t.CoreDisturbed(op.Call-faultAftermath, truth.Forever):
		p.Skip(skipFaults)
	case replied || op.Outcome != clientlog.Unanswered:
		c.check(p)
	case end.Cut != "" || log.EndingAt == 0:
		p.Skip(skipTooShort)
	case !end.View.Up(op.Host) || end.View.Life(op.Host) != op.Session:
		p.Skip(skipHostDown)
	default:
		c.check(p)
		p.Fail(c.at(op), "%s on %s got no reply in %v without a fault", describe(op), op.Object.Key, (end.At - op.Call).Round(time.Millisecond))
	}
}

// writeTime returns how long the system may need for a write: the time of the slowest one that met no fault or, if all met
// one, of the fastest.
func (c *Checker) writeTime(logs []*clientlog.Log) time.Duration {
	var undisturbed, disturbed []time.Duration
	for _, log := range logs {
		for _, op := range log.Ops {
			switch {
			case !isAcknowledgedWrite(op):
			case c.truth.Disturbed(op.Call, op.Return):
				disturbed = append(disturbed, op.Return-op.Call)
			default:
				undisturbed = append(undisturbed, op.Return-op.Call)
			}
		}
	}
	switch {
	case len(undisturbed) > 0:
		return slices.Max(undisturbed)
	case len(disturbed) > 0:
		return slices.Min(disturbed)
	}
	return 0
}

func isAcknowledgedWrite(op *clientlog.Op) bool {
	return op.Action != clientlog.Read && op.Outcome == clientlog.Answered
}

func hasAcknowledgedWrite(log *clientlog.Log) bool {
	return slices.ContainsFunc(log.Ops, isAcknowledgedWrite)
}
