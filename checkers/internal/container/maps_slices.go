package container

// KeepEarliest stores a value unless the map already has the key.
func KeepEarliest[K comparable, V any](m map[K]V, k K, v V) {
	if _, present := m[k]; !present {
		m[k] = v
	}
}

// CountFunc counts the items that satisfy a predicate.
func CountFunc[T any](items []T, matches func(T) bool) (n int) {
	for _, item := range items {
		if matches(item) {
			n++
		}
	}
	return n
}
