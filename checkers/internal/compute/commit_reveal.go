package compute

import (
	"bytes"
	"crypto/sha256"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The kinds of a task with commit-reveal, and the schema that has them.
const (
	blindTaskKind  = "compute.blind_task"
	commitmentKind = "compute.commitment"
	closeKind      = "compute.close"
	revealKind     = "compute.reveal"

	commitRevealSchema = 3
)

// Arguments of those kinds. A blind task has model.TaskArgs, and a reveal also decodes as model.ResultArgs.
type (
	namesTask struct { // what every operation about a task begins with
		Task []byte `cbor:"0,keyasint"`
	}
	commitmentArgs struct {
		Task   []byte `cbor:"0,keyasint"`
		Digest []byte `cbor:"1,keyasint"`
	}
	closeArgs struct {
		Task        []byte   `cbor:"0,keyasint"`
		Commitments [][]byte `cbor:"1,keyasint"`
	}
	revealArgs struct {
		Task   []byte `cbor:"0,keyasint"`
		Output []byte `cbor:"1,keyasint"`
		Salt   []byte `cbor:"2,keyasint"`
	}
)

func isBlind(t *model.Operation) bool {
	return t.Kind == blindTaskKind && t.Header.Schema == commitRevealSchema
}

func isTask(o *model.Operation) bool { return o.Kind == "compute.task" || isBlind(o) }

// isResultKind reports whether an operation has the kind in which workers give their outputs for a task.
func isResultKind(o, t *model.Operation) bool {
	if isBlind(t) {
		return o.Kind == revealKind && o.Header.Schema == commitRevealSchema
	}
	return o.Kind == "compute.result"
}

// knowsTask reports whether the release that a host now runs knows a task's kind.
func (c *Checker) knowsTask(h sim.HostID, t *model.Operation) bool {
	return !isBlind(t) || c.schemaOf(h) >= commitRevealSchema
}

func (c *Checker) schemaOf(h sim.HostID) uint8 {
	return truth.SchemaIn(c.History.Truth.Host(h), c.History.Lives[h])
}

// taskNamedBy returns the blind task that a commitment, a close or a reveal names, if that task is in its causal past, or nil.
func (c *Checker) taskNamedBy(o *model.Operation) *model.Operation {
	a, ok := model.DecodeArgs[namesTask](c.History.CBOR, o)
	t := c.History.Ops[decode.ToKey(a.Task)]
	if !ok || o.Header.Schema != commitRevealSchema || o.Index < 0 || t == nil || t.Space != o.Space || !isBlind(t) || t.Index < 0 ||
		!o.Space.PastOf(o).Has(t.Index) {
		return nil
	}
	return t
}

// round is what a set of operations says about a task with commit-reveal.
type round struct {
	closes  []*model.Operation // by the requester, invalidated or not: each may have set off reveals
	counted []*model.Operation // the commitments that all of the closes name
}

// roundOf returns the round of a task among some operations, or nil if the task has no commit-reveal.
func (c *Checker) roundOf(t *model.Operation, among container.Bitset) *round {
	if !isBlind(t) {
		return nil
	}
	r := &round{}
	for _, i := range among.Members() {
		o := t.Space.Ops[i]
		if o.Kind != closeKind || o.Chain.Device != t.Chain.Device || c.taskNamedBy(o) != t {
			continue
		}
		named := c.namedCommitments(o, t)
		if r.closes = append(r.closes, o); len(r.closes) == 1 {
			r.counted = named
		}
		r.counted = slices.DeleteFunc(r.counted, func(x *model.Operation) bool { return !slices.Contains(named, x) })
	}
	return r
}

func (r *round) closed() bool { return r != nil && len(r.closes) > 0 }

// commitmentOf returns the counted commitment of a device, or nil.
func (r *round) commitmentOf(device decode.Key) *model.Operation {
	for _, o := range r.counted {
		if o.Chain.Device == device {
			return o
		}
	}
	return nil
}

// namedCommitments returns the commitments for a task that a close names.
func (c *Checker) namedCommitments(closing, t *model.Operation) (all []*model.Operation) {
	a, _ := model.DecodeArgs[closeArgs](c.History.CBOR, closing)
	for _, id := range a.Commitments {
		if o := c.History.Ops[decode.ToKey(id)]; o != nil && o.Kind == commitmentKind && c.taskNamedBy(o) == t {
			all = append(all, o)
		}
	}
	return all
}

// opens reports whether a commitment is SHA-256("lgos-commitment-1" || task || device || salt || output) of a reveal.
func (c *Checker) opens(reveal, commitment *model.Operation) bool {
	v, ok := model.DecodeArgs[revealArgs](c.History.CBOR, reveal)
	a, _ := model.DecodeArgs[commitmentArgs](c.History.CBOR, commitment)
	digest := sha256.Sum256(slices.Concat([]byte("lgos-commitment-1"), v.Task, reveal.Chain.Device[:], v.Salt, v.Output))
	return ok && len(v.Salt) == len(digest) && bytes.Equal(a.Digest, digest[:])
}

// counts reports whether a result needs no commitment, as r is nil, or opens a counted one that is valid.
func (c *Checker) counts(r *round, result *model.Operation) bool {
	if r == nil {
		return true
	}
	commitment := r.commitmentOf(result.Chain.Device)
	return commitment != nil && commitment.IsAlwaysValid() && c.opens(result, commitment)
}

// checkCommittedInTime checks that each reveal that an acceptance cites opens a commitment which its device made before
// any worker could reveal.
func (c *Checker) checkCommittedInTime(acceptance, t *model.Operation, reveals [][]byte) {
	past := t.Space.PastOf(acceptance)
	r := c.roundOf(t, past)
	for _, id := range reveals {
		v, p := c.History.Ops[decode.ToKey(id)], c.props.committedInTime
		at := report.At(acceptance.At, acceptance.Host).Ops(acceptance.ID, v.ID, t.ID)
		commitment := r.commitmentOf(v.Chain.Device)
		opensAnother := func(i int) bool { return t.Space.Ops[i].Kind == commitmentKind && c.opens(v, t.Space.Ops[i]) }
		if p.Check(); commitment == nil || !c.opens(v, commitment) && slices.ContainsFunc(past.Members(), opensAnother) {
			p.Fail(at, "acceptance %s by host %d cited reveal %s, whose commitment was not in the first close of task %s",
				acceptance, acceptance.Host, v, t)
			return
		}
		if c.props.bindingCommitment.Check(); !c.opens(v, commitment) {
			c.props.bindingCommitment.Fail(at.Ops(commitment.ID),
				"acceptance %s by host %d cited reveal %s for task %s, which does not open its device's commitment %s",
				acceptance, acceptance.Host, v, t, commitment)
			return
		}
	}
}

// checkReveal checks that an honest worker revealed only when a close had named its commitment, that it opened that
// commitment, and that its salt is its own. salts has the reveals so far.
func (c *Checker) checkReveal(v *model.Operation, salts map[string]*model.Operation) {
	a, _ := model.DecodeArgs[revealArgs](c.History.CBOR, v)
	t, p, at := c.taskNamedBy(v), &c.props, report.At(v.At, v.Host).Ops(v.ID)
	if t == nil {
		return // checkSelected has reported it
	}
	var own []*model.Operation
	for _, closing := range c.roundOf(t, t.Space.PastOf(v)).closes {
		own = append(own, c.namedCommitments(closing, t)...)
	}
	own = slices.DeleteFunc(own, func(o *model.Operation) bool { return o.Chain.Device != v.Chain.Device })
	if p.revealAfterClose.Check(); len(own) == 0 {
		p.revealAfterClose.Fail(at.Ops(t.ID), "reveal %s by host %d came before a close of task %s named its commitment", v, v.Host, t)
		return
	}
	if p.bindingCommitment.Check(); !slices.ContainsFunc(own, func(o *model.Operation) bool { return c.opens(v, o) }) {
		p.bindingCommitment.Fail(at.Ops(own[0].ID), "reveal %s by host %d did not open its device's commitment %s", v, v.Host, own[0])
	}
	p.freshSalt.Check()
	if other := salts[string(a.Salt)]; other != nil && (other.Chain.Device != v.Chain.Device || c.taskNamedBy(other) != t) {
		p.freshSalt.Fail(at.Ops(other.ID), "reveal %s by host %d had the same salt as reveal %s", v, v.Host, other)
	}
	salts[string(a.Salt)] = v
}

// checkClose checks that an honest requester closed its own task with one commitment each of at least a quorum of
// selected identities.
func (c *Checker) checkClose(authz *model.AuthzResult, o *model.Operation) {
	p, t := c.props.validClose, c.taskNamedBy(o)
	fail := func(format string, args ...any) {
		p.Fail(report.At(o.At, o.Host).Ops(o.ID), "close %s by host %d "+format, append([]any{o, o.Host}, args...)...)
	}
	if p.Check(); t == nil || t.Chain.Device != o.Chain.Device {
		fail("named no task of its device in its causal past")
		return
	}
	a, _ := model.DecodeArgs[closeArgs](c.History.CBOR, o)
	ta, _ := model.DecodeArgs[model.TaskArgs](c.History.CBOR, t)
	named, selected := c.namedCommitments(o, t), c.selected(t.Space, authz, t.Space.PastOf(o), t, ta.Workers)
	identities := map[decode.Key]bool{}
	for _, x := range named {
		if selected[x.Chain.Device] {
			identities[x.Author] = true
		}
	}
	if len(identities) < len(a.Commitments) || uint64(len(identities)) < ta.Quorum {
		fail("named %d operations, which are commitments of %d selected identities; the quorum is %d",
			len(a.Commitments), len(identities), ta.Quorum)
	}
}

// checkRoundClosed checks that a requester whose round is open lacks a quorum of commitments.
func (d *taskLiveness) checkRoundClosed(t *model.Operation, ta *model.TaskArgs, own *model.OpSet, selected map[decode.Key]bool) bool {
	p := d.props.roundClosed
	if !d.hadTimeToAskAll(t, own, d.History.Truth.Node.Tries) {
		p.Skip(skipNotDue)
		return true
	}
	identities := map[decode.Key]bool{}
	for _, i := range own.Members.Members() {
		o := d.space.Ops[i]
		isValidCommitment := o.Kind == commitmentKind && selected[o.Chain.Device] && o.IsAlwaysValid()
		if !isValidCommitment || !d.due(o) || d.taskNamedBy(o) != t {
			continue
		}
		if a, ok := model.DecodeArgs[commitmentArgs](d.History.CBOR, o); ok && len(a.Digest) == sha256.Size {
			identities[o.Author] = true
		}
	}
	if uint64(len(identities)) < ta.Quorum {
		p.Check()
		return true
	}
	return d.failUnless(p, d.requesterExcuse(t), taskViolation(t), t,
		"was never closed, although %d selected workers committed and its quorum is %d", len(identities), ta.Quorum)
}

// checkSpareCommitments checks that a round was closed with as many commitments as the task first asked workers,
// unless nobody was left to ask. Otherwise one worker could end a task by lying or by withholding its reveal.
func (d *taskLiveness) checkSpareCommitments(t *model.Operation) bool {
	r, p := d.roundOf(t, d.members), d.props.spareCommitments
	if !r.closed() {
		return true
	}
	ta, _ := model.DecodeArgs[model.TaskArgs](d.History.CBOR, t)
	closing := r.closes[0]
	n := uint64(len(d.namedCommitments(closing, t)))
	left := 0
	if n < ta.Workers {
		before := d.space.PastOf(closing)
		left = d.neverAsked(t, before, d.selected(d.space, d.authz, before, t, ta.Workers))
	}
	if left == 0 {
		p.Check()
		return true
	}
	v := taskViolation(t).Ops(closing.ID).Want("at least %d", ta.Workers).Got("%d", n)
	return d.failUnless(p, d.excuse.invalidated.If(d.selectionUnknown(t)), v, t,
		"was closed by %s with too few commitments, while %d devices had not been asked", closing, left)
}
