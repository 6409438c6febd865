package device

import (
	"bytes"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// selfTestResult says what a device may run.
type selfTestResult struct {
	usable   map[string]bool
	inexact  []string // the usable kernels whose bits differ
	excluded []string // the device's other kernels
	report   string
}

func failedSelfTest(why string) selfTestResult { return selfTestResult{report: "fail: " + why} }

// selfTest runs each of the device's kernels on fixed inputs, and compares the outputs with the Reference. For shaders it
// also chooses the variants, and a kernel counts with its best. A mismatch in a floating-point or Custom kernel concerns that
// kernel alone, since each has its own guards and cases. No rounding explains any other failure, which disables the whole device.
func selfTest(d Device, opts Options) selfTestResult {
	r := selfTestResult{usable: map[string]bool{}}
	rng := rand.New(rand.NewPCG(1, 1))
	var reasons []string // for excluding kernels
	kernels := slices.DeleteFunc(opts.Kernels.All(), func(k gpu.Kernel) bool { return !d.Has(k.Name) })
	if len(kernels) == 0 {
		return failedSelfTest("the device supports no kernels")
	}
	for _, k := range kernels {
		cases := selfTestCases(k, rng)
		if err := opts.Kernels.Err(); err != nil {
			return failedSelfTest(err.Error())
		}
		switch t := bestTrial(d, k, cases); {
		case t.grade == exact:
			r.usable[k.Name] = true
		case t.grade == roundsDifferently && (opts.Tolerant || k.IsCustom):
			r.usable[k.Name] = true
			r.inexact = append(r.inexact, k.Name)
		case t.grade == broken && k.IsCustom:
			return failedSelfTest(opts.Kernels.Fail(k.Name, shaderFault(t.err)).Error())
		case t.grade == broken || !k.Floats && !k.IsCustom:
			return failedSelfTest(t.why)
		default:
			r.excluded = append(r.excluded, k.Name)
			reasons = append(reasons, t.why)
		}
	}
	r.report = r.summary(reasons)
	if s, ok := d.(*shaders); ok {
		r.report += s.describe(kernels, r.usable)
	}
	return r
}

// shaderFault explains the error with which a Custom kernel's shader did not run.
func shaderFault(err error) error {
	if strings.Contains(err.Error(), "bind group") {
		return fmt.Errorf("its WGSL does not run; main must use the bindings that gpu.Custom describes, and no others: %w", err)
	}
	return fmt.Errorf("its WGSL does not run: %w", err)
}

// summary counts as bit for bit only the kernels that were, and names all others.
func (r selfTestResult) summary(reasons []string) string {
	text := fmt.Sprintf("%d kernels, bit for bit", len(r.usable)-len(r.inexact))
	if len(r.inexact) > 0 {
		text += ", and within a tolerance " + strings.Join(r.inexact, ", ")
	}
	if len(reasons) > 0 {
		return "partial: " + text + ", but " + strings.Join(reasons, ", and ")
	}
	return "pass: " + text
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
	err   error  // if it is broken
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
			return trial{broken, fmt.Sprintf("%s: %v", k.Name, err), err}
		case bytes.Equal(got, c.want):
		case !k.Floats || !k.Close(c.input, got, c.want):
			return trial{grade: differs, why: k.Name + " differs from its reference" + c.where}
		case t.grade == exact:
			t = trial{grade: roundsDifferently, why: k.Name + " rounds differently from its reference" + c.where}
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
func withSelfTest(d Device) (Device, error) { return restricted(d, selfTest(d, Options{})) }

func restricted(d Device, r selfTestResult) (Device, error) {
	if len(r.usable) == 0 {
		info := d.Info()
		d.Close()
		return nil, fmt.Errorf("%s: self-test: %s", info, strings.TrimPrefix(r.report, "fail: "))
	}
	return &testedDevice{d, r}, nil
}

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
	i.Inexact = strings.Join(t.inexact, ", ")
	i.Excluded = strings.Join(t.excluded, ", ")
	return i
}
