package device

import (
	"fmt"
	"math"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// The CPU checks an input's arrays in place, with vector instructions, and leaves the wording of an error to package gpu.

// elementError returns the error of an input in which the CPU has found an invalid element.
func elementError(kernel string, input []byte) error {
	k, _ := gpu.Find(kernel)
	if _, err := k.Work(input); err != nil {
		return err
	}
	return fmt.Errorf("%s: the CPU refuses a valid input", kernel)
}

// withinMagnitudes reports whether each of the floats, given as bits, is zero or has a magnitude from low to high.
// Without their signs, floats are ordered like their bits, and infinities and NaNs come last.
func (c cpu) withinMagnitudes(floats []uint32, low, high float32) bool {
	least, greatest := c.ops.Bounds(floats, 1<<31-1)
	return greatest == 0 || least >= math.Float32bits(low) && greatest <= math.Float32bits(high)
}

// readGraph returns the header and the edges of a graph kernel's input. The edges may share the input's memory.
func (c cpu) readGraph(kernel string, input []byte) (header []uint32, g gpu.EdgeList, err error) {
	header, arrays, err := gpu.Header(kernel, input)
	if err != nil {
		return nil, g, err
	}
	nodes, edges := header[0], int(header[1])
	ends := asWords(arrays[len(arrays)-8*edges:])
	if _, greatest := c.ops.Bounds(ends, math.MaxUint32); greatest >= nodes {
		return nil, g, elementError(kernel, input)
	}
	return header, gpu.EdgeList{Nodes: nodes, From: ends[:edges], To: ends[edges:]}, nil
}
