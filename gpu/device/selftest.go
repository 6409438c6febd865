package device

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// selfTestResult says what a device may run.
type selfTestResult struct {
	usable  map[string]bool
	inexact bool // floating-point kernels are usable although their bits differ
	report  string
}

func failedSelfTest(format string, args ...any) selfTestResult {
	return selfTestResult{report: "fail: " + fmt.Sprintf(format, args...)}
}

// selfTest runs each of the device's kernels on fixed inputs, and compares the outputs with the Reference. A mismatch in
// a floating-point kernel disables all of them, since the device's arithmetic differs, unless tolerant is set and every
// mismatch is only rounding. Any other failure disables the whole device.
func selfTest(d Device, tolerant bool) selfTestResult {
	usable := map[string]bool{}
	rng := rand.New(rand.NewPCG(1, 1))
	inputs := 0
	var rounded, wrong string // the first floating-point mismatch that is close to the reference, and the first that is not
	for _, k := range gpu.All() {
		if !d.Has(k.Name) {
			continue
		}
		usable[k.Name] = true
		for _, c := range selfTestCases(k, rng) {
			want, _, err := k.Reference(c.input)
			if err != nil {
				return failedSelfTest("invalid self-test input for %s: %v", k.Name, err)
			}
			got, err := d.Do(k.Name, c.input)
			if err != nil {
				return failedSelfTest("%s: %v", k.Name, err)
			}
			inputs++
			switch {
			case k.Compare.Same(got, want):
			case !k.Floats:
				return failedSelfTest("%s differs from its reference", k.Name)
			case k.Close(c.input, got, want):
				rounded = cmp.Or(rounded, k.Name+" rounds differently from its reference"+c.where)
			default:
				wrong = cmp.Or(wrong, k.Name+" differs from its reference"+c.where)
			}
		}
	}
	switch {
	case len(usable) == 0:
		return failedSelfTest("the device supports no kernels")
	case wrong == "" && rounded == "":
		return selfTestResult{usable: usable, report: fmt.Sprintf("pass: %d kernels, %d inputs, bit for bit", len(usable), inputs)}
	case wrong == "" && tolerant:
		return selfTestResult{usable: usable, inexact: true, report: "pass, floating point within its tolerance: " + rounded}
	}
	for _, k := range gpu.All() {
		if k.Floats {
			delete(usable, k.Name)
		}
	}
	return selfTestResult{usable: usable, report: "integer kernels only: " + cmp.Or(wrong, rounded)}
}

type selfTestCase struct {
	input []byte
	where string // continues the report of a mismatch
}

// selfTestCases returns random inputs, and for a floating-point kernel also the longest sums and widest outputs, because
// a driver may compile long loops or large dispatches differently.
func selfTestCases(k gpu.Kernel, rng *rand.Rand) (cases []selfTestCase) {
	for _, size := range []int{1, 40, 1500, 9000} {
		cases = append(cases, selfTestCase{input: k.Random(rng, size)})
	}
	shaped := func(header [3]uint32, elements uint32) {
		input, _ := binary.Append(nil, binary.LittleEndian, header) // it fails only for types without a fixed size
		for range elements {
			input = binary.LittleEndian.AppendUint32(input, math.Float32bits(float32(rng.IntN(1<<20)-1<<19)/(1<<19)))
		}
		cases = append(cases, selfTestCase{input, " on its largest shapes"})
	}
	switch k.Name {
	case gpu.MatMul:
		for _, terms := range []int{1, 2, 9} {
			cases = append(cases, selfTestCase{signedZeros(terms), " on signed zeros"})
		}
		for _, s := range [][3]uint32{{3, 1024, 33}, {1024, 3, 2}, {2, 3, 1024}} { // m, k, n
			shaped(s, s[1]*(s[0]+s[2]))
		}
	case gpu.CosineTopK:
		for _, s := range [][3]uint32{{16, 3072, 16}, {1024, 2, 1024}} { // n, dim, k
			shaped(s, (s[0]+1)*s[1])
		}
	}
	return cases
}

// signedZeros returns a matmul.f32 input with sums of k products, which combines +0, -0, 1 and -1 in every way. WGSL
// lets a device ignore the sign of zero, for example by folding 0 + x to x. The reference never returns -0.
func signedZeros(k int) []byte {
	const m, n = 4, 128 // each value in each of the 32 columns that the shader computes at once
	values := []float32{0, float32(math.Copysign(0, -1)), 1, -1}
	words := []uint32{m, uint32(k), n}
	for i := range m * k {
		words = append(words, math.Float32bits(values[i/k]))
	}
	for i := range k * n {
		which := i % n / 32
		v := values[which]
		if which == 3 && i/n%2 == 1 { // terms that cancel
			v = -v
		}
		words = append(words, math.Float32bits(v))
	}
	var input []byte
	for _, w := range words {
		input = binary.LittleEndian.AppendUint32(input, w)
	}
	return input
}

// testedDevice restricts a device to the kernels that passed its self-test.
type testedDevice struct {
	Device
	selfTestResult
}

// withSelfTest runs the self-test and restricts d accordingly. It closes d if no kernel is usable.
func withSelfTest(d Device) (Device, error) { return restricted(d, selfTest(d, false)) }

func restricted(d Device, r selfTestResult) (Device, error) {
	if len(r.usable) == 0 {
		info := d.Info()
		d.Close()
		return nil, fmt.Errorf("%s: self-test: %s", info, strings.TrimPrefix(r.report, "fail: "))
	}
	return &testedDevice{d, r}, nil
}

// SelfTested returns a device that another package implements, restricted to the kernels that pass the self-test. If none
// does, it closes the device and returns an error.
func SelfTested(d Device) (Device, error) { return withSelfTest(d) }

// SelfTestedTolerantly is SelfTested with the meaning of Options.Tolerant.
func SelfTestedTolerantly(d Device) (Device, error) { return restricted(d, selfTest(d, true)) }

func (t *testedDevice) Has(kernel string) bool { return t.usable[kernel] }

func (t *testedDevice) Do(kernel string, input []byte) ([]byte, error) {
	if !t.usable[kernel] {
		return nil, fmt.Errorf("%s may not run %s (self-test: %s)", t.Device.Info(), kernel, t.report)
	}
	return t.Device.Do(kernel, input)
}

func (t *testedDevice) Info() Info {
	i := t.Device.Info()
	i.SelfTest = t.report
	i.Usable = true
	i.Inexact = t.inexact
	return i
}
