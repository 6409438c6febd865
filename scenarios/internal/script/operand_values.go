package script

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const addOperand = "add_operand"

// headForms are the kernelForms of the inputs that leave their operands out.
func headForms() map[string]kernelForm {
	matmul := func(t numberType) kernelForm {
		return kernelForm{[]string{"a", "n"}, func(w *inputWriter) {
			w.sizes(w.shape("a"))
			w.write(u32, "n")
			w.write(t, "a")
		}}
	}
	return map[string]kernelForm{
		gpu.MatMul:     matmul(f32),
		gpu.MatMulInt8: matmul(i8),
		gpu.CosineTopK: {[]string{"k", "query", "n"}, func(w *inputWriter) {
			w.write(u32, "n")
			w.sizes(w.length("query"))
			w.write(u32, "k")
			w.write(f32, "query")
		}},
	}
}

func errNoOperand(kernel string) error {
	return fmt.Errorf("only %s, %s and %s have an operand, and not %q", gpu.MatMul, gpu.MatMulInt8, gpu.CosineTopK, kernel)
}

// taskInput is kernelInput for run_task, whose input may be random, have longer sides, and leave its operand out.
func taskInput(kernel string, written any, hasOperand bool) ([]byte, error) {
	fields, _ := written.(map[string]any)
	switch {
	case !gpu.HasShapes(kernel) && hasOperand:
		return nil, errNoOperand(kernel)
	case !gpu.HasShapes(kernel):
		return kernelInput(kernel, written)
	case fields["shape"] != nil:
		return randomPart(kernel, fields, hasOperand, false)
	case hasOperand: // the node checks it, since only that has the operand
		return headForms()[kernel].bytesOf(kernel, written)
	}
	input, err := kernelForms()[kernel].bytesOf(kernel, written)
	if err == nil {
		_, _, err = gpu.ParseLargeTask(kernel, input, nil)
	}
	return input, err
}

// operandData encodes the data of add_operand, which is written as {kernel, rows} or {kernel, shape, seed}.
func operandData(written map[string]any) ([]byte, error) {
	fields := maps.Clone(written)
	kernel, _ := fields["kernel"].(string)
	delete(fields, "kernel")
	switch {
	case kernel == "":
		return nil, errors.New("write {kernel: matmul.f32, rows: [[1, 2]]}, {kernel: matmul.f32, shape: 32x768x3072} or {path: FILE}")
	case !gpu.HasShapes(kernel):
		return nil, errNoOperand(kernel)
	case fields["shape"] != nil:
		return randomPart(kernel, fields, true, true)
	}
	element := f32
	if kernel == gpu.MatMulInt8 {
		element = i8
	}
	form := kernelForm{[]string{"rows"}, func(w *inputWriter) {
		w.shape("rows")
		w.write(element, "rows")
	}}
	data, err := form.bytesOf(kernel, fields)
	if err == nil {
		err = gpu.CheckOperand(kernel, data)
	}
	return data, err
}

// randomPart returns a random input of the shape and the seed in some fields. If it is divided, that is its operand or else the rest.
// A plan so holds the seed and not the bytes.
func randomPart(kernel string, fields map[string]any, isDivided, wantsOperand bool) ([]byte, error) {
	keys := []string{"shape", "seed"}
	for _, key := range slices.Sorted(maps.Keys(fields)) {
		if !slices.Contains(keys, key) {
			return nil, errors.New(suggest.Unknown("key", key, keys))
		}
	}
	text, _ := scalarText(fields["shape"])
	shape, err := gpu.ParseShape(text)
	if err == nil {
		err = gpu.CheckHeader(kernel, shape)
	}
	if err != nil {
		return nil, fmt.Errorf("shape: %w", err)
	}
	seed, isNumber := number(fields["seed"])
	isValidSeed := isNumber && seed == math.Trunc(seed) && seed >= 0 && seed <= math.MaxUint32
	if fields["seed"] != nil && !isValidSeed {
		return nil, fmt.Errorf("seed: %s is not a whole number from 0 to %d", format(fields["seed"], shortHex), uint32(math.MaxUint32))
	}
	_, operandSize, _ := shape.Sizes(kernel)
	var part []byte
	if !wantsOperand {
		part = shape.RandomHead(kernel, sim.Seed(seed).Stream("head"))
	}
	if wantsOperand || !isDivided {
		part = gpu.AppendRandomElements(slices.Grow(part, operandSize+3), kernel, operandSize, sim.Seed(seed).Stream("operand"))
	}
	return part, nil
}
