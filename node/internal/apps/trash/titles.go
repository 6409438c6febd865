package trash

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// A Section's title is a copy of its heading's text, which only older nodes show. Many things change a heading without writing
// the title, such as an accepted suggestion or an undo. So a title is in use only while the document shows the same text.

// isTitle reports whether a payload of an operation is the title of a live Section.
func (b bin) isTitle(o *op.Operation, p *op.Payload) bool {
	return p.Hole == op.RegisterHole && o.Mutations[p.Mutation].Prop == document.Title && b.TypeOf(subjectOf(o, p)) == document.SectionType
}

// isCurrentTitle is isTitle for one that no other text has replaced.
func (b bin) isCurrentTitle(o *op.Operation, p *op.Payload) bool {
	if !b.isTitle(o, p) {
		return false
	}
	current, _ := b.graph.Register(subjectOf(o, p), document.Title)
	return string(current) == string(o.Mutations[p.Mutation].Value)
}

// documentOfTitle returns the document on which the verdict on a payload depends, if that is a current title.
func (b bin) documentOfTitle(o *op.Operation, p *op.Payload) (doc op.Element, found bool) {
	if !b.isCurrentTitle(o, p) {
		return doc, false
	}
	return document.EditedBy(b.Creation(subjectOf(o, p)))
}

func (r *remains) verdictOnTitle(p payload) verdict {
	doc, isCurrent := r.documentOfTitle(p.op, p.Payload)
	switch {
	case !isCurrent:
		return unused
	case r.log.BeforeUpgrade(p.entry): // it cannot be erased, and must not keep its author from erasing other text
		return inUse
	case !r.examines(doc) || p.Bytes == nil:
		return undecided
	}
	if r.host.ShownBlock(r.readerOf(doc), p.subject).State == "missing" { // a proposal stays, but one that splits a heading copies text of the main line
		return verdictOf(r.mayQuoteRun(p, op.SourceOf(doc), rights.Scheduled))
	}
	return verdictOf(r.isOutdatedTitle(p))
}

// titleQuotesErased reports whether a payload is a current title that may repeat erased text of its document. That text may be
// another user's, whose erase_text cannot name the title.
func (r *remains) titleQuotesErased(p payload) bool {
	doc, isCurrent := r.documentOfTitle(p.op, p.Payload)
	return isCurrent && r.mayQuoteRun(p, op.SourceOf(doc), rights.Erased)
}

// isKeptByOlderNodes reports whether a payload is a title whose erasure the nodes up to v0.7 cancel, since their links show it.
// Its author's node ends that dispute when the text is erased: see titleQuotesErased.
func (s sight) isKeptByOlderNodes(p payload) bool {
	return s.isCurrentTitle(p.op, p.Payload) && !s.gone[p.subject]
}

// isOutdatedTitle reports whether a payload is a title that its document does not show.
func (r *remains) isOutdatedTitle(p payload) bool {
	doc, isCurrent := r.documentOfTitle(p.op, p.Payload)
	return isCurrent && document.AsTitle(r.host.ShownBlock(r.readerOf(doc), p.subject).Title) != r.Text(p.subject, document.Title)
}
