package model

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// What the manual says of operands. Sizes are in bytes.
const (
	MaxOperand          = 128 << 20
	MaxOwnOperands      = 512 << 20
	DefaultOperandBytes = 128 << 20 // of a worker's terms
	MaxOperandBytes     = 1 << 30
	MinOperandWeight    = 16 << 10 // what a smaller operand counts against a limit

	oldMaxSide   = 1024            // of a matrix, up to v0.7
	transferTime = 4 * time.Second // that each MiB of an operand adds to the default deadline
)

// Operand is what clients have given to add_operand.
type Operand struct {
	Data []byte
	adds []*Request
}

// operands are the requests about the operands of a run.
type operands struct {
	operandByHash map[decode.Key]*Operand
	removals      []*Request
	addedBytes    map[sim.HostID]int // an upper bound on a host's own operands
}

// noteOperand records a request if it adds or removes an operand.
func (b *History) noteOperand(r *Request) {
	if r.Kind == "remove_operand" {
		b.removals = append(b.removals, r)
	}
	var fields struct {
		Data []byte `cbor:"data"`
	}
	if r.Kind != "add_operand" || b.CBOR.Unmarshal(r.Body, &fields) != nil {
		return
	}
	if b.operandByHash == nil {
		b.operandByHash, b.addedBytes = map[decode.Key]*Operand{}, map[sim.HostID]int{}
	}
	hash := sha256.Sum256(fields.Data)
	if b.operandByHash[hash] == nil {
		b.operandByHash[hash] = &Operand{Data: fields.Data}
	}
	b.operandByHash[hash].adds = append(b.operandByHash[hash].adds, r)
	b.addedBytes[r.Host] = min(b.addedBytes[r.Host]+max(len(fields.Data), MinOperandWeight), MaxOwnOperands+1)
}

// OperandData returns the bytes that a client has added under a hash, or nil.
func (b *History) OperandData(hash decode.Key) []byte {
	if o := b.operandByHash[hash]; o != nil {
		return o.Data
	}
	return nil
}

// MayBeFullOfOperands reports whether a host's clients have added more operands than it must hold.
func (b *History) MayBeFullOfOperands(h sim.HostID) bool { return b.addedBytes[h] > MaxOwnOperands }

// MayHaveRemovedOperands reports whether a host has been asked to remove an operand between two times.
func (b *History) MayHaveRemovedOperands(h sim.HostID, from, to time.Duration) bool {
	return slices.ContainsFunc(b.removals, func(r *Request) bool { return r.Host == h && from <= r.At && r.At <= to })
}

// HoldsOperand reports whether the host of a request has an operand for that request's user and space at a time, which is not before
// the request.
func (b *History) HoldsOperand(r *Request, hash decode.Key, at time.Duration) Answer {
	answer := No
	if b.operandByHash[hash] == nil {
		return No
	}
	for _, add := range b.operandByHash[hash].adds {
		if add.Host != r.Host || add.Space != r.Space || add.At > at {
			continue
		}
		answer = Unknown
		isStored := add.FirstStatus == step.Shown && add.Index < r.Index && add.Identity == r.Identity
		if isStored && !b.MayHaveLostDisk(r.Host, add.At) && !b.MayHaveRemovedOperands(r.Host, add.At, at) {
			return Yes
		}
	}
	return answer
}

// TaskSpecIn is TaskSpecOf for the release that has taken a request.
func (b *History) TaskSpecIn(r *Request) (TaskSpec, bool) {
	s, ok := b.TaskSpecOf(r.Body)
	if !b.RunsLargeTasks(r.Host, r.Life) {
		return s, ok
	}
	s.IsLarge = s.Operand != nil || s.hasLongSide()
	if !s.namesDeadline {
		s.Deadline += int64(len(b.OperandData(decode.ToKey(s.Operand)))>>20) * transferTime.Milliseconds()
	}
	return s, ok
}

func (s *TaskSpec) hasLongSide() bool {
	if s.Name != gpu.MatMul && s.Name != gpu.MatMulInt8 || len(s.Input) < 12 {
		return false
	}
	le := binary.LittleEndian
	return max(le.Uint32(s.Input), le.Uint32(s.Input[4:]), le.Uint32(s.Input[8:])) > oldMaxSide
}

// TakesLarge reports whether terms invite a large task with an operand of a size, which is 0 if it has none.
func (t *Terms) TakesLarge(size int) bool {
	return t.OperandBytes != nil && (size == 0 || max(size, MinOperandWeight) <= *t.OperandBytes)
}

// OperandLimit returns how many bytes of operands a worker may keep under the terms.
func (t *Terms) OperandLimit() int {
	if t.OperandBytes == nil {
		return 0
	}
	return *t.OperandBytes
}
