package models

import (
	"fmt"
	"slices"

	"google.golang.org/protobuf/encoding/protowire"
)

// onnxFile is where a model in the layout of Transformers.js has its graph and its f32 weights.
const onnxFile = "onnx/model.onnx"

// openEncoder loads a text encoder that Hugging Face's exporter wrote.
func openEncoder(file []byte, runtime Runtime) (func(tokens []int64) ([]Tensor, error), error) {
	inputs, outputs := graphInterface(file)
	if !slices.Contains(inputs, "input_ids") || len(outputs) == 0 {
		return nil, fmt.Errorf("%s is not the ONNX file of a text encoder: it has no input input_ids, or no output", onnxFile)
	}
	for _, name := range inputs {
		if !slices.Contains([]string{"input_ids", "attention_mask", "token_type_ids"}, name) {
			return nil, fmt.Errorf("%s takes the input %.40q; an encoder may take input_ids, attention_mask and token_type_ids", onnxFile, name)
		}
	}
	output := outputs[max(slices.Index(outputs, "last_hidden_state"), 0)]
	run, err := runtime(file, inputs, []string{output})
	if err != nil {
		return nil, fmt.Errorf("%s: %w", onnxFile, err)
	}
	return func(tokens []int64) ([]Tensor, error) {
		n := len(tokens)
		rows := map[string][]int64{"input_ids": tokens, "attention_mask": slices.Repeat([]int64{1}, n), "token_type_ids": make([]int64, n)}
		var tensors []Tensor
		for _, name := range inputs {
			tensors = append(tensors, Tensor{Shape: []int64{1, int64(n)}, Ints: rows[name]})
		}
		return run(tensors...)
	}, nil
}

// graphInterface returns the names of the inputs and outputs of an ONNX file, as far as it is well-formed.
func graphInterface(file []byte) (inputs, outputs []string) {
	names := func(graph []byte, field protowire.Number) (list []string) {
		for _, info := range fieldsOf(graph, field) {
			for _, name := range fieldsOf(info, 1) {
				list = append(list, string(name))
			}
		}
		return list
	}
	for _, graph := range fieldsOf(file, 7) {
		inputs = append(inputs, names(graph, 11)...)
		outputs = append(outputs, names(graph, 12)...)
	}
	return inputs, outputs
}

// fieldsOf returns the contents of a message's length-delimited fields with a number.
func fieldsOf(message []byte, wanted protowire.Number) (contents [][]byte) {
	for len(message) > 0 {
		field, kind, size := protowire.ConsumeField(message)
		if size < 0 {
			break
		}
		if field == wanted && kind == protowire.BytesType {
			_, _, tag := protowire.ConsumeTag(message)
			content, _ := protowire.ConsumeBytes(message[tag:])
			contents = append(contents, content)
		}
		message = message[size:]
	}
	return contents
}
