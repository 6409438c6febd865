package compute

import (
	"crypto/sha256"
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// honestHosts returns the checks of private tasks for honest hosts, whose every job has the output "right".
func honestHosts(n int) *privateTasks {
	world := &truth.Truth{Hosts: make([]truth.Host, n), Reference: func(string, []byte) ([]byte, error) { return []byte("right"), nil }}
	for i := range world.Hosts {
		world.Hosts[i].Honest = true
	}
	return New(model.NewHistory(world, model.Vocabulary{})).private
}

func TestOnlyAnUnstableKernelExcusesAnHonestRefereesOutput(t *testing.T) {
	for _, unstable := range []bool{false, true} {
		v := honestHosts(1)
		job := jobID{name: "generate", steps: 1}
		v.inputs[job.input] = []byte("prompt")
		own := &task{host: 1, space: &model.Space{}, job: job, info: step.KernelInfo{Compare: step.CompareExact, Unstable: unstable}}
		referee := &attempt{task: own, role: step.TaskReferred, job: job, started: 1}
		v.checkSettlement(&settlement{task: own, job: job, output: []byte("other"), checked: checkedByReferee, attempts: []*attempt{referee}})
		if got := v.p.refereedResult.IsViolated(); got == unstable {
			t.Errorf("unstable kernel %t: want a violation %t, got %t", unstable, !unstable, got)
		}
	}
}

// Under a quorum of two, one dissenting worker explains a third execution, but not a fourth.
func TestADissenterExcusesOneMoreExecution(t *testing.T) {
	for _, agreeing := range []int{2, 3} {
		v := honestHosts(5)
		own := &task{host: 1, space: &model.Space{}, spec: &model.TaskSpec{Verify: model.VerifyQuorum, Quorum: 2, Lease: 10_000}}
		s := &settlement{task: own, output: []byte("right")}
		for i := range agreeing + 1 {
			output := s.output
			if i == 0 {
				output = []byte("wrong")
			}
			hash := sha256.Sum256(output)
			answer := &result{Claim: decode.Claim{Output: hash[:]}, hasData: true}
			s.attempts = append(s.attempts, &attempt{task: own, role: step.TaskAssigned, peer: sim.HostID(i + 2), results: []*result{answer}})
		}
		v.checkExecutions(s)
		if got, want := v.p.executionBound.IsViolated(), agreeing > 2; got != want {
			t.Errorf("%d agreeing workers: want a violation %t, got %t", agreeing, want, got)
		}
	}
}
