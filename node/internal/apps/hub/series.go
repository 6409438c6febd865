package hub

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// series names the edits in a posting that one user made to one thing, such as the keystrokes in a document. From
// kit.PromiseSchema on, a selection has only the newest event of each series.
type series struct {
	posting
	author op.Key
	about  op.Element
	detail string
}

// seriesOf returns an event's series in a posting. ok is false for an event that stands alone.
func (x *index) seriesOf(e *event, p posting) (_ series, ok bool) {
	switch {
	case x.graph.Schema() < kit.PromiseSchema || e.kind != nodeCreated && e.kind != nodeUpdated:
		return series{}, false
	case e.subjectType == "Block" || e.subjectType == "Section":
		return series{posting: p, author: *e.author, about: e.project}, true
	}
	return series{p, *e.author, e.path[0], e.detail}, e.kind == nodeUpdated && e.subjectType != "Message"
}

// post adds an event to a posting if sign is +1, and removes it if sign is -1. A posting lists only the newest event of a
// series, so that no selection has to pass over the others.
func (x *index) post(e *event, p posting, sign int) {
	key, ok := x.seriesOf(e, p)
	if !ok {
		x.postings[p] = edit(x.postings[p], e, sign)
		return
	}
	before := newestOf(x.series[key])
	x.series[key] = edit(x.series[key], e, sign)
	after := newestOf(x.series[key])
	if before != nil && before != after {
		x.postings[p] = edit(x.postings[p], before, -1)
	}
	if after != nil && before != after {
		x.postings[p] = edit(x.postings[p], after, +1)
	}
}

// newestOf returns the last event of a sorted list, or nil.
func newestOf(list []*event) *event {
	if len(list) == 0 {
		return nil
	}
	return list[len(list)-1]
}

// superseded reports whether any of some topics has a newer event of the same series.
func (x *index) superseded(e *event, topics []topic) bool {
	return slices.ContainsFunc(topics, func(t topic) bool {
		key, ok := x.seriesOf(e, posting{t, e.kind, *e.author == x.user})
		newest := newestOf(x.series[key])
		return ok && newest != nil && newest.compare(e.position) > 0
	})
}
