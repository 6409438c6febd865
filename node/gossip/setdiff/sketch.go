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

// cachedCells is the number of cells that most pulls need. They take 2 KiB and decode about 80 differences.
const cachedCells = 128

// lookahead is how many times the requested cells a long prefix holds once it has proved too short. The rounds of a pull
// ask for more and more cells, and a pass over the set costs only the logarithm of their number for each operation. The
// first long prefix has no spare cells, since a pull that only catches up usually needs one round.
const lookahead = 4

// Sketch is the infinite sequence of cells of one set under one salt. Prefixes of it are computed on first use and then
// updated incrementally, so the set is read once for each size of prefix, however many pulls there are.
type Sketch struct {
	Salt  uint64
	short prefix // cachedCells cells
	long  prefix // empty until a pull needs more; at most wire.MaxCells, which take 128 KiB
}

// prefix is the first cells of the first operations of a set.
type prefix struct {
	cells   []wire.Cell
	covered uint32 // operations
}

// Cells returns the cells [from, to) of the first n operations, and the number of operations to charge as hashed: the new
// ones up to cachedCells cells, and all n beyond that. n must not decrease between calls.
func (s *Sketch) Cells(set Set, n uint32, from, to int) (cells []wire.Cell, hashed uint32) {
	p, size, hashed := &s.short, cachedCells, n-s.short.covered
	if to > cachedCells {
		p, size, hashed = &s.long, to, n
		if p.cells != nil {
			size = max(to, min(lookahead*to, wire.MaxCells))
		}
	}
	if p.cells == nil || len(p.cells) < to {
		*p = prefix{cells: make([]wire.Cell, size)}
	}
	p.extend(set, n, s.Salt)
	return slices.Clone(p.cells[from:to]), hashed
}

// batchOps is how many operations extend works on at a time.
const batchOps = 64

// extend adds the operations up to the n-th. The work on one operation is a chain of dependent loads and arithmetic,
// so it interleaves a batch of operations to hide their latency.
func (p *prefix) extend(set Set, n uint32, salt uint64) {
	var ids [batchOps]*op.ID
	var cursors [batchOps]cellCursor
	for p.covered < n {
		active := int(min(n-p.covered, batchOps))
		for i := range active {
			ids[i] = &set.Op(p.covered).ID
			p.covered++
		}
		for i, id := range ids[:active] {
			cursors[i] = newCellCursor(Short(salt, id), 1)
		}
		for active > 0 {
			for i := range active {
				cursors[i].step(p.cells)
			}
			active = len(slices.DeleteFunc(cursors[:active], func(w cellCursor) bool { return w.at >= len(p.cells) }))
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
