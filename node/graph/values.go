package graph

import (
	"hash/crc32"
	"slices"
)

// valueIndex is a hash index of one property: which live elements have a value. The first query that asks for one by = makes it, and
// each later one reads again what changed.
type valueIndex struct {
	backlog
	prop   string
	having map[uint32][]uint32 // by the hash of a value: elements, ascending
	of     map[uint32][]uint32 // by element: the hashes of its values
}

// maxValueIndexes is how many properties have one: those that were asked for last.
const maxValueIndexes = 16

// backlog is the elements that an index is to read again.
type backlog struct {
	unread []uint32
	due    numbers // the same, as a set
}

func (b *backlog) changed(e uint32) {
	if b.due.add(e) {
		b.unread = append(b.unread, e)
	}
}

// withValue gives the live elements with a value in a property, and perhaps some with another. The list is not to be changed.
func (g *Graph) withValue(prop string, value []byte) []uint32 {
	var x *valueIndex
	if at := slices.IndexFunc(g.values, func(x *valueIndex) bool { return x.prop == prop }); at >= 0 {
		x = g.values[at]
		g.values = slices.Delete(g.values, at, at+1)
	} else {
		x = &valueIndex{prop: prop, having: map[uint32][]uint32{}, of: map[uint32][]uint32{}}
		for e := range g.elements() {
			x.changed(e)
		}
	}
	g.values = slices.Insert(g.values[:min(len(g.values), maxValueIndexes-1)], 0, x)
	for _, e := range x.unread {
		x.due.remove(e)
		x.read(g, e)
	}
	x.unread = nil
	return x.having[crc32.ChecksumIEEE(value)]
}

func (x *valueIndex) read(g *Graph, e uint32) {
	for _, h := range x.of[e] {
		at, _ := slices.BinarySearch(x.having[h], e)
		if x.having[h] = slices.Delete(x.having[h], at, at+1); len(x.having[h]) == 0 {
			delete(x.having, h)
		}
	}
	delete(x.of, e)
	if !g.live(e) {
		return
	}
	for _, v := range g.valuesOf(e, x.prop) {
		h := crc32.ChecksumIEEE(v)
		if at, has := slices.BinarySearch(x.having[h], e); !has {
			x.having[h], x.of[e] = slices.Insert(x.having[h], at, e), append(x.of[e], h)
		}
	}
}
