package models

import (
	"encoding/binary"
	"math"
	"slices"
	"strconv"

	"google.golang.org/protobuf/encoding/protowire"
)

// ONNX element types.
const (
	onnxFloat = 1
	onnxInt64 = 7
)

// graph is an ONNX graph under construction. Values are named by a counter. Field numbers are those of onnx.proto3.
type graph struct {
	inputs, outputs []string
	fields          []byte // of the GraphProto, without the constants
	constants       []constant
	values          int
}

// constant is a TensorProto up to its last field's content, and that content, which is not copied until the file is.
type constant struct {
	head, data []byte
	narrow     bool // data is bf16, which the file holds as f32
}

func (c constant) size() int {
	if c.narrow {
		return len(c.head) + 2*len(c.data)
	}
	return len(c.head) + len(c.data)
}

func (c constant) appendTo(file []byte) []byte {
	file = append(file, c.head...)
	if !c.narrow {
		return append(file, c.data...)
	}
	for i := 0; i+1 < len(c.data); i += 2 {
		file = append(file, 0, 0, c.data[i], c.data[i+1]) // bf16 is the upper half of f32
	}
	return file
}

func numberField(field protowire.Number, v uint64) []byte {
	return protowire.AppendVarint(protowire.AppendTag(nil, field, protowire.VarintType), v)
}

// fieldHead encodes the tag and the length of a field.
func fieldHead(field protowire.Number, length int) []byte {
	return protowire.AppendVarint(protowire.AppendTag(nil, field, protowire.BytesType), uint64(length))
}

func bytesField(field protowire.Number, parts ...[]byte) []byte {
	content := slices.Concat(parts...)
	return append(fieldHead(field, len(content)), content...)
}

func textField(field protowire.Number, s string) []byte { return bytesField(field, []byte(s)) }

// The attribute functions return a field of a NodeProto. Field 20 of an attribute is its type.

func intAttribute(name string, v uint64) []byte {
	return bytesField(5, textField(1, name), numberField(3, v), numberField(20, 2))
}

func floatAttribute(name string, v float32) []byte {
	value := protowire.AppendFixed32(protowire.AppendTag(nil, 2, protowire.Fixed32Type), math.Float32bits(v))
	return bytesField(5, textField(1, name), value, numberField(20, 1))
}

func textAttribute(name, v string) []byte {
	return bytesField(5, textField(1, name), textField(4, v), numberField(20, 3))
}

func intsAttribute(name string, values ...uint64) []byte {
	var list []byte
	for _, v := range values {
		list = append(list, numberField(8, v)...)
	}
	return bytesField(5, textField(1, name), list, numberField(20, 7))
}

func (g *graph) newName() string {
	g.values++
	return "v" + strconv.Itoa(g.values)
}

// declare adds a ValueInfoProto whose dimensions all vary.
func (g *graph) declare(field protowire.Number, name string, kind uint64, rank int) {
	shape := bytesField(2, slices.Repeat(bytesField(1), rank))
	g.fields = append(g.fields, bytesField(field, textField(1, name), bytesField(2, bytesField(1, numberField(1, kind), shape)))...)
}

func (g *graph) input(kind uint64, rank int) string {
	name := g.newName()
	g.inputs = append(g.inputs, name)
	g.declare(11, name, kind, rank)
	return name
}

func (g *graph) output(name string, rank int) {
	g.outputs = append(g.outputs, name)
	g.declare(12, name, onnxFloat, rank)
}

// op adds an operator, and returns the name of its result.
func (g *graph) op(operator string, inputs ...string) string {
	return g.opWith(operator, nil, inputs...)
}

func (g *graph) opWith(operator string, attribute []byte, inputs ...string) string {
	var list []byte
	for _, in := range inputs {
		list = append(list, textField(1, in)...)
	}
	name := g.newName()
	g.fields = append(g.fields, bytesField(1, list, textField(2, name), textField(4, operator), attribute)...)
	return name
}

func (g *graph) constant(kind uint64, data []byte, shape ...uint64) string {
	return g.addConstant(kind, constant{data: data}, shape)
}

func (g *graph) addConstant(kind uint64, c constant, shape []uint64) string {
	var dims []byte
	for _, d := range shape {
		dims = append(dims, numberField(1, d)...)
	}
	name := g.newName()
	head := slices.Concat(dims, numberField(2, kind), textField(8, name), fieldHead(9, c.size()))
	c.head = append(fieldHead(5, len(head)+c.size()), head...)
	g.constants = append(g.constants, c)
	return name
}

func (g *graph) ints(values ...int64) string {
	var data []byte
	for _, v := range values {
		data = binary.LittleEndian.AppendUint64(data, uint64(v))
	}
	return g.constant(onnxInt64, data, uint64(len(values)))
}

func (g *graph) floats(values []float32, shape ...uint64) string {
	var data []byte
	for _, v := range values {
		data = binary.LittleEndian.AppendUint32(data, math.Float32bits(v))
	}
	return g.constant(onnxFloat, data, shape...)
}

func (g *graph) scalar(v float32) string { return g.floats([]float32{v}) }

// file encodes the graph as a ModelProto with IR version 9 and opset 20.
func (g *graph) file() []byte {
	fields := slices.Concat(textField(2, "lgos-sim"), g.fields)
	length := len(fields)
	for _, c := range g.constants {
		length += c.size()
	}
	head := slices.Concat(numberField(1, 9), bytesField(8, numberField(2, 20)), fieldHead(7, length))
	file := make([]byte, 0, len(head)+length)
	file = append(append(file, head...), fields...)
	for _, c := range g.constants {
		file = c.appendTo(file)
	}
	return file
}
