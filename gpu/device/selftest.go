package device

import (
	"encoding/binary"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// selfTest runs each of the device's kernels on fixed random inputs and on signed zeros, and compares the outputs with
// the Reference. It returns the usable kernels and a one-line report. A mismatch in a floating-point kernel disables all
// floating-point kernels, since the device's arithmetic differs. Any other failure disables the whole device.
func selfTest(d Device) (usable map[string]bool, report string) {
	usable = map[string]bool{}
	rng := rand.New(rand.NewPCG(1, 1))
	inputs, floats := 0, ""
	for _, k := range gpu.All() {
		if !d.Has(k.Name) {
			continue
		}
		usable[k.Name] = true
		var cases [][]byte
		for _, size := range []int{1, 40, 1500, 9000} {
			cases = append(cases, k.Random(rng, size))
		}
		random := len(cases)
		if k.Name == gpu.MatMul {
			cases = append(cases, signedZeros(1), signedZeros(2), signedZeros(9))
		}
		for i, input := range cases {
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
			if floats = k.Name + " differs from its reference"; i >= random {
				floats += " on signed zeros"
			}
			break
		}
	}
	if floats != "" {
		for _, k := range gpu.All() {
			if k.Floats {
				delete(usable, k.Name)
			}
		}
		return usable, "integer kernels only: " + floats
	}
	if len(usable) == 0 {
		return nil, "fail: the device supports no kernels"
	}
	return usable, fmt.Sprintf("pass: %d kernels, %d inputs, bit for bit", len(usable), inputs)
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

// SelfTested returns a device that another package implements, restricted to the kernels that pass the self-test. If none
// does, it closes the device and returns an error.
func SelfTested(d Device) (Device, error) { return withSelfTest(d) }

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
