package spec

// foldCounter returns the sum of all effective increments, with 64-bit wraparound.
func foldCounter(writes []write) (any, bool) {
	var sum int64
	writes = effective(writes)
	for _, w := range writes {
		sum += w.mutation.delta
	}
	return sum, len(writes) > 0
}
