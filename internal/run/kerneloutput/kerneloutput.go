// Package kerneloutput reads the output of a built-in compute kernel as numbers, for assertions and for the messages of checkers.
package kerneloutput

import (
	"encoding/binary"
	"math"
	"strconv"
)

// decoder reads one number of four bytes.
type decoder func(word uint32) any

func unsigned(word uint32) any { return int64(word) }
func signed(word uint32) any   { return int64(int32(word)) }

// float reads an f32 by way of its shortest decimal, so that it equals what a user writes.
func float(word uint32) any {
	x, _ := strconv.ParseFloat(strconv.FormatFloat(float64(math.Float32frombits(word)), 'g', -1, 32), 64)
	return x
}

// layoutOf returns the decoders that repeat until a compute kernel's output ends, or nil if that is no list of numbers.
func layoutOf(kernel string) []decoder {
	switch kernel {
	case "matmul.f32":
		return []decoder{float}
	case "matmul.i8", "chat.classify":
		return []decoder{signed}
	case "cosine.topk":
		return []decoder{unsigned, float}
	case "prefixsum.u32", "histogram.u32", "bfs.u32", "components.u32", "pagerank.u32", "pagerank.step":
		return []decoder{unsigned}
	}
	return nil
}

// Numbers returns the numbers in an output, each an int64 or a float64. It returns nil for a compute kernel that has none.
func Numbers(kernel string, output []byte) (numbers []any) {
	layout := layoutOf(kernel)
	for i := 0; len(layout) > 0 && 4*i+4 <= len(output); i++ {
		numbers = append(numbers, layout[i%len(layout)](binary.LittleEndian.Uint32(output[4*i:])))
	}
	return numbers
}
