package script

import (
	"encoding/binary"
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
)

// numberType is how a compute kernel stores a number.
type numberType string

const (
	u32 numberType = "u32"
	i8  numberType = "i8"
	f32 numberType = "f32"
)

// kernelForm describes how people write a compute kernel's input.
type kernelForm struct {
	keys   []string // of the input; one with a single key may be written as its value
	encode func(w *inputWriter)
}

func kernelForms() map[string]kernelForm {
	matmul := func(t numberType) func(*inputWriter) {
		return func(w *inputWriter) {
			m, k := w.shape("a")
			rows, n := w.shape("b")
			if rows != k {
				w.fail(fmt.Errorf("b: it has %d rows, but a has %d columns", rows, k))
			}
			w.sizes(m, k, n)
			w.write(t, "a", "b")
		}
	}
	graph := func(scalars ...string) func(*inputWriter) {
		return func(w *inputWriter) {
			w.write(u32, "nodes")
			w.sizes(w.length("edges"))
			w.write(u32, scalars...)
			w.edges()
		}
	}
	return map[string]kernelForm{
		"matmul.f32": {[]string{"a", "b"}, matmul(f32)},
		"matmul.i8":  {[]string{"a", "b"}, matmul(i8)},
		"cosine.topk": {[]string{"k", "query", "vectors"}, func(w *inputWriter) {
			w.sizes(w.shape("vectors"))
			w.write(u32, "k")
			w.write(f32, "query", "vectors")
		}},
		"prefixsum.u32": {[]string{"x"}, func(w *inputWriter) {
			w.sizes(w.length("x"))
			w.write(u32, "x")
		}},
		"histogram.u32": {[]string{"bins", "x"}, func(w *inputWriter) {
			w.write(u32, "bins")
			w.sizes(w.length("x"))
			w.write(u32, "x")
		}},
		"bfs.u32":        {[]string{"nodes", "edges", "source", "depth"}, graph("source", "depth")},
		"components.u32": {[]string{"nodes", "edges"}, graph()},
		"pagerank.u32":   {[]string{"nodes", "edges", "rounds"}, graph("rounds")},
		"pagerank.step":  {[]string{"nodes", "edges", "step", "rank"}, graph("step", "rank")},
		"chat.classify":  {[]string{"messages"}, (*inputWriter).messages},
	}
}

// kernelOf returns the compute kernel that a request's fields name.
func kernelOf(with map[string]any) string {
	name, _ := with["name"].(string)
	if name == "" {
		name, _ = with["kernel"].(string)
	}
	return name
}

// kernelInput encodes a list or a mapping as the input of a compute kernel, and validates it.
func kernelInput(kernel string, written any) ([]byte, error) {
	form, known := kernelForms()[kernel]
	if !known {
		return nil, fmt.Errorf("only a built-in compute kernel takes numbers, and %q is none; write bytes in hexadecimal, or {path: FILE}", kernel)
	}
	input, err := form.bytesOf(kernel, written)
	if err != nil {
		return nil, err
	}
	k, _ := gpu.Find(kernel)
	_, err = k.Work(input)
	return input, err
}

// bytesOf encodes a list or a mapping.
func (form kernelForm) bytesOf(kernel string, written any) ([]byte, error) {
	fields, isMapping := written.(map[string]any)
	if !isMapping && len(form.keys) == 1 {
		fields = map[string]any{form.keys[0]: written}
	}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		if !slices.Contains(form.keys, key) {
			return nil, errors.New(suggest.Unknown("key", key, form.keys))
		}
	}
	if len(fields) < len(form.keys) {
		return nil, fmt.Errorf("%s needs a mapping with the keys %s", kernel, strings.Join(form.keys, ", "))
	}
	w := &inputWriter{fields: fields}
	form.encode(w)
	return w.bytes, w.err
}

// inputWriter encodes the fields of a kernel's input, and keeps the first error.
type inputWriter struct {
	fields map[string]any
	bytes  []byte
	err    error
}

func (w *inputWriter) fail(err error) {
	if w.err == nil {
		w.err = err
	}
}

func (w *inputWriter) length(key string) int { return len(asList(w.fields[key])) }

// shape returns the size of a matrix, which is written as a list of rows.
func (w *inputWriter) shape(key string) (rows, columns int) {
	for i, row := range asList(w.fields[key]) {
		items, isList := row.([]any)
		if !isList || i > 0 && len(items) != columns {
			w.fail(fmt.Errorf("%s: write a list of rows of equal length, as [[1, 2], [3, 4]]", key))
		}
		columns = len(items)
	}
	return w.length(key), columns
}

func (w *inputWriter) sizes(sizes ...int) {
	for _, n := range sizes {
		w.bytes = binary.LittleEndian.AppendUint32(w.bytes, uint32(n))
	}
}

// write appends all numbers of some fields.
func (w *inputWriter) write(t numberType, keys ...string) {
	for _, key := range keys {
		for _, leaf := range leavesOf(w.fields[key]) {
			w.number(t, key, leaf)
		}
	}
}

func (w *inputWriter) number(t numberType, key string, v any) {
	x, isNumber := number(v)
	whole := isNumber && x == math.Trunc(x)
	switch {
	case t == f32 && isNumber:
		w.bytes = binary.LittleEndian.AppendUint32(w.bytes, math.Float32bits(float32(x)))
	case t == u32 && whole && x >= 0 && x <= math.MaxUint32:
		w.bytes = binary.LittleEndian.AppendUint32(w.bytes, uint32(x))
	case t == i8 && whole && x >= math.MinInt8 && x <= math.MaxInt8:
		w.bytes = append(w.bytes, byte(int8(x)))
	default:
		w.fail(fmt.Errorf("%s: %s is not a number of the type %s", key, format(v, shortHex), t))
	}
}

// edges appends the sources of all edges, and then their targets.
func (w *inputWriter) edges() {
	count, ends := w.shape("edges")
	if count > 0 && ends != 2 {
		w.fail(errors.New("edges: write each as [from, to]"))
	}
	if w.err != nil {
		return
	}
	for end := range ends {
		for _, edge := range asList(w.fields["edges"]) {
			w.number(u32, "edges", asList(edge)[end])
		}
	}
}

func (w *inputWriter) messages() {
	var texts []string
	for _, item := range asList(w.fields["messages"]) {
		text, isText := scalarText(item)
		if !isText {
			w.fail(fmt.Errorf("messages: %s is not a text", format(item, shortHex)))
		}
		texts = append(texts, text)
	}
	w.bytes = gpu.EncodeMessages(texts...)
}
