package device

import (
	"sync"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// weightsByClass returns the classifier's weights as [classes][Features], and its bias.
var weightsByClass = sync.OnceValues(func() ([]int8, []int32) {
	weights, bias := gpu.ChatWeights()
	rows := make([]int8, len(weights))
	for i, w := range weights {
		rows[i%len(bias)*gpu.Features+i/len(bias)] = w
	}
	return rows, bias
})

func (c cpu) classify(input []byte) ([]byte, error) {
	messages, err := gpu.DecodeMessages(input)
	if err != nil {
		return nil, err
	}
	weights, bias := weightsByClass()
	size := 1 + len(bias)
	out := make([]int32, size*len(messages))
	parallel(len(messages), c.split(len(messages), 100), func(_, low, high int) {
		counts := make([]byte, gpu.Features)
		for i := low; i < high; i++ {
			clear(counts)
			gpu.Count(counts, messages[i])
			scores := out[i*size+1 : (i+1)*size]
			copy(scores, bias)
			c.ops.AddScores(scores, counts, weights)
			label := 0
			for j, s := range scores {
				if s > scores[label] {
					label = j
				}
			}
			out[i*size] = int32(label)
		}
	})
	return asBytes(out), nil
}
