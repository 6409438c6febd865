package device

import (
	"cmp"
	"math"
	"slices"

	"github.com/lifegraph-os/lgos-sim/gpu"
)

// batchWords is about the number of elements that are checked and then scored at a time, while they are in the L1 cache.
const batchWords = 1 << 12

// cosineTopK scores ranges of vectors in parallel, keeps the best k of each range, and merges those.
func (c cpu) cosineTopK(in gpu.Input) ([]byte, error) {
	n, dim, k := int(in.Fields[0]), int(in.Fields[1]), int(in.Fields[2])
	query, vectors := reinterpret[float32](asWords(in.Arrays)), reinterpret[float32](asWords(in.Operand))
	parts := c.split(n, 1+(1<<18)/dim)
	lists, valid := make([][]match, parts), make([]bool, parts)
	parallel(n, parts, func(p, low, high int) { lists[p], valid[p] = c.nearest(k, query, vectors, low, high) })
	if slices.Contains(valid, false) {
		return nil, elementError(gpu.CosineTopK, in)
	}
	best := slices.Concat(lists...)
	slices.SortFunc(best, bestFirst)
	out := make([]uint32, 0, 2*k)
	for _, m := range best[:k] {
		out = append(out, m.index, math.Float32bits(m.score))
	}
	return asBytes(out), nil
}

// nearest returns the best k of the vectors low..high, in order, and whether they and the query are valid.
func (c cpu) nearest(k int, query, vectors []float32, low, high int) (best []match, valid bool) {
	invalid := func(x []float32) bool { return !c.areVectors(reinterpret[uint32](x)) }
	if invalid(query) {
		return nil, false
	}
	dim := len(query)
	size := max(batchWords/dim&^3, 4) // the vector code takes four at a time
	sums := make([][2]float32, min(size, high-low+1))
	c.ops.Dots(sums[:1], query, query)
	qq := sums[0][0]
	best = make([]match, 0, k+1)
	for first := low; first < high; first += size {
		count := min(size, high-first)
		batch := vectors[first*dim:][:count*dim]
		if invalid(batch) {
			return nil, false
		}
		c.ops.Dots(sums[:count], query, batch)
		for i, sum := range sums[:count] {
			m := match{index: uint32(first + i)}
			if qv, vv := sum[0], sum[1]; qv != 0 {
				m.score = qv / float32(math.Sqrt(float64(qq*vv)))
			}
			if len(best) < k || m.score > best[k-1].score {
				at, _ := slices.BinarySearchFunc(best, m, bestFirst)
				best = slices.Insert(best, at, m)[:min(len(best)+1, k)]
			}
		}
	}
	return best, true
}

// match is one entry of the result of cosine.topk.
type match struct {
	index uint32
	score float32
}

func bestFirst(a, b match) int {
	return cmp.Or(cmp.Compare(b.score, a.score), cmp.Compare(a.index, b.index))
}
