//go:build tab

package main

import (
	"syscall/js"
	"unsafe"

	"github.com/lifegraph-os/lgos-sim/internal/jobs/worker"
	"github.com/lifegraph-os/lgos-sim/internal/models"
)

// runtimeOn returns the models.Runtime of ONNX Runtime Web on a kind of device. The other side is node/browser/jobs/onnx.ts.
func runtimeOn(device string) models.Runtime {
	return func(file []byte, inputNames, outputNames []string) (models.Session, error) {
		return newSession(device, file, inputNames, outputNames)
	}
}

func newSession(device string, file []byte, inputNames, outputNames []string) (models.Session, error) {
	session, err := worker.Await("openSession", device, worker.Array(file), worker.List(inputNames), worker.List(outputNames))
	if err != nil {
		return nil, err
	}
	return func(inputs ...models.Tensor) ([]models.Tensor, error) {
		var list []any
		for _, t := range inputs {
			kind, data := "float32", bytesOf(t.Floats)
			if t.Ints != nil {
				kind, data = "int64", bytesOf(t.Ints)
			}
			list = append(list, map[string]any{"type": kind, "shape": worker.List(t.Shape), "data": worker.Array(data)})
		}
		results, err := worker.Await("runSession", session, list)
		if err != nil {
			return nil, err
		}
		outputs := make([]models.Tensor, results.Length())
		for i := range outputs {
			outputs[i] = floatTensor(results.Index(i))
		}
		return outputs, nil
	}, nil
}

func floatTensor(v js.Value) (t models.Tensor) {
	shape, data := v.Get("shape"), v.Get("data")
	for i := range shape.Length() {
		t.Shape = append(t.Shape, int64(shape.Index(i).Int()))
	}
	t.Floats = make([]float32, data.Length()/4)
	js.CopyBytesToGo(bytesOf(t.Floats), data)
	return t
}

// bytesOf returns the memory of a slice. WebAssembly is little-endian.
func bytesOf[T int64 | float32](values []T) []byte {
	return unsafe.Slice((*byte)(unsafe.Pointer(unsafe.SliceData(values))), len(values)*int(unsafe.Sizeof(T(0))))
}
