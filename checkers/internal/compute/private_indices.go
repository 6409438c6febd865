package compute

import (
	"encoding/binary"
	"fmt"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// falseIndex describes an entry of a task's cosine.topk output whose vector does not have the stated score, or returns "". A
// comparator cannot see that: it takes any index with the last place's score for a tie.
func (v *privateTasks) falseIndex(t *task, job jobID, output []byte) string {
	if job.name != gpu.CosineTopK || len(output)%8 != 0 {
		return ""
	}
	in, err := gpu.DeviceLimits.DecodeCosineTopK(v.wholeInput(job))
	if err != nil {
		return ""
	}
	for entry := range slices.Chunk(output, 8) {
		index := binary.LittleEndian.Uint32(entry)
		if index >= uint32(in.N) {
			return fmt.Sprintf("it lists vector %d, but the input has only %d", index, in.N)
		}
		score := cosine(in.Query, in.Vectors[int(index)*in.Dim:][:in.Dim])
		if math.Abs(score-f32(entry[4:])) > t.comparator().doubled().tolerance {
			return fmt.Sprintf("it gives vector %d the score %.6g, not %.6g", index, f32(entry[4:]), score)
		}
	}
	return ""
}

func cosine(a, b []float32) float64 {
	dot := func(x, y []float32) (sum float64) {
		for i := range x {
			sum += float64(x[i]) * float64(y[i])
		}
		return sum
	}
	if dot(a, b) == 0 {
		return 0
	}
	return dot(a, b) / math.Sqrt(dot(a, a)*dot(b, b))
}
