package tasks

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Terms are the arguments of a compute.terms operation: where a worker is, and the limits that its user has set. They
// bind public tasks too (TASK-2).
type Terms struct {
	Addr      step.Addr `cbor:"addr"`
	Profile   string    `cbor:"profile,omitempty"`
	Share     uint32    `cbor:"share,omitempty"`   // percent of the time; 0 means 100
	Hours     []uint32  `cbor:"hours,omitempty"`   // from and to, in seconds of the UTC day; none means always
	Battery   uint32    `cbor:"battery,omitempty"` // the least charge in percent, unless the device is charging
	Kinds     []string  `cbor:"kinds,omitempty"`   // none means all
	Validator bool      `cbor:"validator,omitempty"`

	// OperandBytes limits the operands that the worker keeps. Every release that runs large jobs sets it, and no other.
	OperandBytes *uint32 `cbor:"operand_bytes,omitempty"`
}

const day = 24 * time.Hour

func (t *Terms) validate() error {
	kinds := []string{step.KindKernel, step.KindInference, step.KindQuery, step.KindIndex, step.KindView, step.KindAgent}
	switch h := t.Hours; {
	case t.Share > 100:
		return errors.New("share: must be 1 to 100")
	case t.Battery > 100:
		return errors.New("battery: must be 0 to 100")
	case t.OperandBytes != nil && *t.OperandBytes > maxOperandBytes:
		return fmt.Errorf("operand_bytes: must be 0 to %d (1 GiB)", maxOperandBytes)
	case h != nil && (len(h) != 2 || h[0] == h[1] || max(h[0], h[1]) > uint32(day/time.Second)):
		return errors.New("hours: must be two different seconds of the day, from 0 to 86400")
	case t.Kinds != nil && len(t.Kinds) == 0:
		return errors.New("kinds: must not be empty; to allow nothing, withdraw consent")
	case len(t.Kinds) > len(kinds) || slices.ContainsFunc(t.Kinds, func(k string) bool { return !slices.Contains(kinds, k) }):
		return fmt.Errorf("kinds: must be some of %v", kinds)
	}
	return nil
}

func (t *Terms) allowsKind(kind string) bool {
	return len(t.Kinds) == 0 || slices.Contains(t.Kinds, kind)
}

func (t *Terms) allowsTime(wall time.Duration) bool {
	if len(t.Hours) != 2 {
		return true
	}
	second, from, to := uint32((wall%day+day)%day/time.Second), t.Hours[0], t.Hours[1]
	if from < to {
		return from <= second && second < to
	}
	return from <= second || second < to
}

// SetTerms signs the user's terms, which bind at once. The node replies to the request when they are committed.
func (ts *Tasks) SetTerms(l *journal.Log, t Terms, request uint64) error {
	if ts.hasOperands() && t.OperandBytes == nil {
		t.OperandBytes = new(uint32(defaultOperandBytes))
	}
	if err := cmp.Or(t.validate(), ts.refuseNewField("operand_bytes", t.OperandBytes != nil)); err != nil {
		return err
	}
	if t.Addr, t.Profile = ts.cfg.Self, ts.cfg.Profile; t.Addr == 0 {
		return step.DenyUnsupported.Errorf("this node does not know its own address, so no requester could reach it")
	}
	if err := ts.cfg.Host.Sign(l, op.Draft{Kind: op.ComputeTerms, Args: ts.encode(&t)}, request); err != nil {
		return err
	}
	s := ts.spaceOf(l)
	s.own, s.ownChanged = &t, true
	ts.limitOperands(s)
	ts.limitsChanged()
	return nil
}

// onOwnTerms restores the terms of an earlier boot. They bind even if the operation is invalidated.
func (ts *Tasks) onOwnTerms(s *space, o *op.Operation) {
	var t Terms
	if !s.ownChanged && (s.ownOp == nil || later(o, s.ownOp)) && ts.decode(o.Args, &t) {
		s.own, s.ownOp = &t, o
		ts.limitOperands(s)
		ts.limitsChanged()
	}
}

// later reports whether a comes after b in (clock, id) order.
func later(a, b *op.Operation) bool {
	return cmp.Or(cmp.Compare(a.Clock, b.Clock), a.ID.Compare(b.ID)) > 0
}

// usage tracks what the user's limits depend on, for public and private jobs together.
type usage struct {
	charge   uint32 // percent; 0 until the page reports it
	charging bool

	running     int           // jobs for others
	private     int           // of those, jobs of private tasks
	busySince   time.Duration // when running last left zero
	idleSince   time.Duration // when it last returned to zero
	lastBusy    time.Duration // how long it was above zero then
	publicWaits bool          // a public task waits for time to pass
}

// SetPower records the state of the battery.
func (ts *Tasks) SetPower(charge uint32, charging bool) {
	ts.charge, ts.charging = charge, charging
	ts.limitsChanged()
}

func (ts *Tasks) limitsChanged() {
	ts.dirty = true
	ts.cfg.Compute.Wake()
}

// withinTerms reports whether the kind of a job, the hour and the battery allow it.
func (ts *Tasks) withinTerms(t *Terms, kind string) bool {
	return t.allowsKind(kind) && t.allowsTime(ts.now.Wall) && (ts.charging || ts.charge >= t.Battery)
}

// rested reports whether the host's share allows another job. It rests after each job, in proportion to its length.
func (ts *Tasks) rested(t *Terms) bool {
	if t.Share == 0 || t.Share >= 100 {
		return true
	}
	if ts.running > 0 {
		return false
	}
	until := ts.idleSince + ts.lastBusy*time.Duration(100-t.Share)/time.Duration(t.Share)
	if ts.now.Mono < until {
		ts.wake(until)
		return false
	}
	return true
}

// Allows implements compute.Limits.
func (ts *Tasks) Allows(l *journal.Log, kernel string) bool {
	t := ts.spaceOf(l).own
	if t == nil {
		return true
	}
	info, _ := ts.kernel(kernel)
	kind := cmp.Or(info.Kind, step.KindKernel)
	if ts.withinTerms(t, kind) && ts.rested(t) {
		return true
	}
	if t.allowsKind(kind) {
		ts.publicWaits, ts.dirty = true, true
	}
	return false
}

// Running implements compute.Limits.
func (ts *Tasks) Running() int { return ts.private }

// Started implements compute.Limits.
func (ts *Tasks) Started() {
	if ts.running++; ts.running == 1 {
		ts.busySince = ts.now.Mono
	}
}

// Finished implements compute.Limits.
func (ts *Tasks) Finished() {
	if ts.running--; ts.running == 0 {
		ts.idleSince, ts.lastBusy = ts.now.Mono, ts.now.Mono-ts.busySince
	}
	ts.dirty = ts.dirty || len(ts.queue) > 0
}
