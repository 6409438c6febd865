//go:build cgo && !nogpu && (linux || darwin) && (amd64 || arm64)

package bench

import (
	"errors"
	"slices"
	"strings"

	ort "github.com/yalue/onnxruntime_go"
	"google.golang.org/protobuf/encoding/protowire"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// ortLibrary runs ONNX operators on the given number of threads. device.OpenONNX must have loaded the library.
func ortLibrary(threads int) library {
	with := func(build func(*ortGraph, []byte) (peerJob, error)) func([]byte) (peerJob, error) {
		return func(input []byte) (peerJob, error) {
			g := new(ortGraph)
			job, err := build(g, input)
			if err = errors.Join(err, g.err); err == nil {
				err = g.open(threads)
			}
			if err != nil {
				g.release()
				return peerJob{}, err
			}
			job.run = func() error { return g.session.Run(g.inputs.values, g.outputs.values) }
			job.release = g.release
			return job, nil
		}
	}
	return library{ortName, "ONNX Runtime " + ort.GetVersion(), map[string]func([]byte) (peerJob, error){
		gpu.MatMul: with(ortMatMul), gpu.MatMulInt8: with(ortMatMulInt8), gpu.CosineTopK: with(ortCosine),
	}}
}

func ortMatMul(g *ortGraph, input []byte) (peerJob, error) {
	in, err := gpu.DeviceLimits.DecodeMatMul(input)
	c := make([]float32, in.M*in.N)
	bind(g, &g.inputs, "a", in.A, in.M, in.K)
	bind(g, &g.inputs, "b", in.B, in.K, in.N)
	bind(g, &g.outputs, "c", c, in.M, in.N)
	g.node("MatMul", "a b", "c")
	return peerJob{operation: "MatMul", output: func() []byte { return encode(c) }, close: closeProducts}, err
}

func ortMatMulInt8(g *ortGraph, input []byte) (peerJob, error) {
	in, err := gpu.DeviceLimits.DecodeMatMulInt8(input)
	c := make([]int32, in.M*in.N)
	bind(g, &g.inputs, "a", decode[int8](in.A), in.M, in.K)
	bind(g, &g.inputs, "b", decode[int8](in.B), in.K, in.N)
	bind(g, &g.outputs, "c", c, in.M, in.N)
	g.node("MatMulInteger", "a b", "c")
	return peerJob{operation: "MatMulInteger", output: func() []byte { return encode(c) }}, err
}

// ortCosine uses Gemm with the vectors transposed, because MatMul is several times slower with a single column.
func ortCosine(g *ortGraph, input []byte) (peerJob, error) {
	in, err := gpu.DeviceLimits.DecodeCosineTopK(input)
	scores, indexes := make([]float32, in.K), make([]int64, in.K)
	bind(g, &g.inputs, "q", in.Query, 1, in.Dim)
	bind(g, &g.inputs, "v", in.Vectors, in.N, in.Dim)
	bind(g, &g.inputs, "k", []int64{int64(in.K)}, 1)
	bind(g, &g.inputs, "last", []int64{-1}, 1)
	bind(g, &g.outputs, "scores", scores, 1, in.K)
	bind(g, &g.outputs, "indexes", indexes, 1, in.K)
	g.node("Gemm", "q v", "dots", attribute{"transB", 1})
	g.node("ReduceL2", "q last", "length")
	g.node("Mul", "v v", "squares") // with ReduceSum, faster than ReduceL2
	g.node("ReduceSum", "squares last", "sums", attribute{"keepdims", 0})
	g.node("Sqrt", "sums", "lengths")
	g.node("Mul", "lengths length", "divisors")
	g.node("Div", "dots divisors", "cosines")
	g.node("TopK", "cosines k", "scores indexes")
	return peerJob{
		operation: "Gemm, ReduceSum and TopK",
		output:    func() []byte { return encodeMatches(indexes, func(rank int) float32 { return scores[rank] }) },
		close:     closeMatches,
	}, err
}

// ortGraph is an ONNX model under construction, with the tensors that it reads and writes. Field numbers are those of
// onnx.proto3.
type ortGraph struct {
	nodes           []byte // the field `node` of a GraphProto
	inputs, outputs ortTensors
	session         *ort.DynamicAdvancedSession
	err             error
}

type ortTensors struct {
	names  []string
	values []ort.Value
}

// bind adds a tensor that shares the memory of data.
func bind[T ort.TensorData](g *ortGraph, to *ortTensors, name string, data []T, dims ...int) {
	var shape ort.Shape
	for _, d := range dims {
		shape = append(shape, int64(d))
	}
	t, err := ort.NewTensor(shape, data)
	if g.err = errors.Join(g.err, err); err == nil {
		to.names, to.values = append(to.names, name), append(to.values, t)
	}
}

// attribute is an integer attribute of an operator.
type attribute struct {
	name  string
	value uint64
}

// node adds an operator. The names in inputs and outputs are separated by spaces.
func (g *ortGraph) node(operator, inputs, outputs string, attributes ...attribute) {
	n := protoBytes(nil, 4, operator)
	for name := range strings.FieldsSeq(inputs) {
		n = protoBytes(n, 1, name)
	}
	for name := range strings.FieldsSeq(outputs) {
		n = protoBytes(n, 2, name)
	}
	const integer = 2 // an AttributeType
	for _, a := range attributes {
		n = protoBytes(n, 5, protoNumber(protoNumber(protoBytes(nil, 1, a.name), 3, a.value), 20, integer))
	}
	g.nodes = protoBytes(g.nodes, 1, n)
}

// declare appends a ValueInfoProto for each tensor.
func (t ortTensors) declare(graph []byte, field protowire.Number) []byte {
	for i, v := range t.values {
		var shape []byte
		for _, d := range v.GetShape() {
			shape = protoBytes(shape, 1, protoNumber(nil, 1, uint64(d)))
		}
		tensor := protoBytes(protoNumber(nil, 1, uint64(v.DataType())), 2, shape)
		graph = protoBytes(graph, field, protoBytes(protoBytes(nil, 1, t.names[i]), 2, protoBytes(nil, 1, tensor)))
	}
	return graph
}

func (g *ortGraph) open(threads int) error {
	const irVersion, opset = 8, 18
	graph := g.outputs.declare(g.inputs.declare(protoBytes(g.nodes, 2, "bench"), 11), 12)
	model := protoBytes(protoBytes(protoNumber(nil, 1, irVersion), 7, graph), 8, protoNumber(nil, 2, opset))
	options, err := ort.NewSessionOptions()
	if err != nil {
		return err
	}
	defer options.Destroy()
	if err := options.SetIntraOpNumThreads(threads); err != nil {
		return err
	}
	g.session, err = ort.NewDynamicAdvancedSessionWithONNXData(model, g.inputs.names, g.outputs.names, options)
	return err
}

// release also ends the session's threads, which would otherwise spin during the next row.
func (g *ortGraph) release() {
	if g.session != nil {
		g.session.Destroy()
	}
	for _, v := range slices.Concat(g.inputs.values, g.outputs.values) {
		v.Destroy()
	}
}

func protoNumber(b []byte, field protowire.Number, v uint64) []byte {
	return protowire.AppendVarint(protowire.AppendTag(b, field, protowire.VarintType), v)
}

func protoBytes[T string | []byte](b []byte, field protowire.Number, v T) []byte {
	return protowire.AppendBytes(protowire.AppendTag(b, field, protowire.BytesType), []byte(v))
}
