package hub

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// seriesKey names the edits that one user made to one thing, such as the keystrokes in a document. From
// kit.PromiseSchema on, a selection has only the newest event of each series.
type seriesKey struct {
	kind   eventKind
	author op.Key
	about  op.Element
	detail string
}

// series holds those edits, for each topic that has had one.
type series []seriesPart

type seriesPart struct {
	topic  *postings
	events []*event // oldest first
}

// seriesOf returns an event's series, or nil if it stands alone.
func (x *index) seriesOf(e *event) *series {
	key := seriesKey{e.kind, *e.author, e.path[0], e.detail}
	switch {
	case x.graph.Schema() < kit.PromiseSchema || e.kind != nodeCreated && e.kind != nodeUpdated:
		return nil
	case e.subjectType == "Block" || e.subjectType == "Section":
		key.about, key.detail = e.project, ""
	case e.kind != nodeUpdated || e.subjectType == "Message":
		return nil
	}
	if x.series[key] == nil {
		x.series[key] = &series{}
	}
	return x.series[key]
}

func (s *series) partIn(topic *postings) *seriesPart {
	at := slices.IndexFunc(*s, func(part seriesPart) bool { return part.topic == topic })
	if at < 0 {
		at = len(*s)
		*s = append(*s, seriesPart{topic: topic})
	}
	return &(*s)[at]
}

// post adds an event if sign is +1, and removes it if sign is -1. Postings list only the newest event of a series, so that
// no selection has to pass over the others.
func (p *postings) post(e *event, sign int) {
	if e.series == nil {
		p.list(e, sign)
		return
	}
	part := e.series.partIn(p)
	before := newestOf(part.events)
	part.events = edit(part.events, e, sign)
	after := newestOf(part.events)
	if part == &(*e.series)[0] { // the first topic is everything
		e.hasNewer = true
		if before != nil {
			before.hasNewer = true
		}
		if after != nil {
			after.hasNewer = false
		}
	}
	if before != nil && before != after {
		p.list(before, -1)
	}
	if after != nil && before != after {
		p.list(after, +1)
	}
}

// newestOf returns the last event of a sorted list, or nil.
func newestOf(list []*event) *event {
	if len(list) == 0 {
		return nil
	}
	return list[len(list)-1]
}

// superseded reports whether a topic of the selection with a number has a newer event of the same series.
func (e *event) superseded(selection int) bool {
	if !e.hasNewer {
		return false
	}
	return slices.ContainsFunc(*e.series, func(part seriesPart) bool {
		return part.topic.selectedIn == selection && len(part.events) > 0 && newestOf(part.events).after(e)
	})
}
