package container

// KeepEarliest keeps what came first, unless an earlier one is known.
func KeepEarliest[K comparable, V any](known map[K]V, k K, at V) {
	if _, before := known[k]; !before {
		known[k] = at
	}
}

func CountFunc[T any](hosts []T, so func(T) bool) (n int) {
	for _, h := range hosts {
		if so(h) {
			n++
		}
	}
	return n
}
