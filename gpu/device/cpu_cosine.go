package device

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// cosineTopK scores ranges of vectors in parallel, keeps the best k of each range, and merges those.
func (c cpu) cosineTopK(input []byte) ([]byte, error) {
	in, err := gpu.DecodeCosineTopK(input)
	if err != nil {
		return nil, err
	}
	_, qq := cosineSums(in.Query, in.Query)
	parts := c.split(in.N, 1+(1<<15)/in.Dim)
	lists := make([][]match, parts)
	parallel(in.N, parts, func(p, low, high int) {
		best := make([]match, 0, in.K+1)
		for i := low; i < high; i++ {
			m := match{index: uint32(i)}
			if qv, vv := cosineSums(in.Query, in.Vectors[i*in.Dim:(i+1)*in.Dim]); qv != 0 {
				m.score = qv / float32(math.Sqrt(float64(qq*vv)))
			}
			if len(best) < in.K || m.score > best[in.K-1].score {
				at, _ := slices.BinarySearchFunc(best, m, bestFirst)
				best = slices.Insert(best, at, m)[:min(len(best)+1, in.K)]
			}
		}
		lists[p] = best
	})
	all := slices.Concat(lists...)
	slices.SortFunc(all, bestFirst)
	out := make([]byte, 8*in.K)
	for i, m := range all[:in.K] {
		binary.LittleEndian.PutUint32(out[8*i:], m.index)
		binary.LittleEndian.PutUint32(out[8*i+4:], math.Float32bits(m.score))
	}
	return out, nil
}

// match is one entry of the result of cosine.topk.
type match struct {
	index uint32
	score float32
}

func bestFirst(a, b match) int {
	return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(a.index, b.index))
}

// cosineSums returns q·v and v·v, each summed in eight lanes. The conversions prevent fused multiply-adds.
func cosineSums(q, v []float32) (qv, vv float32) {
	var s, t [8]float32
	q = q[:len(v)]
	for i, x := range v {
		s[i&7] += float32(q[i] * x)
		t[i&7] += float32(x * x)
	}
	for half := 4; half > 0; half /= 2 {
		for j := range half {
			s[j] += s[j+half]
			t[j] += t[j+half]
		}
	}
	return s[0], t[0]
}
