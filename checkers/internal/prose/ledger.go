package prose

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/internal/run/replycbor"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Ledger holds the prose of one space. It knows the requests to honest hosts, and nothing of what Byzantine ones signed.
type Ledger struct {
	Users
	Tokens []*Token // in the order of their requests

	kinds     map[string]*Kind
	creations map[decode.Key]*Write // by operation
	changes   map[decode.ElementID][]change
	rivals    map[slot][]*Write           // the creations of kinds with OnePer
	removals  map[*Kind][]*Write          // of such kinds
	edits     map[decode.ElementID]*edits // by document
	rooms     rooms
	history   *model.History
}

// Write is a request that was not denied. Without a reply, it may or may not have been carried out.
type Write struct {
	*model.Request
	User    decode.Key // for whom it acts: the requester, unless that has become a linked device
	fields  map[string]replycbor.Item
	creates *Kind // that of its first element; nil if it has no prose
}

// TextOp returns the id of the operation that has a write's text. The title of a private room is in its request's second one.
func (w *Write) TextOp() decode.Key {
	if w.Sequel != nil {
		return w.Sequel.ID
	}
	return w.Op
}

// Token is one text that a user wrote. Workloads make each unique, and one that is not is told apart by its element.
type Token struct {
	*Write
	Kind  *Kind
	Field string
	Text  string

	// Element holds the text. It is zero if requests and replies do not say which that is.
	Element decode.ElementID
	// Places are its element or, if that is zero, what stands for it, and then its containers from the inside out.
	Places []Place
	// Placed reports whether the outermost container is known.
	Placed bool
}

// Place is an element that holds a token, directly or not.
type Place struct {
	Kind     *Kind
	Element  decode.ElementID
	Creation *Write // nil if no reply names its operation
}

// change is a request that replaces, removes or restores the prose of an element.
type change struct {
	*Write
	effect effect
	target decode.ElementID
}

type effect uint8

const (
	replaces effect = iota
	alters          // a generic request changes some property
	removes
	detaches // a generic request takes it out of its container, which no restoration undoes
	restores
	erases // its user's own deleted text in the element
)

// slot is what the elements of a kind with OnePer compete for.
type slot struct {
	kind   *Kind
	values string
}

// NewLedger returns the ledger of a space, from the roles in its genesis and all requests of a run so far.
func NewLedger(h *model.History, space *model.Space) *Ledger {
	l := &Ledger{
		Users: newUsers(h, space), kinds: map[string]*Kind{}, creations: map[decode.Key]*Write{},
		changes: map[decode.ElementID][]change{}, rivals: map[slot][]*Write{}, removals: map[*Kind][]*Write{},
		edits: map[decode.ElementID]*edits{}, rooms: newRooms(), history: h,
	}
	kindsOf := map[string][]*Kind{} // by request
	for _, k := range Kinds() {
		l.kinds[k.Name] = &k
		for _, request := range slices.Concat(k.Creates, k.Replaces, k.Removes) {
			kindsOf[request] = append(kindsOf[request], &k)
		}
	}
	for _, r := range h.Requests {
		matters := !r.Traits.ReadOnly || r.Kind == roomView().Do
		if r.Space != space.ID || !mayBeCarriedOut(r) || !matters {
			continue
		}
		w := &Write{Request: r, User: l.userOfRequest(r), fields: entriesOf(r.Body)}
		for _, k := range kindsOf[r.Kind] {
			l.add(w, k)
		}
		l.addGeneric(w)
		l.addEdit(w)
		l.rooms.add(w)
		l.Users.add(r)
	}
	for _, t := range l.Tokens {
		l.place(t)
	}
	return l
}

// mayBeCarriedOut reports whether a request was not denied. A private room also stands if the disk took it, but not its title.
func mayBeCarriedOut(r *model.Request) bool {
	hasLeftRoom := r.Kind == "create_room" && r.Signed != nil && r.Signed.Admitted
	return r.FirstStatus != step.Denied || hasLeftRoom
}

// add records what a write does to one kind.
func (l *Ledger) add(w *Write, k *Kind) {
	switch {
	case slices.Contains(k.Removes, w.Kind) && k.OnePer != nil:
		l.removals[k] = append(l.removals[k], w)
		return
	case slices.Contains(k.Removes, w.Kind):
		l.addChange(w, w.element(k.Name), removes)
		return
	case slices.Contains(k.Replaces, w.Kind):
		l.addChange(w, w.element(k.Name), replaces)
	case w.creates == nil:
		l.addCreation(w, k)
	}
	for _, field := range k.Fields {
		isAnothers := w.creates != nil && w.creates != k && slices.Contains(w.creates.Fields, field)
		if isAnothers || k.Body && !w.inserts(field) {
			continue
		}
		for _, text := range textsOf(w, field) {
			l.Tokens = append(l.Tokens, &Token{Write: w, Kind: k, Field: field, Text: text})
		}
	}
}

func (l *Ledger) addCreation(w *Write, k *Kind) {
	w.creates = k
	if w.Op != (decode.Key{}) {
		l.creations[w.Op] = w
	}
	if k.OnePer != nil {
		l.rivals[w.slot()] = append(l.rivals[w.slot()], w)
	}
}

func (l *Ledger) addChange(w *Write, e decode.ElementID, does effect) {
	l.changes[groupOf(e)] = append(l.changes[groupOf(e)], change{w, does, e})
}

// addGeneric records a request that takes an element of any kind. Chat has no other way to rename, move or delete some of its elements.
// One that names a relation acts on the vertex that was created with it.
func (l *Ledger) addGeneric(w *Write) {
	switch e := w.element(Itself); w.Kind {
	case "graph_delete":
		if vertex := firstOf(opOf(e)); vertex == e {
			l.addChange(w, e, removes)
		} else {
			l.addChange(w, vertex, detaches)
		}
	case "graph_move":
		l.addChange(w, w.element("from"), detaches)
	case "graph_set", "graph_assign", "edit_text":
		l.addChange(w, e, alters)
	case "restore_element":
		l.addChange(w, e, restores)
	case "erase_text":
		l.addChange(w, e, erases)
	}
}

// place finds a token's element and its containers.
func (l *Ledger) place(t *Token) {
	own := Place{Kind: t.Kind, Element: firstOf(t.Op), Creation: t.Write}
	switch {
	case t.creates == nil:
		t.Element = t.element(t.Kind.Name)
		own = l.placeOf(t.Kind, t.Element)
	case t.creates != t.Kind:
		own.Element[len(decode.Key{})] = laterElements
	case t.Kind.OnePer == nil && !t.Kind.Body:
		t.Element = own.Element
	}
	t.Places = []Place{own}
	for at := own; at.Creation != nil; {
		outer, found := l.containerOf(at)
		if !found {
			break
		}
		t.Places = append(t.Places, outer)
		at = outer
	}
	t.Placed = t.Places[len(t.Places)-1].Kind.In == ""
}

// containerOf returns the container of a place whose creation is known. Kinds do not contain each other in a circle.
func (l *Ledger) containerOf(p Place) (outer Place, found bool) {
	w := p.Creation
	switch {
	case p.Kind.In == "" || w.creates.Body && !p.Kind.Body:
		return Place{}, false
	case p.Kind != w.creates:
		return Place{Kind: w.creates, Element: firstOf(w.Op), Creation: w}, p.Element != firstOf(w.Op)
	case p.Kind.Body && w.fields["branch"] != nil:
		return l.placeOf(l.kinds["branch"], w.element("branch")), true
	}
	return l.placeOf(l.kinds[p.Kind.In], w.element(p.Kind.In)), true
}

func (l *Ledger) placeOf(k *Kind, e decode.ElementID) Place {
	return Place{Kind: k, Element: e, Creation: l.creations[opOf(e)]}
}

// IsFinal reports whether a write had the reply final, and correct nodes keep that promise despite any forced checkpoint.
func (l *Ledger) IsFinal(w *Write) bool {
	mayUndo := func(f *model.Force) bool { return f.Space.ID == w.Space && l.history.MayUndo(f.Op, w.Request) }
	return w.FinalAt > 0 && !slices.ContainsFunc(l.history.Forces, mayUndo)
}

// Within returns the place of a token that has some kind.
func (t *Token) Within(kind string) (p Place, found bool) {
	i := slices.IndexFunc(t.Places, func(p Place) bool { return p.Kind.Name == kind })
	if i < 0 {
		return Place{}, false
	}
	return t.Places[i], true
}

// Creator returns who created a place, or zero if that is not known.
func (p Place) Creator() decode.Key {
	if p.Creation == nil {
		return decode.Key{}
	}
	return p.Creation.User
}

// Op returns the operation that created a place.
func (p Place) Op() decode.Key { return opOf(p.Element) }

// element returns the element that a field names, or zero.
func (w *Write) element(field string) (e decode.ElementID) {
	if id := w.fields[field].Bytes(); len(id) == len(e) {
		copy(e[:], id)
	}
	return e
}

func (w *Write) text(field string) string { return string(w.fields[field].Text()) }

func (w *Write) slot() slot {
	s := slot{kind: w.creates}
	for _, field := range w.creates.OnePer {
		if field == Requester {
			s.values += string(w.User[:])
		}
		s.values += string(w.fields[field])
	}
	return s
}

// precedes reports whether the replies show that a write is in the causal past of another.
func (w *Write) precedes(later *Write) bool {
	return w.Host == later.Host && w.Life == later.Life && w.FirstStatus == step.Accepted && w.RepliedAt < later.At
}

// laterElements is the index that stands for all elements of an operation after the first. No reply says which is which.
const laterElements = 1

// groupOf returns what stands for an element.
func groupOf(e decode.ElementID) decode.ElementID {
	e[len(decode.Key{})] = min(e[len(decode.Key{})], laterElements)
	return e
}

func opOf(e decode.ElementID) decode.Key { return decode.Key(e[:len(decode.Key{})]) }

// firstOf returns the first element that an operation creates.
func firstOf(op decode.Key) (e decode.ElementID) {
	copy(e[:], op[:])
	return e
}
