package runner

import "testing"

func TestResultCache(t *testing.T) {
	var cache resultCache
	computed := uint64(0)
	get := func(job, input string, size int) uint64 {
		return cache.get(job, []byte(input), func() sandboxResult {
			computed++
			return sandboxResult{make([]byte, size), computed}
		}).fuel
	}
	for i, c := range []struct {
		job, input string
		size       int
		want       uint64
	}{
		{"a", "x", 1, 1}, {"a", "x", 1, 1}, {"b", "x", 1, 2}, {"a", "y", 1, 3}, {"a", "x", 1, 1},
		{"a", "large", maxCachedBytes, 4}, {"a", "x", 1, 5},
	} {
		if got := get(c.job, c.input, c.size); got != c.want {
			t.Errorf("call %d: want the result of computation %d, got %d", i, c.want, got)
		}
	}
}
