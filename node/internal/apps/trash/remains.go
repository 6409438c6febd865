package trash

import (
	"iter"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/graph"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/kinds"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// Host is what erasure needs from the node.
type Host interface {
	module.Host
	kit.Editor
	// Plaintext returns the operations of a log, with their bodies decrypted where the node has read them.
	Plaintext(*journal.Log) graph.Log
	// DeletedText reads a live document.
	DeletedText(s *kit.Space, document op.Element) DeletedText
	// RestoredText reads a live document and its history.
	RestoredText(s *kit.Space, document op.Element) RestoredText
	// Rights returns the verdicts on which all replicas agree.
	Rights() *rights.Rights
	// LacksEffect reports whether an entry is invalidated, or breaks a rule that only its readers can apply.
	LacksEffect(log *journal.Log, entry uint32) bool
	// Retyping returns the edits that replace some characters of a live document's main line by copies; see editor.Retyping.
	Retyping(s *kit.Space, document op.Element, runs map[op.ID][]*op.Payload) [][]op.TextEdit
	// Republication returns the operations that publish the content of one of the user's vertices again, under new keys. It returns
	// none if the node lacks the data, or the room to store it again.
	Republication(s *kit.Space, vertex op.Element) []op.Draft
	// AuthorUnasked is Author without a request or replies.
	AuthorUnasked(*journal.Log, op.Draft) error
}

// RestoredText reports whether an edit has brought back text of an operation's payload that one document still shows.
type RestoredText func(edit, id op.ID, p *op.Payload) bool

// DeletedText reports whether a payload of an effective operation holds only text that was removed from one document.
type DeletedText func(op.ID, *op.Payload) bool

// remains tells which payloads of a space hold deleted text, as far as the signed-in user can read.
type remains struct {
	bin
	host    Host
	plain   graph.Log
	outlook func(op.PayloadID) rights.PayloadState

	goneVertices
	runs      *listedRuns
	examines  func(doc op.Element) bool
	documents map[op.Element]DeletedText
	spaceFor  func(doc op.Element) *kit.Space // through which a document is read
	readers   map[op.Element]*kit.Space       // its results
}

// readRemains reads a space. It decides on the text of only those live documents that examines accepts.
func readRemains(h Host, log *journal.Log, examines func(doc op.Element) bool) *remains {
	r := newRemains(h, log, examines)
	r.goneVertices, r.runs = newGoneVertices(), new(listedRuns)
	r.goneVertices.update(r.bin, r.graph.DeletedVertices())
	return r
}

// newRemains is readRemains for a caller that keeps the gone vertices and the listed runs.
func newRemains(h Host, log *journal.Log, examines func(doc op.Element) bool) *remains {
	b, _ := binOf(kit.Read(h, log))
	return &remains{
		bin: b, host: h, plain: h.Plaintext(log), outlook: b.Roster().Erasures().Outlook(),
		examines: examines, documents: map[op.Element]DeletedText{}, spaceFor: func(op.Element) *kit.Space { return b.Space },
		readers: map[op.Element]*kit.Space{},
	}
}

// payload is a payload with its place.
type payload struct {
	*op.Payload
	id      op.PayloadID
	op      *op.Operation
	entry   uint32
	subject op.Element // the vertex whose text it is; zero unless it isReadable
	state   rights.PayloadState
}

// isReadable reports whether the user can read a payload, or could if it were not missing.
func (p payload) isReadable() bool { return p.Hole != op.NoHole }

func subjectOf(o *op.Operation, p *op.Payload) op.Element {
	switch p.Hole {
	case op.NoHole:
		return op.Element{}
	case op.ArgsHole:
		return op.ElementOf(o.ID, 0)
	}
	return o.Mutations[p.Mutation].Element
}

// payloads yields those that are not erased, nor about to be.
func (r *remains) payloads() iter.Seq[payload] {
	return r.payloadsOf(kit.Each(r.log.Entries, func(e *journal.Entry) uint32 { return e.Index }))
}

// payloadsOf is payloads for some entries.
func (r *remains) payloadsOf(entries []uint32) iter.Seq[payload] {
	return func(yield func(payload) bool) {
		for _, n := range entries {
			o := r.plain.Op(n)
			for i := range o.Payloads {
				p, id := &o.Payloads[i], op.PayloadOf(o.ID, i)
				state := r.outlook(id)
				if state != rights.Erased && !yield(payload{p, id, o, n, subjectOf(o, p), state}) {
					return
				}
			}
		}
	}
}

func (r *remains) isOwn(p payload) bool { return *r.log.User(r.log.Entry(p.entry)) == r.Me }

// verdict is what a node makes of a payload.
type verdict uint8

const (
	undecided verdict = iota
	inUse
	unused
	invalidated // for good, and not deleted
	unreadable
)

func verdictOf(isDeleted bool) verdict {
	if isDeleted {
		return unused
	}
	return inUse
}

func (r *remains) verdictOn(p payload) verdict {
	switch {
	case r.gone[p.subject]:
		return unused
	case r.isInvalidated(p):
		return invalidated
	case !p.isReadable():
		return unreadable
	case p.Hole == op.TextHole:
		return r.verdictOnRun(p)
	case op.SourcesOf(p.op) != nil:
		return verdictOf(r.outlivesSource(p))
	case r.isTitle(p.op, p.Payload):
		return r.verdictOnTitle(p)
	}
	return inUse
}

// isInvalidated reports whether a checkpoint has settled that a payload has no effect. Nobody can delete such text, so its author
// has the retention to recover it from view_invalidated.
func (r *remains) isInvalidated(p payload) bool {
	lacksEffect := r.host.Rights().IsVoid(r.log, p.entry) || r.isOwn(p) && r.host.LacksEffect(r.log, p.entry)
	if !lacksEffect {
		return false
	}
	if v, _ := r.graph.Get(p.subject); v.Placeholder && kinds.TypeOf(v.Type).Deletion == kinds.Trash {
		return false // it can be deleted, and without its first text it could not be restored
	}
	checkpoints := r.Roster().Checkpoints()
	return checkpoints.Covering(p.entry) != nil && !checkpoints.Now().Conflict
}

// document returns the deleted text of a document, or nil if it is not examined.
func (r *remains) document(doc op.Element) DeletedText {
	if r.documents[doc] == nil && r.examines(doc) && r.TypeOf(doc) == document.DocumentType {
		r.documents[doc] = r.host.DeletedText(r.readerOf(doc), doc)
	}
	return r.documents[doc]
}

// readerOf returns the same space for each call about a document, which is therefore read once.
func (r *remains) readerOf(doc op.Element) *kit.Space {
	if r.readers[doc] == nil {
		r.readers[doc] = r.spaceFor(doc)
	}
	return r.readers[doc]
}

func (r *remains) verdictOnRun(p payload) verdict {
	text := r.document(p.subject)
	if text == nil || p.Bytes == nil { // a missing run looks deleted
		return undecided
	}
	return verdictOf(r.graph.Effective(p.entry) != nil && text(p.op.ID, p.Payload))
}

// outlivesSource reports whether an agent derived a payload from something that is gone. The graph retracts an agent's output
// only if a source itself is deleted. It also goes with a source's container, and a hint goes with a document's deleted text.
func (r *remains) outlivesSource(p payload) bool {
	isGone := func(s op.Source) bool { return r.goneSources[s] > 0 }
	return slices.ContainsFunc(op.SourcesOf(p.op), isGone) || r.hasReadRun(p, rights.Scheduled)
}

// listedRun is a payload of a document's text, and a list that names it.
type listedRun struct {
	id   op.PayloadID
	list op.ID
}

// listedRuns has those of a log's first entries.
type listedRuns struct {
	read       int
	byDocument map[op.Source][]listedRun
}

// hasReadRun reports whether the agent behind a hint may have read a run of a document that has since reached a state.
func (r *remains) hasReadRun(hint payload, state rights.PayloadState) bool {
	if v, _ := r.graph.Get(hint.subject); v.Type != kit.Hint {
		return false
	}
	return slices.ContainsFunc(op.SourcesOf(hint.op), func(source op.Source) bool { return r.mayQuoteRun(hint, source, state) })
}

// mayQuoteRun reports whether the author of a payload may have seen a run of a document that has since reached a state.
func (r *remains) mayQuoteRun(p payload, doc op.Source, state rights.PayloadState) bool {
	r.readListedRuns()
	for _, run := range slices.Backward(r.runs.byDocument[doc]) {
		if r.outlook(run.id) < state || r.InPastOf(run.list, p.op.ID) {
			continue
		}
		if run.id.Op() == p.op.ID || r.InPastOf(run.id.Op(), p.op.ID) {
			return true
		}
	}
	return false
}

func (r *remains) readListedRuns() {
	if r.runs.byDocument == nil {
		r.runs.byDocument = map[op.Source][]listedRun{}
	}
	fresh := r.log.Entries[r.runs.read:]
	r.runs.read = r.log.Count()
	for _, e := range fresh {
		list, _ := op.ErasureOf(e.Op)
		for _, id := range list.Payloads {
			target, known := r.log.Number(id.Op())
			if !known || list.Action == op.KeepPayloads {
				continue
			}
			o := r.plain.Op(target)
			if id.Index() < len(o.Payloads) && o.Payloads[id.Index()].Hole == op.TextHole {
				doc := op.SourceOf(subjectOf(o, &o.Payloads[id.Index()]))
				r.runs.byDocument[doc] = append(r.runs.byDocument[doc], listedRun{id, e.Op.ID})
			}
		}
	}
}

func sortedElements[V any](set map[op.Element]V) []op.Element {
	return slices.SortedFunc(maps.Keys(set), op.Element.Compare)
}

// hasLostText reports whether some text with which a vertex was created is erased, or about to be, and was not rewritten.
func (b bin) hasLostText(e op.Element, outlook func(op.PayloadID) rights.PayloadState) bool {
	v, visible := b.graph.Get(e)
	if !visible {
		return false
	}
	for i := range v.Created.Payloads {
		p := &v.Created.Payloads[i]
		if p.Hole == op.RegisterHole && subjectOf(v.Created, p) == e && outlook(op.PayloadOf(e.Op(), i)) == rights.Erased {
			return !b.hasTextSinceRestoration(e, v.Created.Mutations[p.Mutation].Prop, outlook)
		}
	}
	return false
}

// hasTextSinceRestoration reports whether a device that restored a vertex has then given a register a text that is not erased.
func (b bin) hasTextSinceRestoration(e op.Element, prop string, outlook func(op.PayloadID) rights.PayloadState) bool {
	return slices.ContainsFunc(b.graph.RegisterWrites(e, prop), func(w crdt.Write) bool {
		isEarlier := func(restoration *op.Operation) bool {
			return restoration.Device == w.Op.Device && restoration.Clock < w.Op.Clock
		}
		i := slices.IndexFunc(w.Op.Payloads, func(p op.Payload) bool { return p.Hole == op.RegisterHole && p.Mutation == w.Index })
		return i >= 0 && outlook(op.PayloadOf(w.Op.ID, i)) != rights.Erased && slices.ContainsFunc(b.graph.Restorations(e), isEarlier)
	})
}

// isPastRestoring reports whether a deleted vertex has left the trash early, because its text is erased.
func (b bin) isPastRestoring(e op.Element, outlook func(op.PayloadID) rights.PayloadState) bool {
	v, _ := b.graph.Get(e)
	return !isShared(v.Type) && b.hasLostText(e, outlook)
}

// followsErased reports whether an unused payload is a late edit of erased text, or was derived from such text. It may quote
// that, and nothing is left to restore it for.
func (r *remains) followsErased(p payload) bool {
	isLateEdit := p.Hole == op.RegisterHole && r.gone[p.subject] && r.isPastRestoring(p.subject, r.outlook)
	if isLateEdit || r.hasReadRun(p, rights.Erased) || r.quotesErasedRoom(p) || r.titleQuotesErased(p) {
		return true
	}
	return r.graph.IsRetracted(p.subject) && slices.ContainsFunc(r.graph.Deletions(p.subject), func(o *op.Operation) bool {
		return r.hasLostText(o.Mutations[0].Element, r.outlook)
	})
}
