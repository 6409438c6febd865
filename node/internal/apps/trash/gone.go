package trash

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// goneVertices follows the deleted vertices of a space, and their parts.
type goneVertices struct {
	gone        map[op.Element]bool
	goneSources map[op.Source]int           // how many of them agents cite by each source
	parts       map[op.Element][]op.Element // of each deleted vertex, without itself
	wholes      map[op.Element][]op.Element // the reverse
}

func newGoneVertices() goneVertices {
	return goneVertices{map[op.Element]bool{}, map[op.Source]int{}, map[op.Element][]op.Element{}, map[op.Element][]op.Element{}}
}

// update takes the elements whose liveness or relations may have changed. It returns the vertices that have gone or come back.
func (g goneVertices) update(b bin, touched []op.Element) (changed []op.Element) {
	stale := map[op.Element]bool{}
	for _, e := range touched {
		if g.gone[e] || b.isDeletedVertex(e) {
			stale[e] = true
		}
		for _, whole := range g.wholes[e] {
			stale[whole] = true
		}
		if room, found := b.RoomHolding(e); found && b.isDeletedVertex(room) { // no relation leads from a message to its room
			stale[room] = true
		}
	}
	var affected []op.Element
	for _, e := range sortedElements(stale) {
		affected = append(affected, e)
		affected = append(affected, g.removeParts(e)...)
		if b.isDeletedVertex(e) {
			affected = append(affected, g.addParts(b, e)...)
		}
	}
	for _, e := range affected {
		switch isGone := len(g.wholes[e]) > 0 || b.isDeletedVertex(e); {
		case isGone == g.gone[e]:
			continue
		case isGone:
			g.gone[e] = true
			g.goneSources[op.SourceOf(e)]++
		default:
			delete(g.gone, e)
			g.goneSources[op.SourceOf(e)]--
		}
		changed = append(changed, e)
	}
	return changed
}

func (g goneVertices) removeParts(whole op.Element) []op.Element {
	parts := g.parts[whole]
	delete(g.parts, whole)
	for _, part := range parts {
		g.wholes[part] = slices.DeleteFunc(g.wholes[part], func(e op.Element) bool { return e == whole })
	}
	return parts
}

func (g goneVertices) addParts(b bin, whole op.Element) []op.Element {
	for _, part := range sortedElements(b.withParts([]op.Element{whole})) {
		if part != whole {
			g.parts[whole] = append(g.parts[whole], part)
			g.wholes[part] = append(g.wholes[part], whole)
		}
	}
	return g.parts[whole]
}

func (b bin) isDeletedVertex(e op.Element) bool {
	v, _ := b.graph.Get(e)
	return v.Deleted && !v.Relation
}
