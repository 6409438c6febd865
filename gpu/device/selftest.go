package device

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// selfTestResult says what a device may run.
type selfTestResult struct {
	usable   map[string]bool
	excluded []string // the device's other kernels
	inexact  bool     // floating-point kernels are usable although their bits differ
	report   string
}

func failedSelfTest(format string, args ...any) selfTestResult {
	return selfTestResult{report: "fail: " + fmt.Sprintf(format, args...)}
}

// selfTest runs each of the device's kernels on fixed inputs, and compares the outputs with the Reference. For shaders it
// also chooses the variants, and a kernel counts with its best. A mismatch in a floating-point kernel disables all of them,
// since the device's arithmetic differs, unless tolerant is set and every mismatch is only rounding. Any other failure
// disables the whole device.
func selfTest(d Device, tolerant bool) selfTestResult {
	r := selfTestResult{usable: map[string]bool{}}
	rng := rand.New(rand.NewPCG(1, 1))
	inputs := 0
	var rounded, wrong string // the first floating-point mismatch that is close to the reference, and the first that is not
	kernels := slices.DeleteFunc(gpu.All(), func(k gpu.Kernel) bool { return !d.Has(k.Name) })
	for _, k := range kernels {
		r.usable[k.Name] = true
		cases := selfTestCases(k, rng)
		inputs += len(cases)
		switch t := bestTrial(d, k, cases); {
		case t.grade == exact:
		case t.grade == broken || !k.Floats:
			return failedSelfTest("%s", t.why)
		case t.grade == roundsDifferently:
			rounded = cmp.Or(rounded, t.why)
		default:
			wrong = cmp.Or(wrong, t.why)
		}
	}
	switch {
	case len(kernels) == 0:
		return failedSelfTest("the device supports no kernels")
	case wrong == "" && rounded == "":
		r.report = fmt.Sprintf("pass: %d kernels, %d inputs, bit for bit", len(kernels), inputs)
	case wrong == "" && tolerant:
		r.inexact = true
		r.report = "pass, floating point within its tolerance: " + rounded
	default:
		for _, k := range kernels {
			if k.Floats {
				delete(r.usable, k.Name)
				r.excluded = append(r.excluded, k.Name)
			}
		}
		r.report = "integer kernels only: " + cmp.Or(wrong, rounded)
	}
	if s, ok := d.(*shaders); ok {
		r.report += describeVariants(kernels, r.usable, s.chosen)
	}
	return r
}

// describeVariants continues a report with the variants of the usable kernels that have several.
func describeVariants(kernels []gpu.Kernel, usable map[string]bool, chosen map[string]string) string {
	var list []string
	for _, k := range kernels {
		if usable[k.Name] && len(k.Variants) > 1 {
			list = append(list, k.Name+" "+chosen[k.Name])
		}
	}
	return "; variants: " + strings.Join(list, ", ")
}

// grade orders the outcomes of a trial from best to worst.
type grade int

const (
	exact grade = iota
	roundsDifferently
	differs
	broken // the device returned an error
)

// trial is how a device did on a kernel's cases.
type trial struct {
	grade grade
	why   string // empty if it is exact
}

// bestTrial tries a kernel on a device. If that has variants, it leaves it set to the first of the best ones.
func bestTrial(d Device, k gpu.Kernel, cases []selfTestCase) trial {
	s, ok := d.(*shaders)
	if !ok {
		return runTrial(d, k, cases)
	}
	var best trial
	var variant string
	for i, v := range s.candidates(k) {
		s.chosen[k.Name] = v.Name
		t := runTrial(s, k, cases)
		if i == 0 || t.grade < best.grade {
			best, variant = t, v.Name
		}
		if t.grade == exact {
			break
		}
	}
	s.chosen[k.Name] = variant
	return best
}

// runTrial reports the first of the worst cases.
func runTrial(d Device, k gpu.Kernel, cases []selfTestCase) (t trial) {
	for _, c := range cases {
		want, _, err := k.Reference(c.input)
		if err != nil {
			return trial{broken, fmt.Sprintf("invalid self-test input for %s: %v", k.Name, err)}
		}
		got, err := d.Do(k.Name, c.input)
		switch {
		case err != nil:
			return trial{broken, fmt.Sprintf("%s: %v", k.Name, err)}
		case k.Compare.Same(got, want):
		case !k.Floats || !k.Close(c.input, got, want):
			return trial{differs, k.Name + " differs from its reference" + c.where}
		case t.grade == exact:
			t = trial{roundsDifferently, k.Name + " rounds differently from its reference" + c.where}
		}
	}
	return t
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
		for _, terms := range []int{1, 2, 9, 16} { // only a full tile has no padding, whose +0 would hide a -0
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
		return nil, t.refusal(kernel)
	}
	return t.Device.Do(kernel, input)
}

func (t *testedDevice) refusal(kernel string) error {
	return fmt.Errorf("%s may not run %s (self-test: %s)", t.Device.Info(), kernel, t.report)
}

func (t *testedDevice) Info() Info {
	i := t.Device.Info()
	i.SelfTest = t.report
	i.Usable = true
	i.Inexact = t.inexact
	i.Excluded = strings.Join(t.excluded, ", ")
	return i
}
