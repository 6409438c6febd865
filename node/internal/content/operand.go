package content

import (
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An operand is content that private tasks name, and no operation (docs/lgos/operands.md). It is encrypted, cut into chunks and
// downloaded like a file, but is not replicated. Its requester has it as its own, and a worker keeps a copy.
//
// The store is given its key for each use, and writes none to the disk. So a disk holds nothing readable, and a copy serves only
// those who could have sent it: a requester that has merely learned an operand's hash cannot have a worker multiply it by the
// identity matrix.

// Limits of operands, in bytes. Against a limit, an operand counts as at least one chunk.
const (
	MaxOperand  = 128 << 20
	MaxOperands = 512 << 20 // that users have added on one node
)

// OperandUser is the layer of private tasks, as the store sees it.
type OperandUser interface {
	// MayRead reports whether a peer is working on a job with an own operand.
	MayRead(peer step.Addr, o *Operand) bool
	// ChunkWanted says that such a peer has asked for a chunk.
	ChunkWanted(peer step.Addr, o *Operand)
	// Requesters returns the peers whose jobs wait for a copy, or will use it.
	Requesters(o *Operand) []step.Addr
	// ChunkArrived says that a copy has grown.
	ChunkArrived(o *Operand)
	// OperandChanged says that an operand is now complete or dropped, or that a requester has sent a wrong block of it.
	OperandChanged()
}

// Operand is an operand that a node has, or has in part.
type Operand struct {
	item      *item
	isOwn     bool
	label     digest // of an own one; see labelOf
	isDropped bool

	// The result of the last Open that succeeded.
	key, hash digest
	data      []byte

	operandDisk
}

// operandID returns what stands for an operand's operation in frames. It covers all that tells one ciphertext from another, so no
// requester can occupy the place of another's operand.
func operandID(space op.SpaceID, hash digest, size int) op.ID {
	text := slices.Concat([]byte("lgos-operand-1"), space[:], hash[:])
	return sha256.Sum256(binary.BigEndian.AppendUint32(text, uint32(size)))
}

// labelOf returns the name under which a node finds its own operand with a key.
func labelOf(key digest) digest {
	return sha256.Sum256(append([]byte("lgos-operand-label-1"), key[:]...))
}

// Size returns the operand's size in bytes.
func (o *Operand) Size() int { return o.item.Claim.size() }

// Ref returns what a worker needs to fetch and read an operand that is open.
func (o *Operand) Ref() Ref { return Ref{Key: o.key, Hash: o.item.Claim.Hash, Size: o.Size()} }

// Data returns the bytes of an operand that is open, which must not be modified. It is nil once that is dropped, and if o is nil.
func (o *Operand) Data() []byte {
	if o == nil {
		return nil
	}
	return o.data
}

// IsComplete reports whether the node has verified all chunks.
func (o *Operand) IsComplete() bool { return o.item.complete() && !o.item.unchecked }

// IsDropped reports whether the node no longer has the operand. If it gets it again, that is another Operand.
func (o *Operand) IsDropped() bool { return o.isDropped }

// newOperand adds an operand without any block.
func (s *Store) newOperand(log *journal.Log, hash digest, size int) *Operand {
	it := &item{log: log, op: operandID(log.ID, hash, size)}
	it.expect(hash, size)
	it.operand = &Operand{item: it}
	if s.items == nil {
		s.items = map[op.ID]*item{}
	}
	s.items[it.op] = it
	s.operands = append(s.operands, it.operand)
	return it.operand
}

// findOperand returns the operand with a ciphertext, or nil.
func (s *Store) findOperand(log *journal.Log, hash digest, size int) *Operand {
	if it := s.find(log, operandID(log.ID, hash, size)); it != nil {
		return it.operand
	}
	return nil
}

// OpenOperand decrypts a complete operand, unless it has done so already. It reports whether the bytes have a SHA-256.
func (s *Store) OpenOperand(o *Operand, key, hash digest) bool {
	if o.data != nil && o.key == key {
		return o.hash == hash
	}
	if !o.IsComplete() {
		return false
	}
	s.Host.Effects().Cost += 2 * op.HashCost(o.Size())
	data := make([]byte, 0, o.Size())
	for _, chunk := range o.item.chunks {
		data = append(data, Ref{Key: key}.crypt(len(data), chunk)...)
	}
	if sha256.Sum256(data) != hash {
		return false
	}
	o.key, o.hash, o.data = key, hash, s.Interner.Intern(data)
	return true
}

// AddOperand makes some bytes, whose SHA-256 is hash, an own operand. The key must encrypt nothing else. Tasks can use it at once,
// and stored is called when the disk has answered. The errors are denials.
func (s *Store) AddOperand(log *journal.Log, key, hash digest, data []byte, stored func(error)) error {
	if o := s.OwnOperand(log, key, hash); o != nil {
		o.whenStored(stored)
		return nil
	}
	if s.operandBytes(func(o *Operand) bool { return o.isOwn })+max(len(data), ChunkSize) > MaxOperands {
		return step.DenyLimit.Errorf("this node's own operands would exceed %d MiB: remove some with remove_operand", MaxOperands>>20)
	}
	if !s.makeRoom(len(data), true) {
		return step.DenyStorage.Errorf("the operand's %d bytes do not fit in this node's storage budget: remove some with remove_operand, or free disk space", len(data))
	}
	s.Host.Effects().Cost += 2 * op.HashCost(len(data))
	var b blocks
	for plain := range slices.Chunk(data, ChunkSize) {
		b.chunks = append(b.chunks, s.Interner.Intern(Ref{Key: key}.crypt(b.held*ChunkSize, plain)))
		b.held++
	}
	b.list = listOf(b.chunks)
	listHash := sha256.Sum256(b.list)
	o := s.findOperand(log, listHash, len(data))
	if o == nil {
		o = s.newOperand(log, listHash, len(data))
	}
	s.eraseOperand(o) // the records of a copy
	o.item.blocks = b
	o.isOwn, o.label = true, labelOf(key)
	o.key, o.hash, o.data = key, hash, s.Interner.Intern(data)
	s.writeOwnOperand(o)
	o.whenStored(stored)
	return nil
}

// OwnOperand opens the own operand with a key and a SHA-256. It returns nil if there is none, and drops one that is damaged.
func (s *Store) OwnOperand(log *journal.Log, key, hash digest) *Operand {
	label := labelOf(key)
	i := slices.IndexFunc(s.operands, func(o *Operand) bool { return o.isOwn && o.item.log == log && o.label == label })
	if i < 0 {
		return nil
	}
	o := s.operands[i]
	o.item.verify(s.Host.Effects())
	if !s.OpenOperand(o, key, hash) {
		s.DropOperand(o)
		return nil
	}
	return o
}

// OwnOperands returns the own operands of a space.
func (s *Store) OwnOperands(log *journal.Log) []*Operand {
	return slices.DeleteFunc(slices.Clone(s.operands), func(o *Operand) bool { return !o.isOwn || o.item.log != log })
}

// DropOperand removes an operand, also from the disk.
func (s *Store) DropOperand(o *Operand) {
	it := o.item
	s.eraseOperand(o)
	if it.download != nil {
		s.end(it.download)
	}
	it.blocks = blocks{}
	o.data, o.isDropped = nil, true
	delete(s.items, it.op)
	s.operands = slices.DeleteFunc(s.operands, func(x *Operand) bool { return x == o })
	s.Tasks.OperandChanged()
}

// operandBytes returns what some operands count against a limit. A partial copy counts with its full size.
func (s *Store) operandBytes(counts func(*Operand) bool) (total int) {
	for _, o := range s.operands {
		if counts(o) {
			total += o.item.weight()
		}
	}
	return total
}

func (o *Operand) isCopyIn(log *journal.Log) bool { return !o.isOwn && o.item.log == log }

// CopiedOperandBytes returns what the copies of a space count against their limit.
func (s *Store) CopiedOperandBytes(log *journal.Log) int {
	return s.operandBytes(func(o *Operand) bool { return o.isCopyIn(log) })
}

func (s *Store) isInUse(o *Operand) bool { return len(s.Tasks.Requesters(o)) > 0 }

// LimitOperands drops the copies of a space beyond a limit: first those that no job needs, and of each sort the least recently used.
func (s *Store) LimitOperands(log *journal.Log, limit int) {
	excess := s.CopiedOperandBytes(log) - limit
	for _, inUse := range [...]bool{false, true} {
		for _, o := range slices.Clone(s.operands) {
			if excess > 0 && o.isCopyIn(log) && s.isInUse(o) == inUse {
				excess -= o.item.weight()
				s.DropOperand(o)
			}
		}
	}
}

// KeepOperand returns the operand that a job names, of which the node may have nothing yet; FetchOperand gets the rest. It returns
// nil if a new copy does not fit within the limit beside those that other jobs need.
func (s *Store) KeepOperand(log *journal.Log, ref Ref, limit int) *Operand {
	o := s.findOperand(log, ref.Hash, ref.Size)
	if o != nil {
		o.item.verify(s.Host.Effects())
	}
	if o != nil && o.isOwn && !o.IsComplete() {
		s.DropOperand(o)
		o = nil
	}
	if o != nil {
		s.operands = append(slices.DeleteFunc(s.operands, func(x *Operand) bool { return x == o }), o)
		return o
	}
	room := limit - max(ref.Size, ChunkSize)
	if s.operandBytes(func(o *Operand) bool { return o.isCopyIn(log) && s.isInUse(o) }) > room {
		return nil
	}
	s.LimitOperands(log, room)
	return s.newOperand(log, ref.Hash, ref.Size)
}
