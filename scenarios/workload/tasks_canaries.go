package workload

import (
	"encoding/binary"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// canaryBytes is the length of what user.canary returns.
const canaryBytes = 40

// withCanary returns an input that holds a canary, if its job has room for one.
func withCanary(name string, input []byte, canary string) []byte {
	le := binary.LittleEndian
	if len(canary) != canaryBytes || len(input) < 4 {
		return input
	}
	count := le.Uint32(input)
	switch name {
	case gpu.Classify, gpu.TextEmbed, gpu.TextEmbedMultilingual: // one text more
		if count < maxTexts {
			return slices.Concat(le.AppendUint32(nil, count+1), input[4:], gpu.EncodeMessages(canary)[4:])
		}
	case gpu.TextGenerate, gpu.TextInstruct:
		return slices.Concat(input, []byte(canary))
	case gpu.PrefixSum:
		return prefixSumWithCanary(input, canary)
	}
	return input
}

// prefixSumWithCanary puts numbers in front of an input whose sums spell the canary, so that the output holds it too,
// and then the canary itself. They take the place of as many numbers, if there are enough.
func prefixSumWithCanary(input []byte, canary string) []byte {
	le := binary.LittleEndian
	var numbers []byte
	var sum uint32
	for word := range slices.Chunk([]byte(canary), 4) {
		numbers = le.AppendUint32(numbers, le.Uint32(word)-sum)
		sum = le.Uint32(word)
	}
	numbers = append(numbers, canary...)
	numbers = append(numbers, input[min(4+len(numbers), len(input)):]...)
	return append(le.AppendUint32(nil, uint32(len(numbers)/4)), numbers...)
}
