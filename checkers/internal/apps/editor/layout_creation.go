package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// place is where a new or moved entry goes.
type place struct {
	after, flow *item
	before      bool
}

// layOut places the segments from before the first recorded operation as schema 4 shows them.
func (l *layout) layOut(segments []*segment) {
	var leaves []leaf
	for _, s := range segments {
		leaves = append(leaves, s.leaf)
	}
	previous := l.segments[0]
	begin(previous, &creation{})
	l.root.insert(0, previous.own)
	walk(leaves[1:], 0, l.document, func(b block, _ apps.ID, _ string) {
		s := l.item(b.id).marker
		if s == nil {
			return
		}
		begin(s, &creation{undone: l.isUndone(s.own.creator)})
		l.attach(s.own, place{after: previous.own})
		if s.isSplit() && previous.own.origin == s.own.origin {
			s.family = previous.family
		}
		previous = s
	})
}

func begin(s *segment, made *creation) {
	s.own.hold(0, s)
	s.own.made = made
	made.leaves = append(made.leaves, s.own)
}

func (l *layout) create(c *change) {
	made := &creation{undone: l.isUndone(l.current)}
	var at place
	var first *creation
	if c != nil {
		at = l.placeOf(*c)
		first = l.twins[string(c.data)]
	}
	if made.undone || first != nil && l.hasSeen(first.leaves[0].creator) {
		first = nil
	}
	for i, s := range l.segments {
		if s.own.creator != l.current || s.holder != nil {
			continue
		}
		source := l.segments[0]
		for _, p := range slices.Backward(l.segments[1:i]) {
			if p.holder != nil && !p.gone && !slices.ContainsFunc(p.deletedBy, l.hasSeen) {
				source = p
				break
			}
		}
		if s.isSplit() && s.kind != "tableRow" && source.holder.kind != "tableRow" {
			if first == nil || c.before || !l.repeatSplit(s, source, first.leaves[0].marker) {
				l.split(s, source, made)
			}
			continue
		}
		if at.after == nil {
			at.after = source.holder
		}
		begin(s, made)
		l.attach(s.own, at)
		at = place{after: s.own, flow: at.flow}
	}
	switch {
	case c == nil || len(c.data) == 0 || len(made.leaves) == 0 || made.undone:
	case first == nil:
		l.twins[string(c.data)] = made
	default:
		if first.twins == nil {
			first.twins = &[]*creation{first}
		}
		made.twins = first.twins
		*made.twins = append(*made.twins, made)
	}
}

func (l *layout) split(s, source *segment, made *creation) {
	e := source.holder
	rest := slices.Index(e.segments, source) + 1
	begin(s, made)
	s.own.hold(1, e.segments[rest:]...)
	e.segments = e.segments[:rest]
	s.own.needsText = len(source.deletedBy) > 0
	if source.own.origin != s.own.origin {
		l.attach(s.own, place{after: e})
		return
	}
	s.family = source.family
	s.own.parent, s.own.wrapped = e.parent, e.wrapped
	e.owner.insert(e.index()+1, s.own)
}

// repeatSplit adds a segment to the leaf that the same split by another user began, and reports whether it could.
func (l *layout) repeatSplit(s, source, other *segment) bool {
	e := other.own
	if other.holder != e || e.kind == "tableRow" || source.holder != e && slices.Index(l.segments, other) < slices.Index(l.segments, s) {
		return false
	}
	if source.own.origin == s.own.origin {
		s.family = source.family
	}
	e.hold(slices.Index(e.segments, source)+1, s)
	s.own.alias = e
	s.twin = other
	s.deletedBy = other.deletedBy
	return true
}

func (l *layout) rejoinSplits(c change) {
	for _, id := range c.blocks {
		for i, s := range l.segments {
			o := s.own.creator
			if o == nil || o != l.creatorOf(id) || l.toggles[o] != (toggle{l.current, true}) || s.family == s || s.holder != s.own || !s.isLive() {
				continue
			}
			var source *segment
			for _, p := range slices.Backward(l.segments[:i]) {
				if p.family == s.family && p.holder != nil && !p.gone && p.holder != s.own {
					source = p
					break
				}
			}
			if source != nil && source.isLive() {
				source.holder.hold(slices.Index(source.holder.segments, source)+1, s.own.segments...)
				s.own.segments = nil
			}
		}
	}
}

// unseenSplits returns the segments that others split from one, unknown to the author of a change.
func (l *layout) unseenSplits(s *segment, c change) (splits []*segment) {
	for _, next := range l.segments[slices.Index(l.segments, s)+1:] {
		switch {
		case next.holder == nil || next.gone:
		case !next.isSplit() || slices.Contains(c.seen, next.id) || l.hasSeen(next.own.creator):
			return splits
		default:
			splits = append(splits, next)
		}
	}
	return splits
}

func (l *layout) placeOf(c change) place {
	anchor := l.entry(c.to)
	if anchor == nil {
		return place{}
	}
	at := place{after: anchor, before: c.before}
	if anchor.kind != "tableRow" {
		at.flow = anchor.owner
	}
	if !c.before && len(anchor.segments) > 0 {
		for _, s := range l.unseenSplits(anchor.segments[len(anchor.segments)-1], c) {
			if s.holder.owner == anchor.owner {
				at.after = s.holder
			}
		}
	}
	return at
}

// attach places a new entry, and the new parts of tables around it.
func (l *layout) attach(e *item, at place) {
	owner := e.origin
	for isWrapper(owner.kind) {
		owner = owner.origin
	}
	switch {
	case e.kind != "tableRow" && at.flow != nil && owner.creator != e.creator:
		owner = at.flow
	case isCell(owner.kind):
		l.attachCell(owner, at, e.marker != nil && e.marker.gone)
	case owner.kind == "table" && owner.owner == nil:
		l.attach(owner, at)
	}
	index := 0
	if at.after.in(owner) != nil {
		index = indexBeside(e, at.after.in(owner), at.before)
	}
	owner.insert(index, e)
}

// indexBeside returns the index next to an anchor at which a block interrupts no wrapper of the anchor that it is not in.
func indexBeside(e, anchor *item, before bool) int {
	others := slices.DeleteFunc(anchor.wrappers(), func(w *item) bool { return slices.Contains(e.wrappers(), w) })
	entries, index, step := anchor.owner.entries, anchor.index(), 1
	if before {
		step = -1
	}
	for i := index + step; len(others) > 0 && 0 <= i && i < len(entries); i += step {
		if slices.Contains(entries[i].wrappers(), others[0]) {
			index = i
		} else if !entries[i].isEmptied() {
			break
		}
	}
	return index + max(step, 0)
}

type column struct {
	first     *item
	cells     []*item
	deletedBy []*model.Operation
}

func (c *column) add(cell *item) {
	cell.under = c
	c.cells = append(c.cells, cell)
}

func (e *item) isFilled() bool {
	return !e.deleted && slices.ContainsFunc(e.entries, func(entry *item) bool { return !entry.isEmptied() })
}

func (l *layout) attachCell(cell *item, at place, gone bool) {
	row := cell.origin
	if row.owner == nil {
		l.attach(row, at)
	}
	if cell.owner == nil {
		row.insert(len(row.entries), cell)
	}
	if cell.under != nil || gone {
		return
	}
	var anchor *column
	for _, other := range row.entries[:slices.Index(row.entries, at.after.in(row))+1] {
		if other.under != nil {
			anchor = other.under
		}
	}
	l.addBeside(cell, anchor, false)
}

func (l *layout) assignColumns(c change) {
	var added *column
	for i, id := range c.blocks {
		cell, named := l.item(id), l.item(c.to)
		if c.action == align && i < len(c.seen) {
			named = l.item(c.seen[i])
		}
		switch {
		case cell == nil || !isCell(cell.kind) || cell.under != nil || cell.creator != l.current:
		case named == nil || named.under == nil || named.under.first.origin.origin != cell.origin.origin:
		case c.action == align:
			named.under.add(cell)
		case c.action == addCell:
			l.addBeside(cell, named.under, c.before)
		case added == nil:
			added = beginColumn(cell, named.under, c.before)
		default:
			added.add(cell)
		}
	}
}

func beginColumn(cell *item, anchor *column, before bool) *column {
	table, c := cell.origin.origin, &column{first: cell}
	index := slices.Index(table.columns, anchor) + 1
	if before {
		index--
	}
	c.add(cell)
	table.columns = slices.Insert(table.columns, index, c)
	return c
}

// addBeside puts a cell under the neighbouring column that its author knew, if its row has room there, or else under a new one.
func (l *layout) addBeside(cell *item, anchor *column, before bool) {
	columns := slices.Clone(cell.origin.origin.columns)
	if before {
		slices.Reverse(columns)
	}
	known := slices.DeleteFunc(columns[slices.Index(columns, anchor)+1:], func(c *column) bool {
		return slices.ContainsFunc(c.deletedBy, l.hasSeen) || !slices.ContainsFunc(c.cells, (*item).isFilled) || !l.hasSeen(c.first.creator)
	})
	if len(known) > 0 && !slices.ContainsFunc(cell.origin.entries, func(other *item) bool { return other.under == known[0] && other.isFilled() }) {
		known[0].add(cell)
	} else {
		beginColumn(cell, anchor, before)
	}
}
