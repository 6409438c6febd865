package compute

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// This file checks that jobs run with the right operand, that results are bound to it, and that a sealed one stays secret.

// minSecret is the length from which equal bytes are no accident.
const minSecret = 16

func (j jobID) hasOperand() bool { return j.operand != decode.Key{} }

// isLargeEnough reports whether terms allow for a task's operand and sides.
func (t *task) isLargeEnough(terms *model.Terms) bool {
	return !t.job.isLarge || terms.TakesLarge(t.operandSize)
}

// wholeInput returns the input of a job with its operand, or nil if one of them is not known.
func (v *privateTasks) wholeInput(job jobID) []byte {
	input, operand := v.inputs[job.input], v.History.OperandData(job.operand)
	switch {
	case !job.hasOperand():
		return input
	case input == nil || operand == nil:
		return nil
	}
	return slices.Concat(input, operand)
}

// largeReference returns the right output of a large job.
func (v *privateTasks) largeReference(job jobID) ([]byte, error) {
	whole := v.wholeInput(job)
	if whole == nil {
		return nil, errNoReference
	}
	k, _, err := gpu.ParseLargeTask(job.name, v.inputs[job.input], v.History.OperandData(job.operand))
	if err != nil {
		return nil, err
	}
	out, _, err := k.Reference(whole)
	return out, err
}

// checkOperandOfRun checks a private job that an honest host runs.
func (v *privateTasks) checkOperandOfRun(e *sim.Event, h *taskHost, j *job, run *step.Run) {
	var named decode.Key
	switch {
	case j.assigned != nil && (j.assigned.attempt != nil || len(run.Operand) > 0): // a Byzantine requester may have named another since
		named = j.assigned.job.operand
	case j.own && j.attempt != nil:
		named = j.attempt.task.job.operand
	}
	if named == (decode.Key{}) && len(run.Operand) == 0 {
		return
	}
	p := v.p.operands.checked
	p.Check()
	isKnown := len(run.Operand) > 0 && bytes.Equal(run.Operand, v.History.OperandData(named))
	if !isKnown && sha256.Sum256(run.Operand) != named {
		p.Fail(report.On(e, e.Host).Want("%s", decode.ShortID(named)).Got("%s", decode.ShortID(sha256.Sum256(run.Operand))),
			"host %d ran %s with another operand than its job names", e.Host, run.Kernel)
	}
	if a := j.attempt; a != nil && !j.own {
		h.copyOf(a.operand(), len(run.Operand)).usedIn = e.Life
	}
}

// checkOperandSigned checks a result that an honest worker sends for an honest requester's task.
func (v *privateTasks) checkOperandSigned(e *sim.Event, x *assigned, c *decode.Claim) {
	if x.attempt == nil || c == nil || !x.attempt.task.job.hasOperand() {
		return
	}
	p, t := v.p.operands.signed, x.attempt.task
	covered := *c
	covered.Job.Operand = t.job.operand[:]
	if p.Check(); !verifyClaim(t.space.ID, &covered) {
		p.Fail(t.violation(e.Key.At, e.Host).Event(e.ID()), "host %d's signature of its result for task %s does not cover operand %s",
			e.Host, t, decode.ShortID(t.job.operand))
	}
}

// checkChunkSent checks a chunk of an operand that an honest host sends.
func (v *privateTasks) checkChunkSent(e *sim.Event, peer sim.HostID, p *piece, f decode.ChunkFrame) {
	at := report.On(e, e.Host, peer).Space(p.space)
	if !p.isSealed || len(f.Chunk) < minSecret {
		return
	}
	data := v.History.OperandData(p.hash)
	if v.p.operands.sealed.Check(); bytes.HasPrefix(data[min(f.Index*chunkBytes, len(data)):], f.Chunk) {
		v.p.operands.sealed.Fail(at, "host %d sent chunk %d of operand %s in plaintext", e.Host, f.Index, decode.ShortID(p.hash))
	}
}

// checkOperandsSealed searches the honest hosts' disks for the keys of sealed operands, and for their first bytes.
func (v *privateTasks) checkOperandsSealed(end sim.End) {
	for i := 1; i < len(v.hosts) && len(v.sealedPieces) > 0; i++ {
		host := sim.HostID(i)
		if !v.History.Truth.Host(host).Honest {
			continue
		}
		v.p.operands.sealed.Check()
		for _, r := range end.View.Disk(host) {
			for _, p := range v.sealedPieces {
				if what := v.secretIn(r.Value, p); what != "" {
					v.p.operands.sealed.Fail(report.At(end.At, host).Space(p.space), "host %d has %s of operand %s on its disk, in %q",
						host, what, decode.ShortID(p.hash), r.Key)
					return
				}
			}
		}
	}
}

// secretIn says what some bytes reveal of a sealed operand, or returns "".
func (v *privateTasks) secretIn(b []byte, p *piece) string {
	data := v.History.OperandData(p.hash)
	start := data[:min(len(data), 2*minSecret)]
	isDistinct := len(slices.Compact(slices.Sorted(slices.Values(start)))) >= minSecret/2 // zeros, for one, are in many records
	switch {
	case bytes.Contains(b, p.key):
		return "the key"
	case isDistinct && bytes.Contains(b, start):
		return "plaintext"
	}
	return ""
}

// checkOperandLoss checks a task that fails for lack of its operand.
func (v *privateTasks) checkOperandLoss(t *task, at report.Violation, now time.Duration) {
	p := v.p.justifiedFailure
	if t.reopened && v.History.MayHaveRemovedOperands(t.host, t.at, now) {
		p.Check()
		return
	}
	excuse := cmp.Or(
		v.excuse.diskFault.If(v.History.MayHaveLostDisk(t.host, 0) || v.History.CommitRefusedAt[t.host].At > 0),
		v.excuse.hostDown.If(t.interrupted && v.History.HoldsOperand(t.request, t.job.operand, now) != model.Yes),
	)
	p.FailUnless(excuse, at, "host %d gave up task %s for lack of operand %s, which its client had added", t.host, t, decode.ShortID(t.job.operand))
}

// lacksLargeTasks reports whether a task is large, and its requester has gone back to a release that leaves it on the disk.
func (v *privateTasks) lacksLargeTasks(t *task) bool {
	return t.job.isLarge && !v.History.RunsLargeTasks(t.host, v.hosts[t.host].life)
}
