//go:build !wasm

package gun

// idleSouls remembers what was shown of souls whose last subscriber has left, so that a field keeps its state until it
// changes. Forgetting is safe: a field then gets the time of the space's latest change.
type idleSouls struct {
	shown map[string]vertex
	bytes int // the sum of sizeOf over shown; bytes <= maxIdleBytes
}

// keep remembers a soul, and forgets all others if there is no room for it.
func (i *idleSouls) keep(soul string, v vertex) {
	size := sizeOf(soul, v)
	if len(v) == 0 || size > maxIdleBytes {
		return
	}
	if i.shown == nil || i.bytes+size > maxIdleBytes {
		*i = idleSouls{shown: map[string]vertex{}}
	}
	i.shown[soul] = v
	i.bytes += size
}

// take removes and returns what was shown of a soul, or an empty vertex.
func (i *idleSouls) take(soul string) vertex {
	v := i.shown[soul]
	if v == nil {
		return vertex{}
	}
	delete(i.shown, soul)
	i.bytes -= sizeOf(soul, v)
	return v
}

// sizeOf estimates the memory that a vertex takes.
func sizeOf(soul string, v vertex) int {
	const perVertex, perField = 512, 96
	size := perVertex + len(soul)
	for key, f := range v {
		text, _ := f.value.(string)
		target, _ := f.value.(link)
		size += perField + len(key) + len(text) + len(target)
	}
	return size
}
