package editor

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// openDocument is what a node keeps of a document that it has read or edited.
type openDocument struct {
	id    op.Element
	cache document.Cache
	main  shownLine

	awaitsCheckpoint bool // the next may change which of its rival proposals count
}

// shownLine is the tree of a line, and the cards of its blocks.
type shownLine struct {
	document.LiveTree
	cards blockCards
}

// openDocuments follows the log, so that an operation costs a document only what it has changed there. Unlike memos, it also
// serves a node without subscriptions.
type openDocuments struct {
	all        []*openDocument
	byID       map[op.Element]*openDocument
	revisions  graph.Revisions
	followed   int             // operations of the log
	checkpoint *finality.Point // the latest that it has followed

	rewrites map[op.Element][]*op.Operation // by document; see document.IsRewrite
	searched int                            // operations of the log, for those
}

// follower is the Index through which openDocuments invalidates memos. Its parts are the documents. The editor's modules may
// share it, and each has its own openDocuments.
type follower struct{ all []*openDocuments }

func (f *follower) add(x *openDocuments) {
	if !slices.Contains(f.all, x) {
		f.all = append(f.all, x)
	}
}

func (*follower) Build(*kit.Space) {}

func (f *follower) Update(s *kit.Space, _ []op.Element) {
	for _, x := range f.all {
		x.followLog(s)
	}
}

// open returns the state of a live document, and records that the caller depends on it.
func open(s *kit.Space, doc op.Element) *openDocument {
	x := kit.State[openDocuments](s, "open documents")
	if s.HasMemos() {
		kit.IndexOf[follower](s).add(x)
	}
	x.followLog(s)
	s.Graph(doc)
	s.Use(doc)
	if x.byID[doc] == nil {
		x.byID[doc] = &openDocument{id: doc}
		x.all = append(x.all, x.byID[doc])
	}
	return x.byID[doc]
}

// rewritesOf returns the rewrites of an open document.
func rewritesOf(s *kit.Space, doc op.Element) []*op.Operation {
	x := kit.State[openDocuments](s, "open documents")
	g, operations := s.Unrecorded()
	for ; x.searched < operations; x.searched++ {
		if o := g.Effective(uint32(x.searched)); o != nil && document.IsRewrite(o) {
			rewritten := o.Mutations[0].Element
			x.rewrites[rewritten] = append(x.rewrites[rewritten], o)
		}
	}
	return x.rewrites[doc]
}

// followLog brings the open documents up to date.
func (x *openDocuments) followLog(s *kit.Space) {
	g, operations := s.Unrecorded()
	revised, reset := x.revisions.Take(g)
	if reset || len(revised) > 0 {
		for _, d := range x.all {
			s.Touch(d.id)
		}
		x.all = nil
		x.byID = map[op.Element]*openDocument{}
		x.rewrites = map[op.Element][]*op.Operation{}
		x.searched = 0
	}
	for ; len(x.all) > 0 && x.followed < operations; x.followed++ {
		o := g.Effective(uint32(x.followed))
		if o != nil {
			x.follow(s, g, o)
		}
	}
	x.followed = operations
	x.followCheckpoints(s)
}

// followCheckpoints invalidates the documents whose proposals may have other heights now.
func (x *openDocuments) followCheckpoints(s *kit.Space) {
	before := x.checkpoint
	x.checkpoint = s.LatestCheckpoint(op.ID{})
	if before == nil || before == x.checkpoint {
		return
	}
	extends := x.checkpoint.Extends(before)
	for _, d := range x.all {
		if d.awaitsCheckpoint || !extends {
			x.invalidate(s, d.id)
		}
	}
}

func (x *openDocuments) follow(s *kit.Space, g *graph.Graph, o *op.Operation) {
	if document.IsRewrite(o) { // it may change which copies are shown
		x.invalidate(s, o.Mutations[0].Element)
	}
	var edited []*openDocument
	createsBlocks := false
	for i := range o.Mutations {
		m := &o.Mutations[i]
		switch m.Code {
		case op.Text, op.TextMark, op.SetAdd:
			d := x.byID[m.Element]
			if d != nil && !slices.Contains(edited, d) {
				edited = append(edited, d)
			}
		case op.CreateNode:
			createsBlocks = createsBlocks || m.Type == document.BlockType || m.Type == document.SectionType
			x.followProposals(s, g, m)
		case op.CreateRelation, op.Delete, op.Move:
			x.followProposals(s, g, m)
		}
	}
	for i := 0; createsBlocks && i < len(x.all); i++ {
		if x.all[i].main.Awaits(o.ID) {
			x.invalidate(s, x.all[i].id)
		}
	}
	for _, d := range edited {
		d.main.Follow(func(op.Element) *graph.Graph { return g }, o)
	}
}

// followProposals handles a mutation that may change what line.describe returns.
func (x *openDocuments) followProposals(s *kit.Space, g *graph.Graph, m *op.Mutation) {
	elementType := m.Type
	if m.Code == op.Delete || m.Code == op.Move {
		v, _ := g.Get(m.Element)
		elementType = v.Type
	}
	switch elementType {
	case changeTo, acceptedIn:
		x.followRelation(s, g, m)
	case branchType, suggestionType: // it may arrive after its acceptance
		if len(g.Outgoing(m.Element, acceptedIn)) > 0 {
			x.invalidateAll(s)
		}
	case document.DocumentType:
		if len(g.Incoming(m.Element, acceptedIn)) > 0 {
			x.invalidateAll(s)
		}
		if m.Code == op.Delete && x.byID[m.Element] != nil {
			delete(x.byID, m.Element)
			x.all = slices.DeleteFunc(x.all, func(d *openDocument) bool { return d.id == m.Element })
		}
	}
}

// followRelation handles a mutation of a relation changeTo or acceptedIn.
func (x *openDocuments) followRelation(s *kit.Space, g *graph.Graph, m *op.Mutation) {
	switch {
	case m.Code != op.CreateRelation:
		x.invalidateAll(s)
	case m.Type == acceptedIn:
		x.invalidate(s, m.To)
		for _, relation := range g.Outgoing(m.From, changeTo) {
			edge, _ := g.Get(relation)
			x.invalidate(s, edge.To)
		}
	case x.byID[m.To] != nil && m.From != m.To: // no acceptance so far has this change in its past
		x.byID[m.To].main.Hide(m.Element.Op())
	default:
		x.invalidate(s, m.To)
	}
}

func (x *openDocuments) invalidate(s *kit.Space, doc op.Element) {
	if x.byID[doc] != nil {
		x.byID[doc].main.Invalidate()
		s.Touch(doc)
	}
}

func (x *openDocuments) invalidateAll(s *kit.Space) {
	for _, d := range x.all {
		x.invalidate(s, d.id)
	}
}
