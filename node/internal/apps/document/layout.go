package document

import (
	"encoding/binary"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Layout is the structure of a line: which segments make up which leaves, and where these are. It holds no text and no
// position, so it stays valid while users type.
//
// Leaves and tables are entries of a flow, which is the document or a cell, and rows are entries of a table. An entry never
// leaves its owner. The order of a flow is the reading order, and wrappers only group neighbours. So a change of wrappers
// never reorders text, whatever else happens concurrently.
type Layout struct {
	*History
	root     *element
	segments []*segment // in the order of the body; the first is the text before all markers
	elements map[op.Element]*element
	markers  map[op.ID][]*segment // by their operation
	hidden   []crdt.Cursor        // the markers of segments that are deleted in the body
	missing  map[op.ID]bool       // the operations in which it has looked for a block in vain
	later    *folder              // takes in further operations; nil if that is not possible
}

// element is a block of a layout.
type element struct {
	id      op.Element
	Type    string
	Attrs   Attrs
	origin  *element // the container in which it was created
	parent  *element // it counts only if it is a wrapper, or for a cell or a row
	alias   *element // an equal block of a concurrent operation, which has replaced it
	wrapped bool     // the last Nest put it into a container that the same operation created
	deleted bool     // for a table, a row or a cell

	owner      *element // of an entry; nil until it is placed
	prev, next *element // in its owner
	first      *element // of the entries that it owns

	segment   *segment   // the one with a leaf's marker
	segments  []*segment // of a leaf; none after a merge
	made      *creation
	needsText bool // it was split from a block that another user deleted
	kept      bool

	columns []*column  // of a table
	cells   []*element // of a row
	column  *column    // of a cell
}

// segment is a marker and the text up to the next one.
type segment struct {
	cursor  crdt.Cursor
	index   int
	created *op.Operation
	own     *element // the leaf that its marker names
	leaf    *element // the leaf that has it; nil until it is placed
	root    *segment // the inserted segment from which splits have led to it
	twin    *segment // of the same split by another user

	isHidden  bool    // its marker is deleted in the body
	isGone    bool    // by a node of schema 4, so its text belongs to the segment before
	deletedBy []op.ID // its text is not shown
}

// isSplit reports whether its operation inserted a terminator and then the marker.
func (s *segment) isSplit() bool { return binary.BigEndian.Uint32(s.cursor[len(op.ID{}):]) == 1 }

func (s *segment) isLive() bool { return !s.isGone && s.deletedBy == nil }

func (e *element) hasLiveSegment() bool { return slices.ContainsFunc(e.segments, (*segment).isLive) }

// resolved returns the element that stands for one.
func (e *element) resolved() *element {
	for e != nil && e.alias != nil {
		e = e.alias
	}
	return e
}

// maxOrigins is the most containers through which a block's vertex may lead to the document. Blocks are created in wrappers
// that have moved, so this is far above MaxNesting.
const maxOrigins = 1000

// NewLayout applies the changes of a line.
func NewLayout(source Source, line Line) *Layout {
	l := &Layout{History: ReadHistory(source, line), markers: map[op.ID][]*segment{}}
	l.elements = make(map[op.Element]*element, len(l.Cache.vertices))
	if line.Schema < ChangesSchema {
		return l
	}
	l.root = &element{id: line.Document, Type: Doc}
	f := &folder{Layout: l, reader: newReader(source, l.Line, maxOrigins), twins: map[string]*creation{}}
	l.missing = f.reader.missing
	l.WithBody(source, func(body *crdt.Text) {
		for _, marker := range f.namedMarkers() {
			after, arrived := body.Position(marker)
			if arrived && after == body.Before(marker) {
				l.hidden = append(l.hidden, marker)
			}
		}
		body.Revealing(l.hidden, func() { f.findSegments(body) })
	})
	f.fold()
	f.keepForLater()
	return l
}

// namedMarkers returns the markers that begin a segment even if they are deleted: those that changes name, and those of
// operations that are recorded or undone.
func (f *folder) namedMarkers() (markers []crdt.Cursor) {
	named := make(map[*vertex]bool, len(f.Cache.vertices))
	name := func(id op.Element) {
		v := f.vertex(id)
		if named[v] {
			return
		}
		named[v] = true
		if marker, marked := f.markerOf(v); marked {
			markers = append(markers, marker)
		}
	}
	nameCreated := func(o *op.Operation) {
		for i := range o.Mutations {
			if o.Mutations[i].Code == op.CreateNode {
				name(o.Mutations[i].Element)
			}
		}
	}
	for _, r := range f.Recorded {
		nameCreated(r.Operation)
		for _, c := range r.Changes {
			for _, ids := range [...][]op.Element{c.Blocks, c.Seen, {c.To}} {
				for _, id := range ids {
					name(id)
				}
			}
		}
	}
	for _, id := range f.undone { // an operation of schema 4 creates a block with its first mutation, if at all
		v := f.vertex(op.ElementOf(id, 0))
		if v != nil {
			nameCreated(v.created)
		}
	}
	return markers
}

// markerOf returns the marker that a block has in the line, if any. v may be nil.
func (f *folder) markerOf(v *vertex) (cursor crdt.Cursor, marked bool) {
	if v == nil || !f.counts(v.id.Op()) {
		return cursor, false
	}
	for _, m := range f.Cache.markersOf(v.created, f.Document) {
		if m.index == v.id.Index() {
			return crdt.CursorAfter(op.Anchor{Op: v.id.Op(), Offset: m.offset}), true
		}
	}
	return cursor, false
}

// marker is a marker that an operation inserts.
type marker struct {
	index    uint8 // of the mutation that it names
	offset   uint32
	repeated bool // the operation inserts it again
}

// markersOf returns the first marker that an operation inserts into a document for each id.
func markersOf(o *op.Operation, document op.Element) (markers []marker) {
	var number [op.MaxMutations]int // in markers, plus one
	for _, e := range EditsOf(o, document) {
		offset := e.Offset
		for _, c := range e.Text {
			switch {
			case !IsMarker(c):
			case number[c-firstMarker] > 0:
				markers[number[c-firstMarker]-1].repeated = true
			default:
				markers = append(markers, marker{index: uint8(c - firstMarker), offset: offset})
				number[c-firstMarker] = len(markers)
			}
			offset++
		}
	}
	return markers
}

// EditsOf returns an operation's edits of a document's body.
func EditsOf(o *op.Operation, document op.Element) (edits []op.TextEdit) {
	for i := range o.Mutations {
		m := &o.Mutations[i]
		if m.Code == op.Text && m.Element == document && m.Prop == Body {
			edits = append(edits, m.Edits...)
		}
	}
	return edits
}

// findSegments lists the segments of a body in which all their markers are visible.
func (f *folder) findSegments(body *crdt.Text) {
	f.scan(body)
	hidden := make(map[crdt.Cursor]bool, len(f.Layout.hidden))
	for _, marker := range f.Layout.hidden {
		hidden[marker] = true
	}
	removed := map[op.Element]bool{} // by a change
	for _, r := range f.Recorded {
		for _, c := range r.Changes {
			if !c.removes() || f.IsUndone(r.ID) {
				continue
			}
			for _, id := range c.Blocks {
				removed[id] = true
			}
		}
	}
	lead := &element{id: f.Document, Type: Paragraph, origin: f.root, parent: f.root}
	f.elements[f.Document] = lead
	f.addSegment(0, &segment{own: lead})
	for _, b := range f.Leaves {
		if b.ID == f.Document {
			continue
		}
		s := &segment{cursor: body.Cursor(uint32(b.Runs[0].From)), own: f.element(b.ID), created: f.vertex(b.ID).created}
		s.isHidden = hidden[s.cursor]
		s.isGone = s.isHidden && !removed[b.ID] && !f.IsUndone(b.ID.Op())
		f.addSegment(len(f.segments), s)
		f.markers[b.ID.Op()] = append(f.markers[b.ID.Op()], s)
	}
}

func (l *Layout) addSegment(at int, s *segment) {
	s.root = s
	s.own.segment = s
	l.segments = slices.Insert(l.segments, at, s)
	for i := at; i < len(l.segments); i++ {
		l.segments[i].index = i
	}
}

func compareSegments(a, b *segment) int { return a.index - b.index }

// released returns how many insertions into the body have stopped waiting. They may have markers.
func (l *Layout) released(source Source) (n uint32) {
	source(l.Document).WithText(l.Document, Body, nil, func(body *crdt.Text) { n = body.Released() })
	return n
}

// survives reports whether the layout is still that of its line after another operation of the line, provided that it has
// not looked for a block of that.
func (l *Layout) survives(o *op.Operation) bool {
	for i := range o.Mutations {
		m := &o.Mutations[i]
		if m.Code == op.SetAdd && m.Element == l.Document && isChange(m.Value) {
			return false
		}
	}
	insertsMarker := func(e op.TextEdit) bool { return e.Insert && strings.ContainsFunc(e.Text, IsMarker) }
	return !slices.ContainsFunc(EditsOf(o, l.Document), insertsMarker) && len(l.unmarkedBy(o)) == 0
}

// unmarkedBy returns the segments whose markers an operation deletes.
func (l *Layout) unmarkedBy(o *op.Operation) (segments []*segment) {
	for _, e := range EditsOf(o, l.Document) {
		if e.Insert {
			continue
		}
		for _, s := range l.markers[e.At.Op] {
			if binary.BigEndian.Uint32(s.cursor[len(op.ID{}):])-e.At.Offset < e.N {
				segments = append(segments, s)
			}
		}
	}
	return segments
}
