package models

import (
	"fmt"
	"strings"

	"github.com/nlpodyssey/safetensors"
	"google.golang.org/protobuf/encoding/protowire"
)

// onnxWeights is a tensorFile with the f32 constants of a file that PyTorch exported. The weights of its linear layers are
// [inputs, outputs], which is the transpose of PyTorch's.
type onnxWeights map[string]safetensors.TensorView

func (w onnxWeights) Tensor(name string) (safetensors.TensorView, bool) {
	t, found := w[name]
	return t, found
}

// readONNXWeights reads a file whose hash is pinned. The tensors share its memory.
func readONNXWeights(file []byte) (onnxWeights, error) {
	w := onnxWeights{}
	for _, graph := range fieldsOf(file, 7) {
		for _, tensor := range fieldsOf(graph, 5) {
			kinds, names, data := numbersOf(tensor, 2), fieldsOf(tensor, 8), fieldsOf(tensor, 9)
			if len(kinds) != 1 || kinds[0] != onnxFloat || len(names) != 1 || len(data) != 1 {
				continue
			}
			view, err := safetensors.NewTensorView(safetensors.F32, numbersOf(tensor, 1), data[0])
			if err != nil {
				return nil, fmt.Errorf("%s: %s: %w", onnxFile, names[0], err)
			}
			w[string(names[0])] = view
		}
		w.nameLinearLayers(fieldsOf(graph, 1))
	}
	return w, nil
}

// nameLinearLayers restores the names that the exporter replaced by numbers. It wrote each linear layer as
// Add(LAYER.bias, MatMul(x, weights)), and kept only the name of the bias.
func (w onnxWeights) nameLinearLayers(nodes [][]byte) {
	factors := map[string]string{} // the second operand of each product
	for _, node := range nodes {
		operators, inputs, outputs := fieldsOf(node, 4), fieldsOf(node, 1), fieldsOf(node, 2)
		if len(operators) != 1 || len(inputs) != 2 || len(outputs) != 1 {
			continue
		}
		if string(operators[0]) == "MatMul" {
			factors[string(outputs[0])] = string(inputs[1])
		}
		layer, isBias := strings.CutSuffix(string(inputs[0]), ".bias")
		weights, isProduct := w[factors[string(inputs[1])]]
		if isBias && isProduct {
			w[layer+".weight"] = weights
		}
	}
}

// numbersOf returns the values of a message's varint fields with a number.
func numbersOf(message []byte, wanted protowire.Number) (values []uint64) {
	for len(message) > 0 {
		field, kind, size := protowire.ConsumeField(message)
		if size < 0 {
			break
		}
		if field == wanted && kind == protowire.VarintType {
			_, _, tag := protowire.ConsumeTag(message)
			value, _ := protowire.ConsumeVarint(message[tag:])
			values = append(values, value)
		}
		message = message[size:]
	}
	return values
}
