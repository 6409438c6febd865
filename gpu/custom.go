package gpu

import (
	"errors"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"
)

// Custom defines a compute kernel of another program. Its input is a header of u32 fields, followed by data. The functions
// must be deterministic and safe for concurrent use, and must not change their arguments.
type Custom struct {
	Name   string // lower-case letters, digits, '.', '_' and '-', as in "softmax.f32"
	Fields int    // the number of fields in the header, up to MaxParams

	// Sizes says what a header means, or why it is invalid.
	Sizes func(header []uint32) (Sizes, error)
	// Check refuses invalid elements in the data. It may be nil.
	Check func(header []uint32, data []byte) error
	// Reference defines the output of a valid input. It is also what the CPU device runs.
	Reference func(header []uint32, data []byte) []byte
	// WGSL has the entry point main, which must use exactly these bindings of group 0: the header as a uniform at 0, the data at
	// 1, and the output at 2, which starts as zeros. An empty header or empty data has none. A buffer may be longer than its content.
	WGSL string
	// Random generates a valid input of about size numbers, for the self-test, the benchmark and the workloads.
	Random func(r *rand.Rand, size int) (header []uint32, data []byte)

	// Compare is Exact() or a Tolerance. Nodes compare the results of tasks with it.
	Compare Comparator
}

// Sizes is what follows from the header of a Custom kernel's input.
type Sizes struct {
	Data, Output int       // sizes in bytes; each has at most 8 MiB
	Workgroups   [3]uint32 // of the dispatch, each up to 65,535; 0 means 1
	Work         uint64    // which decides the job's virtual time; 0 means the words of the data and the output
}

const (
	maxCustomBytes = 8 << 20 // what a task can carry
	maxWorkgroups  = 65535   // WebGPU's default limit for each dimension of a dispatch
)

// isValidName reports whether a name is safe in lists of words and in a device profile.
func isValidName(name string) bool {
	const letters = "abcdefghijklmnopqrstuvwxyz"
	return len(name) <= 64 && strings.IndexAny(name, letters) == 0 && strings.Trim(name, letters+"0123456789._-") == ""
}

// validate checks the fields, without calling the functions.
func (c Custom) validate() error {
	isTolerance := c.Compare.Tolerance > 0 && !math.IsInf(c.Compare.Tolerance, 0)
	switch {
	case !isValidName(c.Name):
		return fmt.Errorf("set Name to a letter and up to 63 more of a-z, 0-9, '.', '_' and '-', not %q", c.Name)
	case c.Sizes == nil:
		return errors.New("set Sizes")
	case c.Reference == nil:
		return errors.New("set Reference")
	case c.WGSL == "":
		return errors.New("set WGSL")
	case c.Random == nil:
		return errors.New("set Random")
	case c.Fields < 0 || c.Fields > MaxParams:
		return fmt.Errorf("set Fields to 0 to %d, not %d", MaxParams, c.Fields)
	case c.Compare != Exact() && !isTolerance:
		return errors.New("set Compare to gpu.Exact(), or to gpu.Tolerance of a finite number above 0")
	}
	return nil
}

// customKernel calls a Custom's functions, and reports their faults to its Set.
type customKernel struct {
	Custom
	set *Set
}

func (c customKernel) kernel() Kernel {
	k := Kernel{
		Name: c.Name, Unit: "units", IsCustom: true,
		Parse: c.parse, Reference: c.reference, Random: c.random, Compare: c.Compare,
		Variants: []Variant{form(Direct, [3]uint32{}, c.WGSL, c.lower)},
	}
	if c.Check != nil {
		k.Check = c.check
	}
	if c.Compare.Tolerance > 0 {
		k.Floats = true
		// Two outputs that are each within half of the tolerance agree within the whole.
		k.Close = func(_, got, want []byte) bool { return Tolerance(c.Compare.Tolerance/2).Same(got, want) }
	}
	return k
}

// call runs one of the user's functions, and turns its panic into a fault.
func (c customKernel) call(function string, f func()) (err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = c.set.Fail(c.Name, fmt.Errorf("%s panicked%s: %v", function, panicSite(), cause))
		}
	}()
	f()
	return nil
}

func (c customKernel) sizes(header []uint32) (s Sizes, err error) {
	var invalid error
	if err := c.call("Sizes", func() { s, invalid = c.Sizes(header) }); err != nil {
		return s, err
	}
	switch {
	case invalid != nil:
		return s, inputErrorf(c.Name, "%v", invalid)
	case s.Data < 0 || s.Data > maxCustomBytes:
		return s, inputErrorf(c.Name, "the data would have %d bytes; at most %d are allowed", s.Data, maxCustomBytes)
	case s.Output < 1 || s.Output > maxCustomBytes:
		return s, inputErrorf(c.Name, "the output would have %d bytes; it must have 1 to %d", s.Output, maxCustomBytes)
	case slices.Max(s.Workgroups[:]) > maxWorkgroups:
		return s, inputErrorf(c.Name, "the job would need %v workgroups; at most %d in each dimension are allowed", s.Workgroups, maxWorkgroups)
	}
	return s, nil
}

func (c customKernel) parse(input []byte) (Input, error) {
	header, data, err := readHeader(c.Name, input, c.Fields)
	if err != nil {
		return Input{}, err
	}
	s, err := c.sizes(header)
	if err != nil {
		return Input{}, err
	}
	if s.Work == 0 {
		s.Work = uint64(s.Data+s.Output+3) / 4
	}
	return Input{Fields: header, Arrays: data, Work: s.Work, sizes: s}, checkLength(c.Name, len(data), uint64(s.Data))
}

func (c customKernel) check(in Input) error {
	var invalid error
	err := c.call("Check", func() { invalid = c.Check(in.Fields, in.Arrays) })
	if invalid != nil {
		return inputErrorf(c.Name, "%v", invalid)
	}
	return err
}

// validInput parses and checks an input.
func (c customKernel) validInput(input []byte) (Input, error) {
	in, err := c.parse(input)
	if err == nil && c.Check != nil {
		err = c.check(in)
	}
	return in, err
}

func (c customKernel) reference(input []byte) (output []byte, work uint64, err error) {
	in, err := c.validInput(input)
	if err != nil {
		return nil, 0, err
	}
	if err := c.call("Reference", func() { output = c.Reference(in.Fields, in.Arrays) }); err != nil {
		return nil, 0, err
	}
	if len(output) != in.sizes.Output {
		return nil, 0, c.set.Fail(c.Name, fmt.Errorf("for the header %v, Reference returned %d bytes, but Sizes announces %d", in.Fields, len(output), in.sizes.Output))
	}
	if c.Compare.Tolerance > 0 && len(output)%4 != 0 {
		return nil, 0, c.set.Fail(c.Name, fmt.Errorf("a tolerance is for a list of f32, but the output has %d bytes", len(output)))
	}
	return output, in.Work, nil
}

// random returns an invalid input only after a fault.
func (c customKernel) random(r *rand.Rand, size int) []byte {
	var header []uint32
	var data []byte
	if c.call("Random", func() { header, data = c.Random(r, max(size, 1)) }) != nil {
		return []byte{0}
	}
	input := append(encodeWords(header), data...)
	if len(header) != c.Fields {
		c.set.Fail(c.Name, fmt.Errorf("the header from Random has %d fields, but Fields is %d", len(header), c.Fields))
	} else if _, err := c.validInput(input); err != nil {
		c.set.Fail(c.Name, fmt.Errorf("for the size %d, Random returned an invalid input: %v", size, err))
	}
	return input
}

func (c customKernel) lower(in Input) *Program {
	s := in.sizes
	pass := Pass{Entry: "main", Bind: Whole(0, 1)}
	for i, count := range s.Workgroups {
		pass.Groups[i] = max(count, 1)
	}
	if c.Fields > 0 {
		pass.Params = in.Fields
	}
	if s.Data == 0 {
		pass.Bind[0].Buffer = None
	}
	size := roundUp(s.Output, 4)
	p := &Program{Buffers: []Buffer{paddedRows(in.Arrays, s.Data, roundUp(s.Data, 4)), {Size: size}}, Passes: []Pass{pass}, Output: 1, Size: size}
	if size != s.Output {
		p.Finish = func(result []byte) []byte { return slices.Clone(result[:s.Output]) }
	}
	return p
}

// DecodeFloats decodes little-endian f32 values, for a Custom kernel.
func DecodeFloats(b []byte) []float32 { return decodeFloats(b) }

// EncodeFloats is the inverse of DecodeFloats.
func EncodeFloats(x []float32) []byte {
	words := make([]uint32, len(x))
	for i, v := range x {
		words[i] = math.Float32bits(v)
	}
	return encodeWords(words)
}
