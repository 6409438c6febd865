//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package models

import (
	"cmp"
	"fmt"

	ort "github.com/yalue/onnxruntime_go"
)

const built = true

// Open is a Runtime: it loads an ONNX file into a session, which lasts until Close.
func (p *Provider) Open(file []byte, inputNames, outputNames []string) (Session, error) {
	s, err := p.open(file, inputNames, outputNames)
	if err != nil {
		return nil, err
	}
	return func(inputs ...Tensor) ([]Tensor, error) { return run(s, inputs, outputNames) }, nil
}

func (p *Provider) open(file []byte, inputNames, outputNames []string) (*ort.DynamicAdvancedSession, error) {
	options, err := ort.NewSessionOptions()
	if err != nil {
		return nil, err
	}
	defer options.Destroy()
	if err := cmp.Or(options.SetIntraOpNumThreads(max(p.Threads, 1)), options.SetInterOpNumThreads(1)); err != nil {
		return nil, err
	}
	if p.WebGPU {
		// The library has no option that names an adapter.
		if err := options.AppendExecutionProvider("WebGPU", map[string]string{"powerPreference": "high-performance"}); err != nil {
			return nil, err
		}
	}
	s, err := ort.NewDynamicAdvancedSessionWithONNXData(file, inputNames, outputNames, options)
	if err != nil {
		return nil, err
	}
	p.releases = append(p.releases, s.Destroy)
	return s, nil
}

// Product returns a function that writes the matrix product of a and b to c, which is how benchmarks time the library's
// MatMul. Each call reads both operands from the host's memory, and allocates nothing there.
func (p *Provider) Product(a, b, c Tensor) (multiply func() error, _ error) {
	var g graph
	g.output(g.op("MatMul", g.input(onnxFloat, 2), g.input(onnxFloat, 2)), 2)
	s, err := p.open(g.file(), g.inputs, g.outputs)
	if err != nil {
		return nil, err
	}
	var values []ort.Value
	for _, t := range []Tensor{a, b, c} {
		v, err := t.value()
		if err != nil {
			return nil, err
		}
		values = append(values, v)
		p.releases = append(p.releases, v.Destroy)
	}
	return func() error { return s.Run(values[:2], values[2:]) }, nil
}

// Version returns that of the ONNX Runtime that the process has loaded.
func Version() string { return ort.GetVersion() }

func run(s *ort.DynamicAdvancedSession, inputs []Tensor, outputNames []string) ([]Tensor, error) {
	values := make([]ort.Value, len(inputs)+len(outputNames))
	defer func() {
		for _, v := range values {
			if v != nil {
				v.Destroy()
			}
		}
	}()
	for i, t := range inputs {
		v, err := t.value()
		if err != nil {
			return nil, err
		}
		values[i] = v
	}
	if err := s.Run(values[:len(inputs)], values[len(inputs):]); err != nil {
		return nil, err
	}
	outputs := make([]Tensor, len(outputNames))
	for i, v := range values[len(inputs):] {
		t, ok := v.(*ort.Tensor[float32])
		if !ok {
			return nil, fmt.Errorf("the output %s is not f32", outputNames[i])
		}
		outputs[i] = Tensor{Shape: t.GetShape(), Floats: t.GetData()} // the data is Go's, and outlives the value
	}
	return outputs, nil
}

func (t Tensor) value() (ort.Value, error) {
	if t.Ints != nil {
		return ort.NewTensor(t.Shape, t.Ints)
	}
	return ort.NewTensor(t.Shape, t.Floats)
}
