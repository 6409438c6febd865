package bench

import (
	"math"

	"github.com/lifegraph-os/lgos-sim/gpu"
	"github.com/lifegraph-os/lgos-sim/gpu/device"
)

// The names of the libraries' rows. ONNX Runtime has one name, whether it runs as a device or as a library.
const (
	gonumName = "gonum"
	ortName   = device.ONNX
)

// library is another implementation of some kernels. Each of its operations decodes an input into the library's own
// types, which is not timed.
type library struct {
	name, version string
	operations    map[string]func(input []byte) (peerJob, error)
}

// peerJob is a job that a library is ready to run.
type peerJob struct {
	operation string
	run       func() error
	output    func() []byte               // the result of the last run, in the kernel's layout
	close     func(got, want []byte) bool // for outputs of equal length; nil if only equal bits are right
	release   func()                      // may be nil
}

// closeProducts allows for the rounding of random products of a magnitude of at most 4, whose error grows with their sum.
func closeProducts(got, want []byte) bool {
	w := decode[float32](want)
	for i, v := range decode[float32](got) {
		if !(math.Abs(float64(v-w[i])) <= 2e-3+1e-5*math.Abs(float64(v))) {
			return false
		}
	}
	return true
}

// closeMatches compares the scores rank by rank. The indexes may differ where scores are nearly tied.
func closeMatches(got, want []byte) bool {
	g, w := decode[float32](got), decode[float32](want)
	for i := 1; i < len(g); i += 2 {
		if !(math.Abs(float64(g[i]-w[i])) <= gpu.CosineTolerance) {
			return false
		}
	}
	return true
}

// closeRanks allows 5 % of all rank to differ. The kernel rounds every share down, and gonum starts from random ranks.
func closeRanks(got, want []byte) bool {
	var distance float64
	w := decode[uint32](want)
	for i, v := range decode[uint32](got) {
		distance += math.Abs(float64(v) - float64(w[i]))
	}
	return distance <= 0.05*gpu.RankOne
}

// encodeMatches returns an output of cosine.topk.
func encodeMatches[I int | int64](indexes []I, score func(rank int) float32) []byte {
	var words []uint32
	for rank, i := range indexes {
		words = append(words, uint32(i), math.Float32bits(score(rank)))
	}
	return encode(words)
}
