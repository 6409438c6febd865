package trash

import (
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// ownTexts indexes the entries in which one user has written text, by vertex. It reads an entry again only if its effect changes.
type ownTexts struct {
	user      op.Key
	revisions graph.Revisions
	read      uint32                  // the number of entries so far
	entries   map[op.Element][]uint32 // ascending; some may have lost their effect
}

// ownTexts returns the index of the signed-in user, up to date.
func (b bin) ownTexts() *ownTexts {
	x := kit.State[ownTexts](b.Space, "own texts")
	revised, reset := x.revisions.Take(b.graph)
	if reset || x.user != b.Me {
		*x = ownTexts{user: b.Me, revisions: x.revisions, entries: map[op.Element][]uint32{}}
	}
	for _, n := range revised {
		x.add(b, n)
	}
	for ; int(x.read) < b.log.Count(); x.read++ {
		x.add(b, x.read)
	}
	return x
}

func (x *ownTexts) add(b bin, entry uint32) {
	o := b.graph.Effective(entry)
	if o == nil || len(o.Payloads) == 0 || b.authorOf(o) != x.user {
		return
	}
	for i := range o.Payloads {
		subject := subjectOf(o, &o.Payloads[i])
		x.entries[subject] = withEntry(x.entries[subject], entry)
	}
}

// ownTextIn says whether the user's erasable text in a vertex and its parts is "kept", all "erased" or about to be, or "none".
// Hints and the titles of headings only repeat other text, and do not count.
func (b bin) ownTextIn(whole op.Element, outlook func(op.PayloadID) rights.PayloadState) string {
	state, texts := "none", b.ownTexts()
	for _, e := range sortedElements(b.withParts([]op.Element{whole})) {
		if v, _ := b.graph.Get(e); v.Type == kit.Hint || v.Type == document.SectionType || v.Type == document.BlockType {
			continue
		}
		for _, n := range texts.entries[e] {
			o := b.graph.Effective(n)
			for i := 0; o != nil && i < len(o.Payloads); i++ {
				switch {
				case subjectOf(o, &o.Payloads[i]) != e:
				case outlook(op.PayloadOf(o.ID, i)) != rights.Erased:
					return "kept"
				default:
					state = "erased"
				}
			}
		}
	}
	return state
}
