package bench

import (
	"bytes"
	"encoding/binary"
	"math/rand/v2"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

// maxReferenceWork is the work of a task's largest product, for which the reference takes seconds.
const maxReferenceWork = 1 << 30

// sampledLines is how many rows, and how many columns, of a larger product the reference computes.
const sampledLines = 48

// expected is the right output of a job.
type expected struct {
	output []byte // the reference's, or for a large product the CPU device's

	// A large product also has a sample: the reference's elements where some rows cross some columns.
	rows, columns []int
	width         int // of the product
	sample        []byte
}

// isEqual reports whether an output has the expected bits. The sample also catches a fault that a device shares with the CPU's.
func (e expected) isEqual(got []byte) bool {
	return bytes.Equal(got, e.output) && bytes.Equal(submatrix(got, 4, e.width, e.rows, e.columns), e.sample)
}

func isProduct(kernel string) bool { return kernel == gpu.MatMul || kernel == gpu.MatMulInt8 }

// expectLargeProduct computes the sample as a product of its own, of those rows of A and those columns of B.
func expectLargeProduct(k gpu.Kernel, input []byte) (e expected, err error) {
	if e.output, err = device.NewCPU().Do(k.Name, input); err != nil {
		return e, err
	}
	in, err := k.Parse(input)
	if err != nil {
		return e, err
	}
	m, depth, n := int(in.Fields[0]), int(in.Fields[1]), int(in.Fields[2])
	r := rand.New(rand.NewPCG(4, 8))
	e.rows, e.columns, e.width = sampleLines(m, r), sampleLines(n, r), n
	element, steps := len(in.Arrays)/(m*depth), make([]int, depth)
	for i := range steps {
		steps[i] = i
	}
	var header []byte
	for _, side := range []int{len(e.rows), depth, len(e.columns)} {
		header = binary.LittleEndian.AppendUint32(header, uint32(side))
	}
	a, b := submatrix(in.Arrays, element, depth, e.rows, steps), submatrix(in.Operand, element, n, steps, e.columns)
	e.sample, _, err = k.Reference(slices.Concat(header, a, b))
	return e, err
}

// sampleLines returns the first and the last of some lines, where tiles are cut off, and others at random.
func sampleLines(count int, r *rand.Rand) []int {
	lines := append(r.Perm(count)[:min(count, sampledLines-2)], 0, count-1)
	slices.Sort(lines)
	return slices.Compact(lines)
}

// submatrix returns the elements in some rows and columns of a row-major matrix.
func submatrix(matrix []byte, element, width int, rows, columns []int) (part []byte) {
	for _, i := range rows {
		for _, j := range columns {
			part = append(part, matrix[element*(i*width+j):][:element]...)
		}
	}
	return part
}
