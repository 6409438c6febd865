package appuser

import (
	"encoding/binary"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// fewInputs returns one of three inputs of the prefix sum, so that users ask for the same job.
func fewInputs(s *Session) []byte {
	input := binary.LittleEndian.AppendUint32(nil, 2)
	for _, x := range []int{s.Rand().IntN(3), 5} {
		input = binary.LittleEndian.AppendUint32(input, uint32(x))
	}
	return input
}

func changeConsent(s *Session) {
	s.Write("consent", Fields{"on": s.Rand().IntN(3) > 0, "max": 1 + s.Rand().IntN(2)}, nil)
}

// computeActivity submits public tasks, and gives or withdraws consent.
func computeActivity(f *Focused) activity {
	return activity{move: func(s *Session) {
		if f.HasDevice && f.pickKind(s, "submit_task", "consent") == "consent" {
			changeConsent(s)
			return
		}
		quorum := 1 + s.Rand().IntN(2)
		s.Write("submit_task", Fields{
			"kernel": gpu.PrefixSum, "input": fewInputs(s), "quorum": quorum, "workers": 2*quorum - 1, "commit_reveal": f.choice("commit-reveal", 2) == 0,
		}, nil)
	}}
}

// tasksActivity runs, follows and cancels private tasks, and changes the terms on which the host works.
func tasksActivity(f *Focused) activity {
	var tasks [][]byte
	return activity{move: func(s *Session) {
		task, hasTask := Pick(s, tasks)
		switch kind := f.pickKind(s, "run_task", "cancel_task", "task_status", "set_terms", "consent", "power_status"); {
		case hasTask && (kind == "cancel_task" || kind == "task_status"):
			s.Write(kind, Fields{"task": task}, nil)
		case f.HasDevice && kind == "set_terms":
			terms, _ := Pick(s, []Fields{{}, {"share": 50}, {"battery": 50}, {"kinds": []string{step.KindQuery}}, {"hours": []int{0, 3600}}, {"validator": true}})
			s.Write(kind, terms, nil)
		case f.HasDevice && kind == "consent":
			changeConsent(s)
		case f.HasDevice && kind == "power_status":
			s.Write(kind, Fields{"battery": 10 + 80*s.Rand().IntN(2), "charging": s.Rand().IntN(3) == 0}, nil)
		default:
			s.Request("run_task", f.anyTask(s), func(r *step.Reply) bool {
				if r.Status != step.Denied {
					tasks = append(tasks, Decode(r.Body).Bytes("task"))
				}
				return true
			})
		}
	}}
}

func (f *Focused) anyTask(s *Session) Fields {
	verify := []string{"quorum", "adaptive", "spot-check", "validator"}[f.choice("verify", 4)]
	fields := Fields{"name": gpu.PrefixSum, "input": fewInputs(s), "verify": verify, "priority": 9 * s.Rand().IntN(2), "deadline": 30_000}
	switch f.pickKind(s, "usual terms", "deadline", "lease", "retries") {
	case "deadline":
		fields["deadline"] = 200 + s.Rand().IntN(3000)
	case "lease":
		fields["lease"] = 1000 + s.Rand().IntN(2000)
	case "retries":
		fields["retries"] = s.Rand().IntN(2)
	}
	return fields
}
