package gpu

import (
	"encoding/binary"
	"fmt"
	"strings"

	"google.golang.org/protobuf/encoding/protowire"
)

// Model is an integer linear classifier: scores = counts·Weights + Bias.
type Model struct {
	Classes []string
	Weights []int8 // [Features][len(Classes)]
	Bias    []int32
}

// ONNX element types.
const (
	onnxUint8 = 2
	onnxInt8  = 3
	onnxInt32 = 6
	onnxInt64 = 7
)

// Write encodes the model as an ONNX file (IR 8, opset 13): MatMulInteger, Add, ArgMax. Field numbers are those of
// onnx.proto3.
func (m Model) Write() []byte {
	classes := int64(len(m.Classes))
	raw := make([]byte, len(m.Weights))
	for i, w := range m.Weights {
		raw[i] = byte(w)
	}
	var bias []byte
	for _, b := range m.Bias {
		bias = binary.LittleEndian.AppendUint32(bias, uint32(b))
	}
	var graph protoMessage
	graph.message(1, nodeProto("MatMulInteger", []string{"counts", "weights"}, "products"))
	graph.message(1, nodeProto("Add", []string{"products", "bias"}, "scores"))
	graph.message(1, nodeProto("ArgMax", []string{"scores"}, "label", "axis", 1, "keepdims", 0))
	graph.text(2, "chat.classify")
	graph.message(5, tensorProto("weights", onnxInt8, raw, Features, classes))
	graph.message(5, tensorProto("bias", onnxInt32, bias, classes))
	graph.message(11, valueInfoProto("counts", onnxUint8, Features))
	graph.message(12, valueInfoProto("scores", onnxInt32, classes))
	graph.message(12, valueInfoProto("label", onnxInt64))

	var opset, names, model protoMessage
	opset.number(2, 13)
	names.text(1, "classes")
	names.text(2, strings.Join(m.Classes, ","))
	model.number(1, 8)
	model.text(2, "lgos-sim")
	model.message(7, graph)
	model.message(8, opset)
	model.message(14, names)
	return model
}

// protoMessage is a protobuf message under construction.
type protoMessage []byte

func (m *protoMessage) number(field protowire.Number, v uint64) {
	*m = protowire.AppendVarint(protowire.AppendTag(*m, field, protowire.VarintType), v)
}

func (m *protoMessage) text(field protowire.Number, s string) {
	*m = protowire.AppendString(protowire.AppendTag(*m, field, protowire.BytesType), s)
}

func (m *protoMessage) message(field protowire.Number, b protoMessage) {
	*m = protowire.AppendBytes(protowire.AppendTag(*m, field, protowire.BytesType), b)
}

// nodeProto encodes a NodeProto. Attributes are alternating names and integer values.
func nodeProto(op string, inputs []string, output string, attributes ...any) (n protoMessage) {
	for _, in := range inputs {
		n.text(1, in)
	}
	n.text(2, output)
	n.text(3, output)
	n.text(4, op)
	for i := 0; i < len(attributes); i += 2 {
		var a protoMessage
		a.text(1, attributes[i].(string))
		a.number(3, uint64(attributes[i+1].(int)))
		a.number(20, 2) // attribute type INT
		n.message(5, a)
	}
	return n
}

// tensorProto encodes a TensorProto with raw data.
func tensorProto(name string, kind uint64, raw []byte, dims ...int64) (t protoMessage) {
	for _, d := range dims {
		t.number(1, uint64(d))
	}
	t.number(2, kind)
	t.text(8, name)
	t.message(9, raw)
	return t
}

// valueInfoProto encodes a ValueInfoProto whose first dimension is the number of messages.
func valueInfoProto(name string, kind uint64, dims ...int64) (v protoMessage) {
	var shape, dim, kinds, outer protoMessage
	dim.text(2, "messages")
	shape.message(1, dim)
	for _, d := range dims {
		dim = nil
		dim.number(1, uint64(d))
		shape.message(1, dim)
	}
	kinds.number(1, kind)
	kinds.message(2, shape)
	outer.message(1, kinds)
	v.text(1, name)
	v.message(2, outer)
	return v
}

// ReadModel extracts the weights, bias and class names from a file produced by Write. It is not a general ONNX reader.
func ReadModel(file []byte) (m Model, err error) {
	err = forEachBytesField(file, func(field protowire.Number, b []byte) error {
		switch field {
		case 7:
			return forEachBytesField(b, func(field protowire.Number, b []byte) error {
				if field != 5 {
					return nil
				}
				return m.readTensor(b)
			})
		case 14:
			return forEachBytesField(b, func(field protowire.Number, b []byte) error {
				if field == 2 {
					m.Classes = strings.Split(string(b), ",")
				}
				return nil
			})
		}
		return nil
	})
	if err == nil && (len(m.Classes) == 0 || len(m.Bias) != len(m.Classes) || len(m.Weights) != Features*len(m.Classes)) {
		err = fmt.Errorf("inconsistent model: %d classes, %d biases and %d weights", len(m.Classes), len(m.Bias), len(m.Weights))
	}
	return m, err
}

func (m *Model) readTensor(b []byte) error {
	var name string
	var raw []byte
	err := forEachBytesField(b, func(field protowire.Number, b []byte) error {
		switch field {
		case 8:
			name = string(b)
		case 9:
			raw = b
		}
		return nil
	})
	switch name {
	case "weights":
		m.Weights = make([]int8, len(raw))
		for i, w := range raw {
			m.Weights[i] = int8(w)
		}
	case "bias":
		m.Bias = m.Bias[:0]
		for _, w := range decodeWords(raw) {
			m.Bias = append(m.Bias, int32(w))
		}
	}
	return err
}

// forEachBytesField calls f for each length-delimited field of a protobuf message, and skips the other fields.
func forEachBytesField(b []byte, f func(protowire.Number, []byte) error) error {
	for len(b) > 0 {
		field, kind, n := protowire.ConsumeTag(b)
		if n < 0 {
			return protowire.ParseError(n)
		}
		b = b[n:]
		if kind == protowire.BytesType {
			v, n := protowire.ConsumeBytes(b)
			if n < 0 {
				return protowire.ParseError(n)
			}
			if err := f(field, v); err != nil {
				return err
			}
			b = b[n:]
		} else if n = protowire.ConsumeFieldValue(field, kind, b); n < 0 {
			return protowire.ParseError(n)
		} else {
			b = b[n:]
		}
	}
	return nil
}
