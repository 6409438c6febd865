package tasks

import (
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// This file has the requester's side of large jobs: those with an operand, or with a side that releases up to v0.7 refuse. The
// content store holds and transfers the operands. operands_worker.go has the other side.

const (
	// oldMaxSide is the longest side of a matrix that a worker up to v0.7 computes.
	oldMaxSide = 1024

	// transferTime is what each MiB of an operand adds to the default deadline. A link carries about 1 MB of content in a second, so
	// the first tasks of a large operand would otherwise always fail.
	transferTime = 4 * time.Second
)

// requestedOperand is what a task has of its operand.
type requestedOperand struct {
	operandKey hash
	operand    *content.Operand // nil if the task has none, or has not begun in this boot
}

// operandCheck is an operand whose elements have been found valid for a job.
type operandCheck struct {
	name    string
	operand hash
}

// maxOperandChecks is how many of those a node remembers.
const maxOperandChecks = 256

func (ts *Tasks) hasOperands() bool { return feature.Operands.InSchema(ts.cfg.Schema) }

// refuseNewField returns an error if a request has a field that an earlier node release lacks.
func (ts *Tasks) refuseNewField(name string, isGiven bool) error {
	if isGiven && !ts.hasOperands() {
		return fmt.Errorf("%s: needs node release %d", name, feature.Operands.Release())
	}
	return nil
}

// isWide reports whether a job is a matrix product with a side above oldMaxSide.
func isWide(name string, input []byte) bool {
	const headerBytes = 12 // m, k and n
	if name != "matmul.f32" && name != "matmul.i8" || len(input) < headerBytes {
		return false
	}
	for side := range slices.Chunk(input[:headerBytes], 4) {
		if binary.LittleEndian.Uint32(side) > oldMaxSide {
			return true
		}
	}
	return false
}

// keyOfOperand returns the key that encrypts an operand of the signed-in user. It follows from the bytes, so a requester that adds
// them again sends the ciphertext that its workers keep.
//
// In a plain space it is the same for all users, who so share a worker's copy. In a sealed space it also depends on the user's
// secret. Otherwise anybody who saw a chunk or a disk could confirm a guess of the operand.
func (ts *Tasks) keyOfOperand(s *space, operand hash) hash {
	var secret []byte
	if s.sealed {
		secret = ts.cfg.Host.UserKey().Seed()
	}
	return hash(must(hkdf.Key(sha256.New, slices.Concat(operand[:], secret), s.log.ID[:], "lgos-operand-key-1", len(hash{}))))
}

// mayUseOperands returns an error unless the user may add or remove operands.
func (ts *Tasks) mayUseOperands(l *journal.Log) error {
	switch user := ts.user(); {
	case user == op.Key{}:
		return journal.ErrNobody
	case !ts.cfg.Host.May(l, user, op.ComputeTask):
		return step.DenyRights.Errorf("%s", ts.cfg.Host.WhyForbidden(l, user))
	}
	return nil
}

// AddOperand stores bytes that tasks can name by their SHA-256, from now on. It calls stored when the disk has answered.
func (ts *Tasks) AddOperand(l *journal.Log, data []byte, stored func(operand [32]byte, err error)) error {
	if len(data) == 0 || len(data) > content.MaxOperand {
		return fmt.Errorf("data: must have 1 to %d bytes (128 MiB)", content.MaxOperand)
	}
	if err := ts.mayUseOperands(l); err != nil {
		return err
	}
	sum := ts.hashOf(data)
	return ts.cfg.Host.Content().AddOperand(l, ts.keyOfOperand(ts.spaceOf(l), sum), sum, data, func(err error) { stored(sum, err) })
}

// ownOperand returns the operand that the signed-in user has added under a hash.
func (ts *Tasks) ownOperand(l *journal.Log, sum hash) (*content.Operand, error) {
	o := ts.cfg.Host.Content().OwnOperand(l, ts.keyOfOperand(ts.spaceOf(l), sum), sum)
	if o == nil {
		return nil, step.DenyNotFound.Errorf("this node has no operand with the SHA-256 %x: give it with add_operand", sum)
	}
	return o, nil
}

// RemoveOperand removes an own operand, unless an open task names it.
func (ts *Tasks) RemoveOperand(l *journal.Log, sum [32]byte) error {
	if err := ts.mayUseOperands(l); err != nil {
		return err
	}
	o, err := ts.ownOperand(l, sum)
	if err != nil {
		return err
	}
	if ts.isNamed(o) {
		return step.DenyLimit.Errorf("an open task names the operand: wait for it, or cancel it")
	}
	ts.cfg.Host.Content().DropOperand(o)
	return nil
}

// RemoveOperands removes the own operands of a space that no open task names, and returns their number.
func (ts *Tasks) RemoveOperands(l *journal.Log) (removed int, err error) {
	if err := ts.mayUseOperands(l); err != nil {
		return 0, err
	}
	isLocked := func(r lockedRecord) bool { return r.Space == l.ID }
	if slices.ContainsFunc(ts.lockedRecords, isLocked) {
		return 0, step.DenyLimit.Errorf("another user's tasks on this node may name operands: remove yours one by one")
	}
	for _, o := range ts.cfg.Host.Content().OwnOperands(l) {
		if !ts.isNamed(o) {
			ts.cfg.Host.Content().DropOperand(o)
			removed++
		}
	}
	return removed, nil
}

// isNamed reports whether an open task has an operand, or one that is being committed.
func (ts *Tasks) isNamed(o *content.Operand) bool {
	return slices.ContainsFunc(ts.open, func(t *task) bool { return t.operand == o }) ||
		slices.ContainsFunc(ts.commits, func(c commit) bool { return c.created != nil && c.created.operand == o })
}

// prepareLarge decides whether a new task is large, and validates one that is. It returns its operand, or nil if it names none.
func (ts *Tasks) prepareLarge(l *journal.Log, k step.KernelInfo, spec *Spec) (o *content.Operand, err error) {
	if !ts.hasOperands() {
		return nil, ts.refuseNewField("operand", spec.Operand != nil)
	}
	spec.IsLarge = spec.Operand != nil || isWide(spec.Name, spec.Input)
	switch {
	case !spec.IsLarge:
		return nil, nil
	case k.CheckLarge == nil:
		return nil, fmt.Errorf("input: %s takes no operand", spec.Name)
	case spec.Operand == nil:
	case len(spec.Operand) != len(hash{}):
		return nil, errors.New("operand: must be the SHA-256 that add_operand has returned, of 32 bytes")
	default:
		if o, err = ts.ownOperand(l, hash(spec.Operand)); err != nil {
			return nil, err
		}
	}
	check := operandCheck{spec.Name, spec.operandHash()}
	isNew := o != nil && !slices.Contains(ts.operandChecks, check)
	if isNew {
		ts.out.Cost += op.HashCost(o.Size())
	}
	if err := (*k.CheckLarge)(spec.Input, o.Data(), isNew); err != nil {
		return nil, fmt.Errorf("input: %w", err)
	}
	if isNew {
		ts.operandChecks = append(ts.operandChecks[max(len(ts.operandChecks)+1-maxOperandChecks, 0):], check)
	}
	return o, nil
}

// allowForTransfer lengthens the default deadline of a task with an operand.
func (s *Spec) allowForTransfer(o *content.Operand) {
	s.Deadline += uint32(o.Size() >> 20 * int(transferTime/time.Millisecond))
}

// operandHash returns the hash of the operand, or zero if the task has none.
func (s *Spec) operandHash() (sum hash) {
	copy(sum[:], s.Operand)
	return sum
}

// bindOperand finds the operand of a task that begins.
func (ts *Tasks) bindOperand(t *task) {
	if t.job.hasOperand() {
		t.operand = ts.cfg.Host.Content().OwnOperand(t.space.log, t.operandKey, t.job.Operand)
	}
}

// lacksOperand reports whether a task's operand has been removed, or lost with a part of the disk.
func (t *task) lacksOperand() bool { return t.job.hasOperand() && t.operand.Data() == nil }

// operandRef returns what an assignment says of the task's operand, or nil if it has none.
func (t *task) operandRef() *content.Ref {
	if t.operand == nil {
		return nil
	}
	return new(t.operand.Ref())
}

// isLargeEnough reports whether a worker's terms allow a task. Only releases that run large jobs publish a limit on operands.
// Whether the worker has the operand plays no part, or holding data would attract jobs.
func (t *task) isLargeEnough(terms *Terms) bool {
	switch {
	case !t.job.IsLarge:
		return true
	case terms.OperandBytes == nil:
		return false
	}
	return t.operand == nil || terms.keeps(t.operand.Size())
}

// readers returns the attempts for which a peer needs an own operand.
func (ts *Tasks) readers(peer step.Addr, o *content.Operand) (attempts []*attempt) {
	for _, a := range ts.awaited {
		if a.task.operand == o && a.worker.terms.Addr == peer && a.claim == nil && !ts.workerRemoved(a) {
			attempts = append(attempts, a)
		}
	}
	return attempts
}

// MayRead implements content.OperandUser.
func (ts *Tasks) MayRead(peer step.Addr, o *content.Operand) bool {
	return len(ts.readers(peer, o)) > 0
}

// ChunkWanted implements content.OperandUser. It renews the leases that wait for the operand, but not for ever.
func (ts *Tasks) ChunkWanted(peer step.Addr, o *content.Operand) {
	for _, a := range ts.readers(peer, o) {
		a.operandSent += content.ChunkSize
		if a.operandSent <= 2*(o.Size()+content.ChunkSize) {
			a.expires = ts.now.Mono + a.lease
		}
	}
}

// storedSpec is a Spec on the disk. That of a large task has a key of its own, so a release up to v0.7 finds a task of an unknown
// job, and leaves it on the disk.
type storedSpec struct {
	Spec  Spec `cbor:"spec,omitzero"`
	Large Spec `cbor:"large,omitzero"`
}

func storeSpec(s Spec) storedSpec {
	if s.IsLarge {
		return storedSpec{Large: s}
	}
	return storedSpec{Spec: s}
}

// readSpec returns the spec of a record as the node's release sees it.
func (ts *Tasks) readSpec(s storedSpec) Spec {
	if s.Large.Name == "" || !ts.hasOperands() {
		return s.Spec
	}
	s.Large.IsLarge = true
	return s.Large
}
