package trash

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/crdt"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/internal/apps/kit"
	"github.com/lifegraph-os/lgos-sim/node/internal/codec"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// A device may restore something in time, and stay offline until the beacons have erased its text. It then has the last copy, and
// writes that again before it drops it. Such a rewrite has the kind of a restoration, so that no undo takes it for an edit. Only a
// message's must be an edit. The domain rules deny the rewrite of what nobody may change, such as a comment. A file
// cannot change either, so its author replaces it by a copy with a new key.

// Rewrites returns the operations that save what a device has restored in time, among the newly erased payloads of some entries.
// The log and the graph must still have those. isWanted can veto the copy of a register.
func (w *Sweeper) Rewrites(h Host, log *journal.Log, erased []uint32, device op.Key, isWanted func(crdt.Write) bool) (drafts []op.Draft) {
	w.history.follow(log, h.Plaintext(log))
	if len(w.history.restorations) == 0 {
		return nil
	}
	s := sight{readRemains(h, log, func(op.Element) bool { return false }), &w.history}
	runs := map[op.Element]map[op.ID][]*op.Payload{}
	documents := restoredDocuments{host: h, space: s.Space, texts: map[op.Element]RestoredText{}}
	for _, p := range s.lastCopies(erased) {
		bringsBack := func(restoration *op.Operation) bool { return documents.bringsBack(restoration, p) }
		switch {
		case !slices.ContainsFunc(s.restorationsInTime(p, device), bringsBack), s.isOutdatedTitle(p):
		case p.Hole == op.TextHole:
			if runs[p.subject] == nil {
				runs[p.subject] = map[op.ID][]*op.Payload{}
			}
			runs[p.subject][p.op.ID] = append(runs[p.subject][p.op.ID], p.Payload)
		case isFile(s.TypeOf(p.subject)): // each has a hash, even an attachment without data
			isHash := p.Hole == op.RegisterHole && p.op.Mutations[p.Mutation].Prop == "hash"
			if isHash && isWanted(crdt.Write{Op: p.op, Index: p.Mutation}) {
				drafts = append(drafts, h.Republication(s.Space, p.subject)...)
			}
		case p.Hole == op.ArgsHole: // the key of an imported document's images
			drafts = append(drafts, h.Republication(s.Space, p.subject)...)
		case p.Hole == op.RegisterHole && s.isCurrentValue(p) && isWanted(crdt.Write{Op: p.op, Index: p.Mutation}):
			drafts = append(drafts, s.rewriteOfRegister(p))
		}
	}
	for _, doc := range slices.SortedFunc(maps.Keys(runs), op.Element.Compare) {
		for _, edits := range h.Retyping(s.Space, doc, runs[doc]) {
			drafts = append(drafts, rewriteOfBody(doc, edits))
		}
	}
	return drafts
}

func isFile(vertexType string) bool {
	return vertexType == "Attachment" || vertexType == "SharedFile" || vertexType == document.ImageType
}

// restoredDocuments reads each document once.
type restoredDocuments struct {
	host  Host
	space *kit.Space
	texts map[op.Element]RestoredText
}

// bringsBack reports whether a restoration concerns a payload. Most undos in a document are of other text. If they counted, each of
// their devices would write a copy.
func (d restoredDocuments) bringsBack(restoration *op.Operation, p payload) bool {
	isOfWholeElement := restoration.Kind == op.RestoreElement && !document.IsRewrite(restoration)
	if isOfWholeElement || p.Hole != op.TextHole {
		return true
	}
	if d.texts[p.subject] == nil {
		d.texts[p.subject] = d.host.RestoredText(d.space, p.subject)
	}
	return d.texts[p.subject](restoration.ID, p.op.ID, p.Payload)
}

// lastCopies returns the erased payloads of live vertices that some entries still have, other than what agents have derived.
func (s sight) lastCopies(entries []uint32) (all []payload) {
	for _, n := range entries {
		o := s.graph.Effective(n)
		if o == nil || op.SourcesOf(o) != nil {
			continue
		}
		for i := range o.Payloads {
			p, id := &o.Payloads[i], op.PayloadOf(o.ID, i)
			subject := subjectOf(o, p)
			isLive := s.TypeOf(subject) != "" && !s.gone[subject]
			if isLive && p.Bytes != nil && s.Roster().Erasures().IsErased(id) {
				all = append(all, payload{p, id, o, n, subject, rights.Erased})
			}
		}
	}
	return all
}

// restorationsInTime returns a device's restorations in an erased payload's vertex that came within the retention of a schedule
// which did not know of them, by its own clock. What its author has had erased stays so.
func (s sight) restorationsInTime(p payload, device op.Key) (all []*op.Operation) {
	isByAuthor := func(list uint32) bool { return s.authorOf(s.log.Op(list)) == s.authorOf(p.op) }
	if slices.ContainsFunc(s.listsOf(p, op.EraseNow), isByAuthor) {
		return nil
	}
	for _, n := range s.restorationsOf(s.WithWholes(p.subject)) {
		restoration := s.log.Op(n)
		isOutrun := func(schedule uint32) bool {
			covering := s.Roster().Checkpoints().Covering(schedule)
			return covering != nil && restoration.WallMS <= s.retentionAfter(covering) && !s.precedes(n, schedule)
		}
		if restoration.Device == device && slices.ContainsFunc(s.listsOf(p, op.ScheduleErasure), isOutrun) {
			all = append(all, s.plain.Op(n))
		}
	}
	return all
}

func (s sight) isCurrentValue(p payload) bool {
	writes := s.graph.RegisterWrites(p.subject, p.op.Mutations[p.Mutation].Prop)
	return len(writes) > 0 && writes[len(writes)-1].Op.ID == p.op.ID && writes[len(writes)-1].Index == p.Mutation
}

func (s sight) rewriteOfRegister(p payload) op.Draft {
	d, m := op.Draft{Kind: op.RestoreElement}, &p.op.Mutations[p.Mutation]
	shown, _ := s.graph.Register(p.subject, m.Prop) // a lens may have merged it with concurrent edits
	d.Add(op.Mutation{Code: op.Register, Element: p.subject, Prop: m.Prop, Value: shown})
	if s.TypeOf(p.subject) == "Message" {
		d.Kind = op.EditMessage
		d.Add(op.Mutation{Code: op.Register, Element: p.subject, Prop: "edited", Value: codec.Encode(true)})
	}
	return d
}

func rewriteOfBody(doc op.Element, edits []op.TextEdit) op.Draft {
	d := op.Draft{Kind: op.RestoreElement}
	d.Add(op.Mutation{Code: op.Text, Element: doc, Prop: document.Body, Edits: edits})
	return d
}

// withdrawSecondCopies returns the edits that leave one copy of what several devices have rewritten: the oldest. Their users sign
// them, and it does no harm if all do.
func (s sight) withdrawSecondCopies() (drafts []op.Draft) {
	const maxEdits = 1000 // in one operation
	for _, doc := range s.rewritten {
		if !s.examines(doc) {
			continue
		}
		rewrites := slices.DeleteFunc(kit.Each(s.restorationsOf([]op.Element{doc}), s.plain.Op), func(o *op.Operation) bool { return !document.IsRewrite(o) })
		isOwn := func(o *op.Operation) bool { return s.authorOf(o) == s.Me }
		isOfOtherDevice := func(o *op.Operation) bool { return o.Device != rewrites[0].Device }
		if !slices.ContainsFunc(rewrites, isOwn) || !slices.ContainsFunc(rewrites, isOfOtherDevice) {
			continue
		}
		s.graph.WithText(doc, document.Body, nil, func(body *crdt.Text) {
			isShown := func(at op.Anchor) bool {
				after, arrived := body.Position(crdt.CursorAfter(at))
				return arrived && after > body.Before(crdt.CursorAfter(at))
			}
			for edits := range slices.Chunk(document.SecondCopies(rewrites, isShown), maxEdits) {
				drafts = append(drafts, rewriteOfBody(doc, edits))
			}
		})
	}
	return drafts
}
