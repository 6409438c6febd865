package meaning

import (
	"cmp"
	"slices"
)

// sameTopic is the least mean cosine between two groups of texts that are about one topic.
const sameTopic = 0.3

// Clusters groups texts by topic, through agglomeration with average linkage. It returns the groups of at least two, largest
// first. Each has the indexes of its texts, from the most central to the least.
func Clusters(vectors []Vector) [][]int {
	n := len(vectors)
	groups, sums := make([][]int, n), make([][]float64, n) // sums[a][b] adds the cosines between two groups, for b < a
	for a := range groups {
		groups[a] = []int{a}
		for b := range a {
			sums[a] = append(sums[a], Dot(vectors[a], vectors[b]))
		}
	}
	sum := func(a, b int) *float64 { return &sums[max(a, b)][min(a, b)] }
	for {
		from, into, best := -1, -1, sameTopic
		for a := range n {
			for b := range a {
				pairs := len(groups[a]) * len(groups[b])
				if pairs > 0 && sums[a][b]/float64(pairs) > best {
					from, into, best = a, b, sums[a][b]/float64(pairs)
				}
			}
		}
		if from < 0 {
			break
		}
		for other := range n {
			if other != from && other != into {
				*sum(into, other) += *sum(from, other)
			}
		}
		groups[into] = append(groups[into], groups[from]...)
		groups[from] = nil
	}
	groups = slices.DeleteFunc(groups, func(g []int) bool { return len(g) < 2 })
	for _, g := range groups {
		sortByCentrality(g, vectors)
	}
	slices.SortStableFunc(groups, func(a, b []int) int { return len(b) - len(a) })
	return groups
}

func sortByCentrality(group []int, vectors []Vector) {
	centre := make(Vector, len(vectors[group[0]]))
	for _, member := range group {
		for i, v := range vectors[member] {
			centre[i] += v
		}
	}
	closeness := make([]float64, len(vectors))
	for _, member := range group {
		closeness[member] = Dot(centre, vectors[member])
	}
	slices.SortStableFunc(group, func(a, b int) int { return cmp.Compare(closeness[b], closeness[a]) })
}
