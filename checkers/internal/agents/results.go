package agents

import (
	"bytes"
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// result is a reply to run_agent.
type result struct {
	State   string   `cbor:"state"`
	Output  []byte   `cbor:"output"`
	Failure string   `cbor:"failure"`
	Why     string   `cbor:"why"`
	Log     string   `cbor:"log"`
	Fuel    uint64   `cbor:"fuel"`
	Ops     [][]byte `cbor:"ops"`
}

func (r *run) deadline() time.Duration {
	return cmp.Or(time.Duration(r.Deadline)*time.Millisecond, 2*time.Minute)
}

// onReply checks a reply to a run's client.
func (c *Checker) onReply(e *sim.Event, r *run, reply *step.Reply) {
	var x result
	if c.History.WideCBOR.Unmarshal(reply.Body, &x) == nil && x.State == "running" && !r.ended {
		return
	}
	if c.props.ownUser.Check(); c.History.SignedIn(r.Host) != r.Identity && (len(x.Output) > 0 || x.Log != "") {
		c.props.ownUser.Fail(on(e, r), "host %d showed the output or log of request %d (run_agent) after another user had signed in",
			r.Host, r.ID)
	}
	if c.props.faithfulResult.Check(); r.resultMismatch(&x) != "" {
		c.props.faithfulResult.Fail(on(e, r), "host %d ended request %d (run_agent) %s", r.Host, r.ID, r.resultMismatch(&x))
	}
	r.ended, c.fuel = true, c.fuel+x.Fuel
	if x.State == "done" {
		c.finished++
		return
	}
	c.failed++
	if c.props.noSpurious.Check(); !c.justified(r, &x, e.Key.At) {
		c.props.noSpurious.Fail(on(e, r), "host %d failed request %d (run_agent) for a reason that does not hold: %s: %s",
			r.Host, r.ID, x.Failure, x.Why)
	}
}

// resultMismatch says how a last reply differs from what the run did, or returns "".
func (r *run) resultMismatch(x *result) string {
	switch {
	case r.ended:
		return "a second time"
	case !slices.EqualFunc(x.Ops, r.signed, bytes.Equal):
		return "without listing exactly the operations that it signed for the agent"
	case x.State == "done" && (r.last == nil || r.last.Action != "finish" || !bytes.Equal(r.last.Data, x.Output)):
		return "with an output that the agent did not give"
	case x.State != "done" && (x.State != "failed" || x.Failure == "") && !r.jobFailed:
		return "with neither an output nor a failure"
	}
	return ""
}

// justified reports whether a run may end with a failure.
func (c *Checker) justified(r *run, x *result, at time.Duration) bool {
	if r.last != nil && r.last.Action == "fail" && r.last.Failure == x.Failure {
		return true
	}
	switch x.Failure {
	case "calls":
		return r.last.isCall() && len(r.answers) >= maxCalls
	case "proposals":
		return r.last != nil && r.last.Action == "propose" && r.proposals >= maxProposals
	case "size":
		size := 0
		for _, a := range r.answers {
			size += len(a)
		}
		return size > maxAnswers-1<<16 // the sizes of denials are not known
	case "session":
		return c.History.SignedIn(r.Host) != r.Identity
	case "deadline":
		return at-r.At >= r.deadline()*9/10 || c.History.Truth.HasClockFaults()
	case "compute": // a task may be refused at once, for the user's rights, or fail for the disk
		return r.jobFailed || r.Verify != ""
	}
	return false
}

// checkRunsEnded reports the runs that are still open although they wait for nothing, or are past their deadline. A
// local job ends when its fuel does, so a run may wait for one after its deadline.
func (c *Checker) checkRunsEnded(end sim.End) {
	const slack = 5 * time.Second // for the commit of a task's outcome
	p := c.props.runsEnd
	for _, r := range c.runs {
		switch {
		case r.ended:
			p.Check()
		case r.HostDown:
			p.Skip("host down")
		case end.Cut != "":
			p.Skip("run cut short")
		case r.waiting.job, (r.waiting.task || r.waiting.reply) && end.At < max(c.History.Truth.Clock(r.Host, truth.MonotonicClock).Deadline(r.At, r.deadline()), c.History.Truth.Calm)+slack:
			p.Skip("still computing")
		default:
			p.Check()
			p.Fail(report.At(end.At, r.Host).Event(r.Event).Request(r.ID),
				"host %d never ended request %d (run_agent), made at %v", r.Host, r.ID, r.At)
		}
	}
}
