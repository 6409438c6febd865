package gpu

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math/rand/v2"
)

// Kernel is a function from bytes to bytes that must give the same result on every device. All integers in inputs and
// outputs are little-endian.
type Kernel struct {
	Name   string
	About  string // one line: what it computes, and its input and output layout
	Unit   string // the unit in which work is counted
	Floats bool   // uses floating point, so a device that rounds differently gives other bits
	Model  []byte // the ONNX model that it uses, or nil

	IsCustom bool // a Custom defines it

	// Parse checks an input's header and length. It neither copies nor reads the arrays.
	Parse func(input []byte) (Input, error)
	// ParseWith is Parse for an input in two pieces: its operand, and all that precedes it. It is nil if the kernel has no operand.
	ParseWith func(head, operand []byte) (Input, error)
	// Check checks the elements of an input's arrays, in place. It is nil if all values are valid.
	Check func(Input) error
	// Reference defines the kernel's result, in the simplest single-threaded code. It returns the same errors as Work.
	Reference func(input []byte) (output []byte, work uint64, err error)
	// Variants lists the ways to compute the kernel on a WebGPU device. The first is Direct.
	Variants []Variant
	// Random generates a valid input of about size numbers (messages, for chat.classify), within the kernel's limits.
	Random func(r *rand.Rand, size int) []byte

	Compare Comparator
	// Close reports whether got differs from the Reference's output want by no more than the rounding that WGSL allows: fused
	// multiply-adds, regrouped sums and any rounding mode. It is set exactly if Floats is.
	Close func(input, got, want []byte) bool
}

// Work validates an input and returns the amount of work, which depends only on the input.
func (k Kernel) Work(input []byte) (uint64, error) {
	in, err := k.Parse(input)
	if err == nil && k.Check != nil {
		err = k.Check(in)
	}
	if err != nil {
		return 0, err
	}
	return in.Work, nil
}

// Comparator decides whether two outputs of a kernel are equivalent. It is data and not a function, because nodes of any
// release must compare alike, also when they check another's evidence.
type Comparator struct {
	Name      string
	Tolerance float64
}

// Exact compares bytes. It is for kernels that are bit-exact on every device that passed its self-test.
func Exact() Comparator { return Comparator{Name: "exact"} }

// Tolerance compares lists of f32, whose elements may differ by that much. A device must stay within half of it from the
// Reference, so that any two devices agree.
func Tolerance(absolute float64) Comparator { return Comparator{"tolerance", absolute} }

// Same reports whether two outputs are equivalent. NaN is near only to the same bits.
func (c Comparator) Same(a, b []byte) bool {
	if c.Tolerance == 0 || len(a) != len(b) || len(a)%4 != 0 {
		return bytes.Equal(a, b)
	}
	for at := 0; at < len(a); at += 4 {
		x, y := binary.LittleEndian.Uint32(a[at:]), binary.LittleEndian.Uint32(b[at:])
		if x != y && !within(x, y, c.Tolerance) {
			return false
		}
	}
	return true
}

// InputError describes an invalid job input. It is the same on every device. Nodes receive its text, which therefore
// enters digests.
type InputError struct{ Kernel, What string }

func (e *InputError) Error() string { return e.Kernel + ": " + e.What }

func inputErrorf(kernel, format string, args ...any) error {
	return &InputError{kernel, fmt.Sprintf(format, args...)}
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
