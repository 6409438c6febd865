// Package gpu defines the compute kernels. Each has an input layout, a reference implementation in plain Go, WGSL
// source, and a way to compare outputs. The package uses no cgo and starts no processes. A device must not use a
// Reference as its implementation, since the Reference is what checks it.
package gpu

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
	"strings"
)

// MaxInput is the maximum input size of any kernel, in bytes.
const MaxInput = 8<<20 + 64

// Kernel is a function from bytes to bytes that must give the same result on every device. All integers in inputs and
// outputs are little-endian.
type Kernel struct {
	Name   string
	About  string // one line: what it computes, and its input and output layout
	Unit   string // the unit in which work is counted
	Floats bool   // uses floating point, so a device that rounds differently gives other bits
	Model  []byte // the ONNX model that it uses, or nil

	// Work validates an input and returns the amount of work, which depends only on the input.
	Work func(input []byte) (uint64, error)
	// Reference defines the kernel's result, in the simplest single-threaded code. It returns the same errors as Work.
	Reference func(input []byte) (output []byte, work uint64, err error)
	// Lower translates an input into a program for a WebGPU device. It returns the same errors as Work.
	Lower func(input []byte) (*Program, error)
	// Variants lists all ways to lower an input. The first is Direct, whose Lower is the one above.
	Variants []Variant
	// Random generates a valid input of about size numbers (messages, for chat.classify), within the kernel's limits.
	Random func(r *rand.Rand, size int) []byte

	Compare Comparator
	// Close reports whether got differs from the Reference's output want by no more than the rounding that WGSL allows: fused
	// multiply-adds, regrouped sums and any rounding mode. It is set exactly if Floats is.
	Close func(input, got, want []byte) bool
}

// Comparator decides whether two outputs of a kernel are equivalent.
type Comparator struct {
	Name string
	Same func(a, b []byte) bool
}

// Exact compares bytes. It is for kernels that are bit-exact on every device that passed its self-test.
func Exact() Comparator { return Comparator{"exact", bytes.Equal} }

// Program is one job for a WebGPU device: buffers, and a sequence of dispatches over them.
type Program struct {
	Source  string // WGSL
	Buffers []Buffer
	Passes  []Pass
	Output  int // index of the buffer that starts with the result
	Size    int // size of the result in bytes

	// UniformSource, if not empty, is a faster Source with the same result, which binds some buffers as uniforms. A
	// device that uses it must create the buffers with uniform usage too.
	UniformSource string
}

// withBothSources wraps a Lower whose shader may declare uniforms, so that its Source needs only storage buffers.
func withBothSources(lower func([]byte) (*Program, error)) func([]byte) (*Program, error) {
	return func(input []byte) (*Program, error) {
		p, err := lower(input)
		if err == nil {
			p.UniformSource, p.Source = p.Source, strings.ReplaceAll(p.Source, "var<uniform>", "var<storage, read>")
		}
		return p, err
	}
}

// Buffer is a storage buffer. It holds Data, followed by zeros up to Size bytes.
type Buffer struct {
	Data []byte
	Size int
}

// Pass is one dispatch of an entry point. Bind[i] is the index of the buffer bound to @group(0) @binding(i), or None if the
// entry point does not use that binding. A device should put all of a program's dispatches in one WebGPU compute pass,
// because Metal limits the number of those.
type Pass struct {
	Entry  string
	Bind   []int
	Groups [3]uint32
}

// None marks a binding that an entry point does not use.
const None = -1

// Find returns the kernel with the given name.
func Find(name string) (Kernel, bool) {
	for _, k := range All() {
		if k.Name == name {
			return k, true
		}
	}
	return Kernel{}, false
}

// InputError describes an invalid job input. It is the same on every device. Nodes receive its text, which therefore
// enters digests.
type InputError struct{ Kernel, What string }

func (e *InputError) Error() string { return e.Kernel + ": " + e.What }

func inputErrorf(kernel, format string, args ...any) error {
	return &InputError{kernel, fmt.Sprintf(format, args...)}
}

// readHeader reads count leading integers, and also returns the rest of the input.
func readHeader(kernel string, input []byte, count int) (h []uint32, rest []byte, err error) {
	if len(input) > MaxInput {
		return nil, nil, inputErrorf(kernel, "the input has %d bytes; at most %d are allowed", len(input), MaxInput)
	}
	if len(input) < 4*count {
		return nil, nil, inputErrorf(kernel, "the input has %d bytes; its header alone takes %d", len(input), 4*count)
	}
	return decodeWords(input[:4*count]), input[4*count:], nil
}

// checkRange checks that a header field is between low and high, inclusive.
func checkRange(kernel, name string, v, low, high uint32) error {
	if v < low || v > high {
		return inputErrorf(kernel, "%s is %d; it must be %d to %d", name, v, low, high)
	}
	return nil
}

// checkLength checks that the data after the header has the length that the header implies.
func checkLength(kernel string, rest []byte, want uint64) error {
	if uint64(len(rest)) != want {
		return inputErrorf(kernel, "%d bytes follow the header; it announces %d", len(rest), want)
	}
	return nil
}

// decodeWords decodes little-endian 32-bit integers.
func decodeWords(b []byte) []uint32 {
	w := make([]uint32, len(b)/4)
	for i := range w {
		w[i] = binary.LittleEndian.Uint32(b[4*i:])
	}
	return w
}

// encodeWords encodes and concatenates lists of 32-bit integers.
func encodeWords(lists ...[]uint32) []byte {
	n := 0
	for _, l := range lists {
		n += 4 * len(l)
	}
	b := make([]byte, 0, n)
	for _, l := range lists {
		for _, v := range l {
			b = binary.LittleEndian.AppendUint32(b, v)
		}
	}
	return b
}

// workgroups returns the number of workgroups of the given size needed to cover n items.
func workgroups(n, size uint32) uint32 { return (n + size - 1) / size }

// padRows widens the rows of a row-major matrix from width to stride bytes, and extends it to the given number of rows,
// with zeros. It returns matrix itself if nothing is to be added.
func padRows(matrix []byte, width, stride, rows int) []byte {
	if width == stride && len(matrix) == stride*rows {
		return matrix
	}
	padded := make([]byte, stride*rows)
	for i := range len(matrix) / width {
		copy(padded[i*stride:], matrix[i*width:(i+1)*width])
	}
	return padded
}
