// Package setdiff finds which operations one end has and another lacks: by a rateless IBLT (Yang, Gilad, Alizadeh, SIGCOMM 2024)
// or by ranges (Meyer, SRDS 2023). Whatever the other end says, both end within bounds (I11). It must not send anything.
package setdiff

import (
	"encoding/binary"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Set is a list of operations that only grows, as a journal's log does.
type Set interface {
	Op(index uint32) *op.Operation
}

// Short is the short id of an operation under a salt. Ids are hashes, which nobody chooses: two that were ground to collide
// under one salt do not under the next.
func Short(salt uint64, id *op.ID) uint64 {
	for i := 0; i < len(id); i += 8 {
		salt = mix(salt ^ binary.LittleEndian.Uint64(id[i:]))
	}
	return salt
}

// mix is a step of SplitMix64 (Steele, Lea, Flood 2014).
func mix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}

func checksum(short uint64) uint32 { return uint32(mix(^short)) }

// cached is how many cells a sketch keeps, in 2 KiB: enough for some 80 differences.
const cached = 128

// Sketch is the endless row of cells of one set under one salt. Its first cells are kept from their first use on, and cost only
// the operations that came since the last; those behind them cost a pass over the set.
type Sketch struct {
	Salt   uint64
	prefix []wire.Cell
	covers uint32 // operations in the prefix
}

// Cells gives the cells [from, to) of the first n operations, and how many operations it had to hash. Between calls n must not fall.
func (s *Sketch) Cells(set Set, n uint32, from, to int) (cells []wire.Cell, hashed uint32) {
	if to > cached {
		cells = make([]wire.Cell, to)
		s.add(cells, set, 0, n)
		return cells[from:], n
	}
	if s.prefix == nil {
		s.prefix = make([]wire.Cell, cached)
	}
	s.add(s.prefix, set, s.covers, n)
	hashed, s.covers = n-s.covers, n
	return slices.Clone(s.prefix[from:to]), hashed
}

func (s *Sketch) add(cells []wire.Cell, set Set, from, to uint32) {
	for i := from; i < to; i++ {
		for w := newWalk(Short(s.Salt, &set.Op(i).ID), 1); w.at < len(cells); {
			w.step(cells)
		}
	}
}

// walk takes one short id through its cells: cell i has it with a chance of about 1/(1+i/2).
type walk struct {
	item   wire.Cell
	random uint64
	at     int
}

func newWalk(short uint64, count uint8) walk {
	return walk{item: wire.Cell{Sum: short, Check: checksum(short), Count: count}, random: short}
}

// step adds the item to its cell, and goes to the next one. Each of these operations on floats is rounded
// alike on all machines, and none can be fused.
func (w *walk) step(cells []wire.Cell) {
	c := &cells[w.at]
	c.Sum, c.Check, c.Count = c.Sum^w.item.Sum, c.Check^w.item.Check, c.Count+w.item.Count
	w.random = mix(w.random)
	gap := (float64(w.at) + 1.5) * (1<<26/math.Sqrt(float64(w.random>>12+1)) - 1)
	w.at += 1 + int(min(gap, wire.MaxCells))
}
