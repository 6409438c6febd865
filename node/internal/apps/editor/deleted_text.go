package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// DeletedText tells which payloads of a live document hold only text that users have removed. It is valid during one step.
type DeletedText struct {
	space    *kit.Space
	main     document.Line
	proposed map[op.ID]bool // operations that do not count in the main line
	shown    shownText
	saved    []shownText          // by the versions; nil until they are needed
	effects  map[op.ID]editEffect // of the edits that WasRestoredBy was asked about
}

// shownText lists the characters that a line shows, by the operation that inserted them.
type shownText map[op.ID][]characterRange

type characterRange struct{ from, to uint32 }

// ReadDeletedText reads a live document.
func ReadDeletedText(s *kit.Space, doc op.Element) *DeletedText {
	main := mainLine(doc).snapshot(s, false)
	x := &DeletedText{space: s, main: main.layout.Line, proposed: map[op.ID]bool{}, effects: map[op.ID]editEffect{}}
	for _, id := range slices.Concat(x.main.Hidden, x.main.Overruled) {
		x.proposed[id] = true
	}
	main.withText(s, func(body *crdt.Text) { x.shown = textIn(main.Tree, body) })
	return x
}

func (x *DeletedText) textOf(l *document.Layout) (shown shownText) {
	l.WithTree(x.space.Graph, func(t *document.Tree, body *crdt.Text) { shown = textIn(t, body) })
	return shown
}

func textIn(t *document.Tree, body *crdt.Text) shownText {
	shown := make(shownText, len(t.Leaves))
	add := func(first op.Anchor, n uint32) {
		shown[first.Op] = append(shown[first.Op], characterRange{first.Offset, first.Offset + n})
	}
	for _, leaf := range t.Leaves {
		for _, r := range leaf.Runs {
			body.Origins(r.From, r.To, add)
		}
	}
	return shown
}

func (t shownText) hasAny(id op.ID, p *op.Payload) bool {
	return slices.ContainsFunc(t[id], func(r characterRange) bool { return r.from < p.Offset+p.N && p.Offset < r.to })
}

// Has reports whether a payload of an effective operation is of the main line, and neither that nor a version shows any of it.
func (x *DeletedText) Has(id op.ID, p *op.Payload) bool {
	if x.proposed[id] || x.shown.hasAny(id, p) {
		return false
	}
	if x.saved == nil {
		x.saved = []shownText{}
		for _, version := range x.space.Sources(x.main.Document, versionOf, versionType) {
			described := line{x.main.Document, version}.describe(x.space)
			x.saved = append(x.saved, x.textOf(document.NewLayout(x.space.Graph, described)))
		}
	}
	return !slices.ContainsFunc(x.saved, func(t shownText) bool { return t.hasAny(id, p) })
}
