package device

import (
	"cmp"
	"fmt"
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
	var rounded, wrong string // the first floating-point mismatch that is close to the reference, and the first that is not
	kernels := slices.DeleteFunc(gpu.All(), func(k gpu.Kernel) bool { return !d.Has(k.Name) })
	for _, k := range kernels {
		r.usable[k.Name] = true
		cases := selfTestCases(k, rng)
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
		r.report = fmt.Sprintf("pass: %d kernels, bit for bit", len(kernels))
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
		r.report += s.describe(kernels, r.usable)
	}
	return r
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

// bestTrial tries a kernel on a device. If that has variants, it also chooses among them.
func bestTrial(d Device, k gpu.Kernel, cases []selfTestCase) trial {
	if s, ok := d.(*shaders); ok {
		return s.choose(k, cases)
	}
	return runTrial(k, cases, func(input []byte) ([]byte, error) { return d.Do(k.Name, input) })
}

// runTrial reports the first of the worst cases.
func runTrial(k gpu.Kernel, cases []selfTestCase, do func(input []byte) ([]byte, error)) (t trial) {
	for _, c := range cases {
		got, err := do(c.input)
		switch {
		case err != nil:
			return trial{broken, fmt.Sprintf("%s: %v", k.Name, err)}
		case k.Compare.Same(got, c.want):
		case !k.Floats || !k.Close(c.input, got, c.want):
			return trial{differs, k.Name + " differs from its reference" + c.where}
		case t.grade == exact:
			t = trial{roundsDifferently, k.Name + " rounds differently from its reference" + c.where}
		}
	}
	return t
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
