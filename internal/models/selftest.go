package models

import (
	"fmt"
	"math"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

const selfTestText = "Could someone review my pull request before Friday? It only changes"

// knownAnswers has every 16th component of PyTorch's embedding of selfTestText, by job.
func knownAnswers() map[string][]float64 {
	return map[string][]float64{
		gpu.TextEmbed: {
			-0.09790371, 0.04710327, -0.06188355, -0.01478705, 0.02044341, -0.07067361, -0.06560639, 0.01851644,
			0.00815937, 0.06823988, 0.05495742, 0.01069094, -0.09331083, 0.03279462, -0.07464068, -0.03713182,
			-0.16638647, -0.05068446, 0.04572291, 0.01878945, 0.05702055, -0.03488764, -0.00070025, -0.01429794,
		},
		gpu.TextEmbedMultilingual: {
			-0.08123546, 0.02983784, -0.09568265, -0.05119575, -0.06070655, -0.05718857, -0.09931335, -0.00869249,
			0.00712366, 0.03492786, 0.07092452, 0.12023360, 0.06970342, 0.10816752, 0.03936577, -0.08169351,
			-0.12487216, 0.01972310, 0.01262515, 0.07038044, 0.02720723, -0.00983833, 0.03187067, -0.02354373,
		},
	}
}

// SelfTest checks that a job's embeddings are precise enough on some device. WebGPU allows functions such as exp to be coarser
// than a CPU's, and a worker whose results are outside the tolerance would be convicted. The other jobs convict nobody.
func SelfTest(job string, run func(input []byte) ([]byte, error)) error {
	if !gpu.Embeds(job) {
		return nil
	}
	out, err := run(gpu.EncodeMessages(selfTestText))
	if err != nil {
		return err
	}
	if len(out) != 4*gpu.EmbeddingSize {
		return fmt.Errorf("the self-test's embedding has %d bytes", len(out))
	}
	vector := gpu.DecodeEmbeddings(out)[0]
	for i, want := range knownAnswers()[job] {
		off := math.Abs(float64(vector[16*i]) - want)
		if !(off <= gpu.EmbeddingTolerance/10) {
			return fmt.Errorf("the self-test's embedding is off by %.2g", off)
		}
	}
	return nil
}
