package device

import (
	"fmt"
	"math/rand/v2"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// selfTest runs each of the device's kernels on fixed random inputs and compares the outputs with the Reference. It
// returns the usable kernels and a one-line report. A mismatch in a floating-point kernel disables all floating-point
// kernels, since the device rounds differently. Any other failure disables the whole device.
func selfTest(d Device) (usable map[string]bool, report string) {
	usable = map[string]bool{}
	rng := rand.New(rand.NewPCG(1, 1))
	inputs, floats := 0, ""
	for _, k := range gpu.All() {
		if !d.Has(k.Name) {
			continue
		}
		usable[k.Name] = true
		for _, size := range []int{1, 40, 1500, 9000} {
			input := k.Random(rng, size)
			want, _, err := k.Reference(input)
			if err != nil {
				return nil, fmt.Sprintf("fail: invalid self-test input for %s: %v", k.Name, err)
			}
			got, err := d.Do(k.Name, input)
			if err != nil {
				return nil, fmt.Sprintf("fail: %s: %v", k.Name, err)
			}
			inputs++
			if k.Compare.Same(got, want) {
				continue
			}
			if !k.Floats {
				return nil, fmt.Sprintf("fail: %s differs from its reference", k.Name)
			}
			delete(usable, k.Name)
			floats = k.Name
			break
		}
	}
	if floats != "" {
		for _, k := range gpu.All() {
			if k.Floats {
				delete(usable, k.Name)
			}
		}
		return usable, fmt.Sprintf("integer kernels only: %s differs from its reference", floats)
	}
	if len(usable) == 0 {
		return nil, "fail: the device supports no kernels"
	}
	return usable, fmt.Sprintf("pass: %d kernels, %d inputs, bit for bit", len(usable), inputs)
}

// testedDevice restricts a device to the kernels that passed its self-test.
type testedDevice struct {
	Device
	usable map[string]bool
	report string
}

// withSelfTest runs the self-test and restricts d accordingly. It closes d if no kernel is usable.
func withSelfTest(d Device) (Device, error) {
	usable, report := selfTest(d)
	if len(usable) == 0 {
		info := d.Info()
		d.Close()
		return nil, fmt.Errorf("%s: self-test: %s", info, strings.TrimPrefix(report, "fail: "))
	}
	return &testedDevice{d, usable, report}, nil
}

func (t *testedDevice) Has(kernel string) bool { return t.usable[kernel] }

func (t *testedDevice) Do(kernel string, input []byte) ([]byte, error) {
	if !t.usable[kernel] {
		return nil, fmt.Errorf("%s may not run %s (self-test: %s)", t.Device.Info(), kernel, t.report)
	}
	return t.Device.Do(kernel, input)
}

func (t *testedDevice) Info() Info {
	i := t.Device.Info()
	i.SelfTest, i.Usable = t.report, true
	return i
}
