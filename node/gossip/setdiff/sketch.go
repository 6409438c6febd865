// Package setdiff finds which operations one end has and another lacks, using a rateless IBLT (Yang, Gilad, Alizadeh,
// SIGCOMM 2024) or range-based reconciliation (Meyer, SRDS 2023). Both terminate within fixed bounds whatever the other
// end sends (I11). The package must not send anything itself.
package setdiff

import (
	"encoding/binary"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Set is an append-only list of operations, such as a journal's log.
type Set interface {
	Op(index uint32) *op.Operation
}

// Short returns the short id of an operation under a salt. Ids are hashes and cannot be chosen, so two that were
// brute-forced to collide under one salt do not collide under the next.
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

// cachedCells is the number of cells that a sketch caches. They take 2 KiB and decode about 80 differences.
const cachedCells = 128

// Sketch is the infinite sequence of cells of one set under one salt. The first cells are cached on first use and then
// updated incrementally. Later cells cost a pass over the set.
type Sketch struct {
	Salt    uint64
	prefix  []wire.Cell
	covered uint32 // operations in the prefix
}

// Cells returns the cells [from, to) of the first n operations, and the number of operations that it had to hash. n
// must not decrease between calls.
func (s *Sketch) Cells(set Set, n uint32, from, to int) (cells []wire.Cell, hashed uint32) {
	if to > cachedCells {
		cells = make([]wire.Cell, to)
		s.add(cells, set, 0, n)
		return cells[from:], n
	}
	if s.prefix == nil {
		s.prefix = make([]wire.Cell, cachedCells)
	}
	s.add(s.prefix, set, s.covered, n)
	hashed, s.covered = n-s.covered, n
	return slices.Clone(s.prefix[from:to]), hashed
}

func (s *Sketch) add(cells []wire.Cell, set Set, from, to uint32) {
	for i := from; i < to; i++ {
		for w := newCellCursor(Short(s.Salt, &set.Op(i).ID), 1); w.at < len(cells); {
			w.step(cells)
		}
	}
}

// cellCursor iterates over the cells to which one short id maps. It maps to cell i with probability about 1/(1+i/2).
type cellCursor struct {
	item   wire.Cell
	random uint64
	at     int
}

func newCellCursor(short uint64, count uint8) cellCursor {
	return cellCursor{item: wire.Cell{Sum: short, Check: checksum(short), Count: count}, random: short}
}

// step adds the item to the current cell and advances to the next. Each floating-point operation here rounds
// identically on all machines, and none can be fused.
func (w *cellCursor) step(cells []wire.Cell) {
	c := &cells[w.at]
	c.Sum, c.Check, c.Count = c.Sum^w.item.Sum, c.Check^w.item.Check, c.Count+w.item.Count
	w.random = mix(w.random)
	gap := (float64(w.at) + 1.5) * (1<<26/math.Sqrt(float64(w.random>>12+1)) - 1)
	w.at += 1 + int(min(gap, wire.MaxCells))
}
