package device

import (
	"fmt"
	"math"
	"slices"
	"sync/atomic"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/run/submission"
)

// A device checks an input's arrays once and in place, with vector instructions, and leaves the wording of an error to package gpu.

// parse checks the header and the length of an input against the limits of a device.
func parse(kernel string, input []byte) (gpu.Input, error) {
	k, ok := gpu.FindLarge(kernel)
	if !ok {
		return gpu.Input{}, unknownKernel(kernel)
	}
	return k.Parse(input)
}

// check is the kernel's Check, but faster.
func (c cpu) check(kernel string, in gpu.Input) error {
	valid := true
	switch kernel {
	case gpu.MatMul:
		valid = allPieces(c.areFactors, in.Arrays, in.Operand)
	case gpu.CosineTopK:
		valid = allPieces(c.areVectors, in.Arrays, in.Operand)
	case gpu.PageRankStep:
		valid = sumOf(asWords(in.Arrays[:4*in.Fields[0]])) <= gpu.RankOne && c.hasValidEdges(in)
	case gpu.PageRank, gpu.BFS, gpu.Components:
		valid = c.hasValidEdges(in)
	}
	if !valid {
		return elementError(kernel, in)
	}
	return nil
}

// elementError returns the error of an input in which a device has found an invalid element.
func elementError(kernel string, in gpu.Input) error {
	k, _ := gpu.FindLarge(kernel)
	if err := k.Check(in); err != nil {
		return err
	}
	return fmt.Errorf("%s: the device refuses a valid input", kernel)
}

// allPieces reports whether all words of some arrays are valid. Large arrays are shared between cores.
func allPieces(valid func([]uint32) bool, arrays ...[]byte) bool {
	const size = 256 << 10
	total := 0
	for _, a := range arrays {
		total += len(a)
	}
	if total <= size { // sharing would take longer than the smallest jobs
		return !slices.ContainsFunc(arrays, func(a []byte) bool { return !valid(asWords(a)) })
	}
	var pieces [][]byte
	for _, a := range arrays {
		pieces = slices.AppendSeq(pieces, slices.Chunk(a, size))
	}
	var invalid atomic.Bool
	submission.Share(len(pieces), total, func(i int) {
		if !valid(asWords(pieces[i])) {
			invalid.Store(true)
		}
	})
	return !invalid.Load()
}

func (c cpu) areFactors(floats []uint32) bool { return c.withinMagnitudes(floats, 0x1p-20, 0x1p20) }

func (c cpu) areVectors(floats []uint32) bool { return c.withinMagnitudes(floats, 0x1p-20, 0x1p10) }

// withinMagnitudes reports whether each of the floats, given as bits, is zero or has a magnitude from low to high.
// Without their signs, floats are ordered like their bits, and infinities and NaNs come last.
func (c cpu) withinMagnitudes(floats []uint32, low, high float32) bool {
	least, greatest := c.ops.Bounds(floats, 1<<31-1)
	return greatest == 0 || least >= math.Float32bits(low) && greatest <= math.Float32bits(high)
}

func (c cpu) hasValidEdges(in gpu.Input) bool {
	return allPieces(func(ends []uint32) bool {
		_, greatest := c.ops.Bounds(ends, math.MaxUint32)
		return greatest < in.Fields[0]
	}, in.Ends())
}

func sumOf(words []uint32) (sum uint64) {
	for _, w := range words {
		sum += uint64(w)
	}
	return sum
}
