package graph

import (
	"hash/crc32"
	"slices"
)

// valueIndex is a hash index from the values of one property to live elements. The first query that uses = on the
// property builds it, and later queries reindex the elements that changed.
type valueIndex struct {
	dirtyList
	prop      string
	byHash    map[uint32][]uint32 // elements by value hash, ascending
	byElement map[uint32][]uint32 // value hashes by element
}

// maxValueIndexes is the number of value indexes kept. The least recently used one is dropped.
const maxValueIndexes = 16

// dirtyList holds the elements that an index must read again.
type dirtyList struct {
	dirty    []uint32
	dirtySet bitset // the same, as a set
}

func (b *dirtyList) changed(e uint32) {
	if b.dirtySet.add(e) {
		b.dirty = append(b.dirty, e)
	}
}

// withValue returns the live elements that have a value in a property, plus any hash collisions. The result must not be
// modified.
func (g *Graph) withValue(prop string, value []byte) []uint32 {
	var x *valueIndex
	if at := slices.IndexFunc(g.valueIndexes, func(x *valueIndex) bool { return x.prop == prop }); at >= 0 {
		x = g.valueIndexes[at]
		g.valueIndexes = slices.Delete(g.valueIndexes, at, at+1)
	} else {
		x = &valueIndex{prop: prop, byHash: map[uint32][]uint32{}, byElement: map[uint32][]uint32{}}
		for e := range g.elements() {
			x.changed(e)
		}
	}
	g.valueIndexes = slices.Insert(g.valueIndexes[:min(len(g.valueIndexes), maxValueIndexes-1)], 0, x)
	for _, e := range x.dirty {
		x.dirtySet.remove(e)
		x.read(g, e)
	}
	x.dirty = nil
	return x.byHash[crc32.ChecksumIEEE(value)]
}

func (x *valueIndex) read(g *Graph, e uint32) {
	for _, h := range x.byElement[e] {
		at, _ := slices.BinarySearch(x.byHash[h], e)
		if x.byHash[h] = slices.Delete(x.byHash[h], at, at+1); len(x.byHash[h]) == 0 {
			delete(x.byHash, h)
		}
	}
	delete(x.byElement, e)
	if !g.live(e) {
		return
	}
	for _, v := range g.valuesOf(e, x.prop) {
		h := crc32.ChecksumIEEE(v)
		if at, has := slices.BinarySearch(x.byHash[h], e); !has {
			x.byHash[h], x.byElement[e] = slices.Insert(x.byHash[h], at, e), append(x.byElement[e], h)
		}
	}
}
