package document

import "github.com/lifegraph-os/lgos-sim/node/op"

// Cache keeps what the layouts of one document have decoded. It is valid until an operation loses or regains its effect. The
// zero Cache is empty.
type Cache struct {
	vertices map[op.Element]*vertex
	changes  map[*op.Operation][]Change
	markers  map[*op.Operation][]marker
}

// vertex is like readVertex. It does not keep an absence, which an operation can end.
func (c *Cache) vertex(source Source, id op.Element) *vertex {
	v := c.vertices[id]
	if v != nil {
		return v
	}
	v = readVertex(source, id)
	if v != nil {
		put(&c.vertices, id, v)
	}
	return v
}

func (c *Cache) changesOf(o *op.Operation, document op.Element) []Change {
	return kept(&c.changes, o, document, ChangesOf)
}

func (c *Cache) markersOf(o *op.Operation, document op.Element) []marker {
	return kept(&c.markers, o, document, markersOf)
}

// kept returns what decode returns, and calls that once for each operation.
func kept[T any](m *map[*op.Operation]T, o *op.Operation, document op.Element, decode func(*op.Operation, op.Element) T) T {
	value, known := (*m)[o]
	if !known {
		value = decode(o, document)
		put(m, o, value)
	}
	return value
}

func put[K comparable, V any](m *map[K]V, key K, value V) {
	if *m == nil {
		*m = map[K]V{}
	}
	(*m)[key] = value
}
