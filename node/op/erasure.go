package op

import "slices"

// RightsErasure is the kind of a list of payloads: see Erasure. It is a write, and no rights operation in the sense of IsRights,
// but its name makes older releases refuse it.
const RightsErasure = "rights.erasure"

// MaxListed is the most payloads in one list.
const MaxListed = 1024

// PayloadID identifies a payload: its operation's id, then its index there.
type PayloadID Element

// PayloadOf returns the id of one of an operation's payloads.
func PayloadOf(id ID, index int) PayloadID { return PayloadID(ElementOf(id, uint8(index))) }

// Op returns the payload's operation.
func (p PayloadID) Op() ID { return Element(p).Op() }

// Index returns its index in Operation.Payloads.
func (p PayloadID) Index() int { return int(Element(p).Index()) }

// Compare orders ids bytewise.
func (p PayloadID) Compare(o PayloadID) int { return Element(p).Compare(Element(o)) }

// ErasureAction is what a list asks for.
type ErasureAction uint8

const (
	KeepPayloads    ErasureAction = iota // cancels ScheduleErasure; any writer may
	ScheduleErasure                      // erases after the charter's retention; their author and admins may
	EraseNow                             // erases without that wait; only their author may
)

// Erasure holds the arguments of a rights.erasure. They are never encrypted, so that beacons erase what they cannot read.
type Erasure struct {
	Action   ErasureAction
	Payloads []PayloadID // ascending
}

// Args returns the canonical encoding: a map of the fields, by their numbers.
func (e *Erasure) Args() []byte {
	b := appendHead([]byte{majorMap<<5 | 2, 0, byte(e.Action), 1}, majorArray, uint64(len(e.Payloads)))
	for i := range e.Payloads {
		b = appendBytes(b, e.Payloads[i][:])
	}
	return b
}

// Drafts returns as many lists as it takes for an action on some payloads.
func (a ErasureAction) Drafts(payloads []PayloadID) (drafts []Draft) {
	for part := range slices.Chunk(slices.SortedFunc(slices.Values(payloads), PayloadID.Compare), MaxListed) {
		e := Erasure{a, part}
		drafts = append(drafts, Draft{Kind: RightsErasure, Args: e.Args()})
	}
	return drafts
}

// ErasureOf decodes a rights.erasure. ok is false for a malformed one, and for any other operation.
func ErasureOf(o *Operation) (e Erasure, ok bool) {
	schema, _ := SchemaOf(RightsErasure)
	if o.Kind != RightsErasure || o.Schema != schema || len(o.Mutations) > 0 {
		return e, false
	}
	r := reader{b: o.Args}
	entries, firstKey, action, secondKey := r.mapLen(), r.uint(), r.uint(), r.uint()
	if entries != 2 || firstKey != 0 || secondKey != 1 {
		return e, false
	}
	e = Erasure{ErasureAction(action), make([]PayloadID, r.arrayUpTo(MaxListed))}
	for i := range e.Payloads {
		r.fixed(e.Payloads[i][:])
		if i > 0 && e.Payloads[i-1].Compare(e.Payloads[i]) >= 0 {
			r.fail("payloads not ascending")
		}
	}
	return e, r.failure == "" && action <= uint64(EraseNow) && len(e.Payloads) > 0
}
