package search

import "slices"

// minimize finds a small subset of 0..n-1 for which a test still holds, given that it holds for the whole. This is
// delta debugging (Zeller and Hildebrandt 2002, ddmin); it tries subsets while they are large, and complements after
// that. If the test is monotone, no single element can be removed from the result.
//
// first receives subsets, each smaller than the last that held, and returns the index of the first that holds, or -1.
// ok is false once the budget is used up; the result is then the smallest subset so far.
func minimize(n int, first func(parts [][]int) (held int, ok bool)) []int {
	cur := make([]int, n)
	for i := range cur {
		cur[i] = i
	}
	chunks, from := 2, 0
	for len(cur) > 0 {
		chunks = min(chunks, len(cur))
		parts := make([][]int, 0, 2*chunks)
		if chunks == 3 || chunks == 4 { // with two chunks, subsets and complements are the same
			parts = append(parts, splitChunks(cur, chunks)...)
		}
		subsets := len(parts)
		for k := range chunks { // continue where the last success was
			parts = append(parts, withoutChunk(cur, chunks, (from+k)%chunks))
		}
		held, ok := first(parts)
		switch {
		case held >= 0 && held < subsets:
			cur, chunks, from = parts[held], 2, 0
		case held >= 0:
			from = (from + held - subsets) % chunks
			cur, chunks = parts[held], max(chunks-1, 2)
		case !ok || chunks == len(cur):
			return cur
		default:
			chunks, from = 2*chunks, 0
		}
		if !ok {
			return cur
		}
	}
	return cur
}

// chunkStart returns the index at which the k-th chunk of n elements starts.
func chunkStart(n, chunks, k int) int { return n * k / chunks }

func splitChunks(all []int, chunks int) (out [][]int) {
	for k := range chunks {
		out = append(out, slices.Clone(all[chunkStart(len(all), chunks, k):chunkStart(len(all), chunks, k+1)]))
	}
	return out
}

func withoutChunk(all []int, chunks, k int) []int {
	return slices.Delete(slices.Clone(all), chunkStart(len(all), chunks, k), chunkStart(len(all), chunks, k+1))
}
