package compute

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The checker does not repeat Freivalds' test. It has the reference, and a wrong output passes with odds below 2⁻⁴⁰. So every
// accepted output must be right, and every wrong one must convict its worker.

// testedJob is a job of which a host has tested a result.
type testedJob struct {
	host sim.HostID
	job  jobID
}

// onTested counts a test of so many multiply-adds.
func (v *privateTasks) onTested(t *task, now time.Duration, work int64) {
	t.testedUntil = max(t.testedUntil, now) + time.Duration(work)*step.CostMultiplyAdd
	put(&v.tested, testedJob{t.host, t.job}, true)
	const headerBytes = 12 // m, k and n
	input := v.inputs[t.job.input]
	if len(input) < headerBytes {
		return
	}
	share := float64(work)
	for side := range slices.Chunk(input[:headerBytes], 4) {
		share /= float64(max(binary.LittleEndian.Uint32(side), 1))
	}
	v.ownWork += share
}

func (v *privateTasks) hasTested(host sim.HostID, c *decode.Claim) bool {
	return v.tested[testedJob{host, jobOf(&c.Job)}]
}

// failTested reports a wrong result under Freivalds' test, for which collusion is no excuse.
func (v *privateTasks) failTested(s *settlement, want []byte) {
	t := s.task
	s.wrong = true
	v.p.correctResult.Check()
	v.p.correctResult.Fail(s.violation(), "host %d accepted a wrong output of %s for task %s under Freivalds' test: %s",
		t.host, s.job.name, t, describeWrongOutput(s.job.name, want, s.output, 0))
}

// isTested reports whether the requester had to test a result that it was waiting for: the task went on after it, in the same boot.
func (a *attempt) isTested(r *result) bool {
	t := a.task
	goesOn := func(b *attempt) bool { return b.at >= r.at && b.life == a.life && b != a }
	return t.strategy() == model.VerifyFreivalds && slices.ContainsFunc(t.attempts, goesOn)
}

// lacksStrategy reports whether a task's requester now runs a release without its strategy.
func (v *privateTasks) lacksStrategy(t *task) bool {
	return v.History.LacksStrategy(t.host, v.hosts[t.host].life, t.strategy())
}
