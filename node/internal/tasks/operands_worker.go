package tasks

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits on the operands that a worker keeps for one space, in bytes.
const (
	defaultOperandBytes = content.MaxOperand
	maxOperandBytes     = 1 << 30 // a node reads them all into memory at boot
)

// operandLimit returns how many bytes of operands the terms allow. Terms of an older release, or none, allow none.
func (t *Terms) operandLimit() int {
	if t == nil || t.OperandBytes == nil {
		return 0
	}
	return int(min(*t.OperandBytes, maxOperandBytes))
}

// keeps reports whether the terms have room for an operand.
func (t *Terms) keeps(size int) bool { return max(size, content.ChunkSize) <= t.operandLimit() }

// limitOperands drops the operands for which a space's terms have no room.
func (ts *Tasks) limitOperands(s *space) {
	ts.cfg.Host.Content().LimitOperands(s.log, s.own.operandLimit())
}

// admitOperand gives a new job its operand, of which the node may have nothing yet. It returns the reason for declining the job, or "".
func (ts *Tasks) admitOperand(a *assignment, ref *content.Ref) string {
	switch {
	case a.job.IsLarge && !ts.hasOperands():
		return declineUnknown
	case !a.job.hasOperand():
		return ""
	case !a.job.IsLarge || ref == nil || ref.Size < 1 || ref.Size > content.MaxOperand:
		return declineUnknown
	case !a.space.own.keeps(ref.Size):
		return declineLimits
	}
	a.operandKey = ref.Key
	a.operand = ts.cfg.Host.Content().KeepOperand(a.space.log, *ref, a.space.own.operandLimit())
	if a.operand == nil {
		return declineBusy
	}
	return ""
}

// fetchOperand starts or resumes the download of a queued job's operand.
func (ts *Tasks) fetchOperand(a *assignment) {
	if a.operand != nil && slices.Contains(ts.queue, a) {
		ts.cfg.Host.Content().FetchOperand(a.operand)
	}
}

// openOperand reports whether a job has its operand, or needs none. It declines the job if that cannot come.
func (ts *Tasks) openOperand(a *assignment) bool {
	switch o := a.operand; {
	case o == nil:
		return true
	case o.IsDropped():
		ts.decline(a, declineLimits)
	case o.HasForged(a.peer):
		ts.decline(a, declineOperand)
	case !o.IsComplete():
	case !ts.cfg.Host.Content().OpenOperand(o, a.operandKey, a.job.Operand):
		ts.decline(a, declineOperand)
	default:
		return true
	}
	return false
}

// Requesters implements content.OperandUser.
func (ts *Tasks) Requesters(o *content.Operand) (peers []step.Addr) {
	for _, a := range ts.queue {
		if a.operand == o && a.peer != 0 && !slices.Contains(peers, a.peer) {
			peers = append(peers, a.peer)
		}
	}
	return peers
}

// ChunkArrived implements content.OperandUser.
func (ts *Tasks) ChunkArrived(o *content.Operand) {
	for _, a := range ts.queue {
		if a.operand == o {
			ts.startLease(a)
		}
	}
}

// OperandChanged implements content.OperandUser.
func (ts *Tasks) OperandChanged() {
	ts.dirty = true
	for _, t := range ts.open {
		if t.operand != nil && t.operand.IsDropped() {
			ts.touch(t)
		}
	}
}
