package trash

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/internal/apps/document"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// agenda finds the entries that a sweep must examine: the new ones, those whose verdicts the new ones may change, and those that
// the last sweep left open. Whatever a verdict reads must be followed here, or be part of the Sweeper's premises.
type agenda struct {
	read      uint32                  // the number of entries so far
	due       []uint32                // entries, with repetitions
	openLists []uint32                // their checkpoints may still apply them in another order
	documents map[op.Element]uint32   // those whose text is examined, with the last entry at their last change
	edits     map[op.Element][]uint32 // the entries with text of a vertex, other than its creation; ascending
	derived   map[op.Source][]uint32  // the entries that cite a source; ascending
}

func newAgenda() agenda {
	return agenda{
		documents: map[op.Element]uint32{},
		edits:     map[op.Element][]uint32{}, derived: map[op.Source][]uint32{},
	}
}

func (a *agenda) examines(doc op.Element) bool {
	_, found := a.documents[doc]
	return found
}

// take returns the entries to examine, ascending, and brings the gone vertices up to date. revised has the older entries whose
// effect on the graph has changed.
func (a *agenda) take(r *remains, revised []uint32) []uint32 {
	var touched []op.Element
	isFirst := a.read == 0 // then every entry is due anyway
	for _, n := range revised {
		touched = a.follow(r, n, touched)
	}
	for ; int(a.read) < r.log.Count(); a.read++ {
		touched = a.follow(r, a.read, touched)
		if isFirst {
			touched = touched[:0]
		}
	}
	if isFirst {
		touched = r.graph.ByType(document.DocumentType)
	}
	for _, n := range a.openLists {
		touched = a.followList(r, n, touched)
	}
	a.openLists = slices.DeleteFunc(a.openLists, r.isFinal)
	slices.SortFunc(touched, op.Element.Compare)
	touched = slices.Compact(touched)
	for _, e := range touched {
		a.addTextsOf(r, e)
		if r.TypeOf(e) == document.DocumentType {
			a.documents[e] = a.read - 1
		}
	}
	for _, doc := range sortedElements(a.documents) {
		a.addTextsOf(r, doc)
	}
	if isFirst {
		touched = r.graph.DeletedVertices()
	}
	for _, e := range r.goneVertices.update(r.bin, touched) {
		a.addTextsOf(r, e)
		a.add(a.derived[op.SourceOf(e)]...)
	}
	slices.Sort(a.due)
	due := slices.Compact(a.due)
	a.due = nil
	return due
}

func (a *agenda) add(entries ...uint32) { a.due = append(a.due, entries...) }

func (a *agenda) addTextsOf(r *remains, e op.Element) {
	if creation, known := r.log.Number(e.Op()); known {
		a.add(creation)
	}
	a.add(a.edits[e]...)
}

// follow adds and indexes an entry. It appends the elements that the entry may have changed.
func (a *agenda) follow(r *remains, n uint32, touched []op.Element) []op.Element {
	o := r.plain.Op(n)
	a.add(n)
	if o.Kind == op.RightsErasure {
		a.openLists = withEntry(a.openLists, n)
	}
	for i := range o.Payloads {
		p := &o.Payloads[i]
		if subject := subjectOf(o, p); p.Hole != op.NoHole && subject.Op() != o.ID {
			a.edits[subject] = withEntry(a.edits[subject], n)
		}
		if p.Hole == op.RegisterHole && o.Mutations[p.Mutation].Prop == document.Title {
			a.followTitle(o, n)
		}
	}
	for _, source := range op.SourcesOf(o) {
		a.derived[source] = withEntry(a.derived[source], n)
	}
	for i := range o.Mutations {
		touched = a.appendTouched(r, o.Kind, &o.Mutations[i], touched)
	}
	return touched
}

// followTitle counts an entry with a heading's title among the edits of its document, on which the verdict on that depends.
func (a *agenda) followTitle(o *op.Operation, n uint32) {
	if doc, found := document.EditedBy(o); found && doc.Op() != o.ID {
		a.edits[doc] = withEntry(a.edits[doc], n)
	}
}

// withEntry adds an entry to an ascending set.
func withEntry(entries []uint32, n uint32) []uint32 {
	at, found := slices.BinarySearch(entries, n)
	if found {
		return entries
	}
	return slices.Insert(entries, at, n)
}

func (a *agenda) appendTouched(r *remains, kind string, m *op.Mutation, touched []op.Element) []op.Element {
	if m.Code == op.CreateRelation {
		return append(touched, m.From, m.To)
	}
	for _, e := range m.Revises(kind) {
		touched = a.appendDerived(r, e, touched)
	}
	if m.Code == op.Delete || m.Code == op.Move || m.Restores(kind) {
		touched = r.appendEnds(m.Element, a.appendDerived(r, m.Element, touched))
	}
	return append(touched, m.Element)
}

// appendEnds appends the ends of a relation. It may have been moved, so they include all that it can have made a part.
func (b bin) appendEnds(relation op.Element, all []op.Element) []op.Element {
	v, _ := b.graph.Get(relation)
	if !v.Relation {
		return all
	}
	for i := range v.Created.Mutations {
		all = append(all, v.Created.Mutations[i].Element)
	}
	return append(all, v.From, v.To)
}

// appendDerived appends the vertices that agents have derived from an element.
func (a *agenda) appendDerived(r *remains, e op.Element, all []op.Element) []op.Element {
	for _, n := range a.derived[op.SourceOf(e)] {
		all = append(all, op.ElementOf(r.log.Op(n).ID, 0))
	}
	return all
}

// followList adds the entries that a list names. It appends the vertices of those payloads, and what was derived from them.
func (a *agenda) followList(r *remains, n uint32, touched []op.Element) []op.Element {
	list, _ := op.ErasureOf(r.log.Op(n))
	subjects := map[op.Element]bool{}
	for _, id := range list.Payloads {
		target, known := r.log.Number(id.Op())
		if !known {
			continue
		}
		a.add(target)
		o := r.plain.Op(target)
		if id.Index() >= len(o.Payloads) {
			continue
		}
		p := &o.Payloads[id.Index()]
		subjects[subjectOf(o, p)] = true
		if doc, isTitle := r.documentOfTitle(o, p); isTitle {
			subjects[doc] = true
		}
	}
	for _, e := range sortedElements(subjects) {
		touched = a.appendDerived(r, e, append(touched, e))
	}
	return touched
}

// settleDocuments ends the examination of the documents whose changes are final, other than some for which an operation is due.
func (a *agenda) settleDocuments(r *remains, busy map[op.Element]bool) {
	firstOpen := a.read
	for e := range r.Roster().Checkpoints().Open() {
		firstOpen = e.Index
		break
	}
	maps.DeleteFunc(a.documents, func(doc op.Element, changed uint32) bool { return changed < firstOpen && !busy[doc] })
}

func (b bin) isFinal(entry uint32) bool { return b.Roster().Checkpoints().Covering(entry) != nil }
