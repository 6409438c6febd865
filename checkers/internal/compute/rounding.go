package compute

import (
	"bytes"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/gpu"
)

// A scenario may have devices that round a matrix product differently. Such a job has several right outputs: the reference's, and
// that of each device. The checker computes them all, so any other output is still wrong.
//
// A node cannot tell a right output from a wrong one if they differ by more than the comparator allows. It then convicts an honest
// worker, which is the fault of the comparator. With one that is wide enough, nothing is excused.

// roundingsOf returns the distinct roundings of a run's devices, or nil if all round like the reference, whose rounding is "".
func roundingsOf(hosts []truth.Host) (roundings []string) {
	for _, h := range hosts {
		if h.Device != "" && !slices.Contains(roundings, h.Rounding) {
			roundings = append(roundings, h.Rounding)
		}
	}
	if slices.Equal(roundings, []string{""}) {
		return nil
	}
	return roundings
}

// isRoundedOutput reports whether some device of the run gives a public task this output, in place of the reference's.
func (c *Checker) isRoundedOutput(ta *model.TaskArgs, output []byte) bool {
	return ta.Kernel == gpu.MatMul && slices.ContainsFunc(c.private.roundings, func(rounding string) bool {
		if rounding == "" {
			return false
		}
		rounded, err := gpu.RoundedProduct(rounding, ta.Input)
		return err == nil && bytes.Equal(rounded, output)
	})
}

// roundedJob is a job on the devices with one rounding.
type roundedJob struct {
	job      jobID
	rounding string
}

// isRounded reports whether devices of the run may round a job differently from the reference.
func (v *privateTasks) isRounded(t *task, job jobID) bool {
	return len(v.roundings) > 0 && job.name == gpu.MatMul && v.expected(t.space, job).err == nil
}

// outputWith returns the output of a job that isRounded, on a device with a rounding.
func (v *privateTasks) outputWith(rounding string, t *task, job jobID) []byte {
	if rounding == "" {
		return v.expected(t.space, job).out
	}
	key := roundedJob{job, rounding}
	if v.rounded[key] == nil {
		out, _ := gpu.RoundedProduct(rounding, v.wholeInput(job)) // the reference has accepted the input
		put(&v.rounded, key, out)
	}
	return v.rounded[key]
}

// anyRightOutput reports whether a job has a right output that matches.
func (v *privateTasks) anyRightOutput(t *task, job jobID, matches func(right []byte) bool) bool {
	want := v.expected(t.space, job)
	if want.err == nil && matches(want.out) {
		return true
	}
	return v.isRounded(t, job) && slices.ContainsFunc(v.roundings, func(rounding string) bool { return matches(v.outputWith(rounding, t, job)) })
}

// roundsApart reports whether two of some roundings give a job outputs that differ under a comparator.
func (v *privateTasks) roundsApart(t *task, job jobID, roundings []string, c comparator) bool {
	if !v.isRounded(t, job) {
		return false
	}
	for i, a := range roundings {
		for _, b := range roundings[:i] {
			if !c.same(v.outputWith(a, t, job), v.outputWith(b, t, job)) {
				return true
			}
		}
	}
	return false
}

// mayBeConvictedForRounding reports whether another device could contradict a worker's right output before a conviction.
func (v *privateTasks) mayBeConvictedForRounding(c *conviction) bool {
	if len(v.roundings) < 2 {
		return false
	}
	for _, t := range v.order {
		isContradicted := func(a *attempt) bool {
			isWorkers := a.peer != 0 && v.workerOf(a) == c.identity && len(a.results) > 0 && a.results[0].at <= c.at
			return isWorkers && slices.ContainsFunc(v.roundings, func(other string) bool {
				return v.roundsApart(t, a.job, []string{v.History.Truth.Host(a.peer).Rounding, other}, t.comparator())
			})
		}
		if t.space.ID == c.space && slices.ContainsFunc(t.attempts, isContradicted) {
			return true
		}
	}
	return v.isAccusedOfRounding(c)
}

// isAccusedOfRounding reports whether a Byzantine requester has published a worker's product beside that of a validator which
// rounds otherwise. Others check evidence by the job's own comparator, which is exact, whatever their own tasks allow.
func (v *privateTasks) isAccusedOfRounding(c *conviction) bool {
	return slices.ContainsFunc(v.History.SpaceByID[c.space].Ops, func(o *model.Operation) bool {
		if o.Kind != model.EvidenceKind || o.Honest {
			return false
		}
		x, ok := v.openEvidence(o)
		worker, referee := v.History.Ops[decode.ToKey(x.Worker)], v.History.Ops[decode.ToKey(x.Referee)]
		if !ok || worker == nil || referee == nil {
			return false
		}
		if v.accused(x) != c.spaceIdentity || x.Claim.Job.Name != gpu.MatMul {
			return false
		}
		isGenuine := jobOf(&x.Claim.Job) == jobOf(&x.Ruling.Job) && verifyClaim(c.space, &x.Claim) && verifyClaim(c.space, &x.Ruling)
		return isGenuine && v.History.Truth.Host(worker.Host).Rounding != v.History.Truth.Host(referee.Host).Rounding
	})
}

// addRoundingMetrics counts the tasks whose honest workers and referees computed other bits, and those in which that was beyond
// the comparator.
func (v *privateTasks) addRoundingMetrics() {
	if len(v.roundings) == 0 {
		return
	}
	differences, disagreements := 0, 0
	for _, t := range v.order {
		var roundings []string
		for _, a := range t.attempts {
			host, hasComputed := a.peer, len(a.results) > 0
			if a.peer == 0 {
				host, hasComputed = t.host, a.started > 0
			}
			if h := v.History.Truth.Host(host); hasComputed && a.job == t.job && h.Honest {
				roundings = append(roundings, h.Rounding)
			}
		}
		if v.roundsApart(t, t.job, roundings, comparator{}) {
			differences++
		}
		if v.roundsApart(t, t.job, roundings, t.comparator()) {
			disagreements++
		}
	}
	v.Metric("rounding differences", float64(differences), "")
	v.Metric("rounding disagreements", float64(disagreements), "")
}
