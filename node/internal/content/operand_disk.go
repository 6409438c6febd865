package content

import (
	"encoding/hex"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// An own operand has these records, in which ID is its operandID in hexadecimal:
//
//	operand/ID    the operandHead, as CBOR
//	operand/ID/N  block N: the list for 0, and otherwise a chunk
//
// They are written in one strict commit. A copy has the same records among the journal's caches, so they are the first to go when
// the disk fills up, and it writes them as they arrive. None needs a checksum: the id covers the head, the head the list, and
// the list the chunks. Older releases ignore these keys.
const operandPrefix = "operand/"

// saveInterval is the longest time for which a chunk of a copy is only in memory.
const saveInterval = time.Second

type operandHead struct {
	Space op.SpaceID `cbor:"0,keyasint"`
	Hash  digest     `cbor:"1,keyasint"` // of the list
	Size  uint32     `cbor:"2,keyasint"`
	Label digest     `cbor:"3,keyasint,omitzero"`
}

// operandDisk is the state of an operand on the disk.
type operandDisk struct {
	hasRecords bool // some may be on the disk
	hasList    bool // the head and the list have been written

	saveAt time.Duration // of a copy: when it writes its next chunks

	commit uint64        // of an own one, until the disk has answered
	stored []func(error) // they wait for that
}

func (o *Operand) headKey() string { return operandPrefix + hex.EncodeToString(o.item.op[:]) }

func (o *Operand) blockKey(number int) string { return o.headKey() + "/" + strconv.Itoa(number) }

// records returns the records of some chunks, after those of the head and the list unless they have been written.
func (o *Operand) records(indexes []int) (all []step.Record) {
	it := o.item
	if !o.hasList {
		h := operandHead{Space: it.log.ID, Hash: it.Claim.Hash, Size: it.Claim.Size, Label: o.label}
		all = []step.Record{{Key: o.headKey(), Value: codec.Encode(h)}, {Key: o.blockKey(0), Value: it.list}}
	}
	for _, i := range indexes {
		all = append(all, step.Record{Key: o.blockKey(i + 1), Value: it.chunks[i]})
	}
	return all
}

func (s *Store) writeOwnOperand(o *Operand) {
	indexes := make([]int, len(o.item.chunks))
	for i := range indexes {
		indexes[i] = i
	}
	o.commit = s.Host.Journal().WriteContent(o.records(indexes), nil, true, s.Host.Effects())
	o.hasRecords, o.hasList = true, true
	s.committing = append(s.committing, o)
}

// whenStored calls a function once the disk has answered the commit of an own operand.
func (o *Operand) whenStored(then func(error)) {
	if o.commit == 0 {
		then(nil)
		return
	}
	o.stored = append(o.stored, then)
}

// onOperandCommitted takes the result of any of the node's commits.
func (s *Store) onOperandCommitted(in *step.Committed) {
	i := slices.IndexFunc(s.committing, func(o *Operand) bool { return o.commit == in.ID })
	if i < 0 {
		return
	}
	o := s.committing[i]
	s.committing = slices.Delete(s.committing, i, i+1)
	var err error
	if in.Err != 0 {
		err = step.DenyStorage.Errorf("the operand could not be saved: %v", in.Err)
		o.hasRecords = false
	}
	if err != nil && !o.isDropped {
		s.DropOperand(o)
	}
	for _, then := range o.stored {
		then(err)
	}
	o.commit, o.stored = 0, nil
}

// saveCopy writes the chunks of a copy that are only in memory. While the budget has no room, they wait for the next call.
func (s *Store) saveCopy(o *Operand) {
	it := o.item
	if o.isOwn || it.list == nil || len(it.unsaved) == 0 && o.hasList {
		return
	}
	o.saveAt = s.Host.Now() + saveInterval
	if s.Host.Journal().CacheBlocks(o.records(it.unsaved), s.Host.Effects()) {
		o.hasRecords, o.hasList = true, true
		it.unsaved = nil
	}
}

// eraseOperand deletes an operand's records.
func (s *Store) eraseOperand(o *Operand) {
	if !o.hasRecords {
		return
	}
	o.hasRecords, o.hasList = false, false
	keys := []string{o.headKey()}
	for number := range chunksIn(o.Size()) + 1 {
		keys = append(keys, o.blockKey(number))
	}
	s.deleteOperandRecords(keys, o.isOwn)
}

func (s *Store) deleteOperandRecords(keys []string, isOwn bool) {
	switch j, out := s.Host.Journal(), s.Host.Effects(); {
	case len(keys) == 0:
	case isOwn:
		j.WriteContent(nil, keys, false, out)
	default:
		j.DropCaches(keys, out)
	}
}

// RestoreOperands takes the operands that a boot found on the disk. Chunks are verified when they are first used.
func (s *Store) RestoreOperands(disk []step.Record) {
	if feature.Operands.InSchema(s.Host.Schema()) {
		s.restoreOperands(disk, "")
		s.restoreOperands(disk, cachePrefix)
	}
}

// restoreOperands restores the own operands or, with cachePrefix, the copies. It deletes records without an intact head. An own
// operand of a space that this boot does not replicate stays as it is.
func (s *Store) restoreOperands(disk []step.Record, prefix string) {
	isOwn := prefix == ""
	var o *Operand // of the last head; its blocks follow it
	var headKey string
	var isForeign bool
	var garbage []string
	for _, r := range disk {
		key, ok := strings.CutPrefix(r.Key, prefix)
		if !ok || !strings.HasPrefix(key, operandPrefix) {
			continue
		}
		name, number, isBlock := strings.Cut(key[len(operandPrefix):], "/")
		if !isBlock {
			headKey = name
			o, isForeign = s.restoreOperandHead(name, r.Value, isOwn)
		}
		switch {
		case name == headKey && isForeign && isOwn:
		case name != headKey || o == nil, isBlock && !o.restoreBlock(number, r.Value):
			garbage = append(garbage, key)
		}
	}
	s.deleteOperandRecords(garbage, isOwn)
}

// restoreOperandHead adds the operand of a head. It returns nil if that is damaged, is of a copy of an own operand, or is foreign: of a
// space that the node does not replicate.
func (s *Store) restoreOperandHead(name string, value []byte, isOwn bool) (o *Operand, isForeign bool) {
	var h operandHead
	id, ok := parseID(name)
	if !ok || cbor.Unmarshal(value, &h) != nil || h.Size > MaxOperand || id != operandID(h.Space, h.Hash, int(h.Size)) {
		return nil, false
	}
	log := s.Host.Journal().Log(h.Space)
	if log == nil || s.items[id] != nil {
		return nil, log == nil
	}
	o = s.newOperand(log, h.Hash, int(h.Size))
	o.isOwn, o.label, o.hasRecords = isOwn, h.Label, true
	return o, false
}

// restoreBlock takes a block from the disk, and reports whether the operand has one with that number. A damaged one is left out, and
// the next download replaces its record.
func (o *Operand) restoreBlock(numeral string, block []byte) bool {
	it := o.item
	number, err := strconv.Atoi(numeral)
	switch {
	case err != nil || number != 0 && !it.isChunk(number):
		return false
	case number == 0 && it.isList(block):
		it.list, o.hasList = block, true
	case number > 0 && len(block) == it.blockSize(number) && it.chunks[number-1] == nil:
		it.chunks[number-1] = block
		it.held++
		it.unchecked = true
	}
	return true
}
