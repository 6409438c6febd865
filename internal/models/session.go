//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package models

import (
	"cmp"
	"fmt"

	ort "github.com/yalue/onnxruntime_go"
)

const built = true

// newSession loads an ONNX file. The session is never released.
func newSession(file []byte, inputNames, outputNames []string) (Session, error) {
	options, err := ort.NewSessionOptions()
	if err != nil {
		return nil, err
	}
	defer options.Destroy()
	// One thread each: simulations run side by side, and ONNX Runtime's idle threads spin.
	if err := cmp.Or(options.SetIntraOpNumThreads(1), options.SetInterOpNumThreads(1)); err != nil {
		return nil, err
	}
	s, err := ort.NewDynamicAdvancedSessionWithONNXData(file, inputNames, outputNames, options)
	if err != nil {
		return nil, err
	}
	return func(inputs ...Tensor) ([]Tensor, error) { return run(s, inputs, outputNames) }, nil
}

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
