package model

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/traits"
)

// PrivateSchema is the schema that introduced private operations, which only the members of a scope can read.
const PrivateSchema = 5

// Private reports whether the key is that of a scope, and not of the whole space.
func (e *KeyEpoch) Private() bool { return e.Scope != decode.ElementID{} }

// Private reports whether the operation is encrypted for a scope.
func (o *Operation) Private() bool { return o.Sealed != nil && o.Sealed.Epoch.Private() }

// userMark is the last byte of a user's own scope.
const userMark = 255

// IsPersonalTo reports whether a resolved operation is encrypted for its user alone, and key is that user or has
// become one of its devices by a time.
func (o *Operation) IsPersonalTo(key decode.Key, by time.Duration) bool {
	isPersonal := o.Private() && o.Sealed.Epoch.Scope == decode.ElementID(append(o.User[:], userMark))
	return isPersonal && slices.Contains(o.Space.UsersOf(key, by), o.User)
}

// courseworkMark is the last byte of a scope of coursework.
const courseworkMark = 254

// CourseworkScope returns the scope of a learner's answers to a teacher, and of their grades: the first half of each one's key.
func CourseworkScope(learner, teacher decode.Key) decode.ElementID {
	return decode.ElementID(slices.Concat(learner[:16], teacher[:16], []byte{courseworkMark}))
}

// IsCoursework reports whether the operation is encrypted for such a scope.
func (o *Operation) IsCoursework() bool {
	return o.Private() && o.Sealed.Epoch.Scope[32] == courseworkMark
}

// PrivateEpochs returns the keys of all scopes. A state without them is the one that all members of the space share.
func (s *Space) PrivateEpochs() []*KeyEpoch {
	return slices.DeleteFunc(slices.Clone(s.Epochs), func(e *KeyEpoch) bool { return !e.Private() })
}

// reads reports whether the hosts of a state can read an admitted operation.
func (s *ReferenceState) reads(o *Operation) bool {
	if o.Sealed == nil {
		return true
	}
	return !slices.Contains(s.unread, o.Sealed.Epoch) && (!o.Private() || s.schema >= PrivateSchema && o.staysInScope())
}

// Reads is reads, for the checkers.
func (s *ReferenceState) Reads(o *Operation) bool { return s.reads(o) }

// staysInScope reports whether a private operation leaves alone what the whole space shares. Nobody reads one that does not.
func (o *Operation) staysInScope() bool {
	inside := func(e decode.ElementID) bool {
		x := o.Space.byID[decode.Key(e[:32])]
		return x == o || x != nil && x.Private() && x.Sealed.Epoch.Scope == o.Sealed.Epoch.Scope && o.Space.PastOf(o).Has(x.Index)
	}
	escapes := func(c Change) bool {
		switch c.Code {
		case CreateNode:
			isRecord := c.Name == "ProgressRecord" && o.IsCoursework() && !o.BeforeUpgrade()
			return !isRecord && traits.Of(c.Name).Privacy != traits.Private
		case CreateRelation:
			return !inside(c.From)
		case MoveRelation:
			return !inside(c.Element) || !inside(c.From)
		}
		return c.Code == EditText || c.Code > MoveRelation || !inside(c.Element)
	}
	if o.Sealed.inScope == nil {
		stays := len(o.Changes()) > 0 && !slices.ContainsFunc(o.Changes(), escapes) || o.setsTitleOfScope()
		o.Sealed.inScope = &stays
	}
	return *o.Sealed.inScope
}

// IsPrivateElement reports whether an id is that of an element which a private operation created.
func (b *History) IsPrivateElement(id []byte) bool {
	var creator decode.Key
	copy(creator[:], id)
	o := b.Ops[creator]
	return o != nil && o.Private()
}

// HasPrivateTitle reports whether an id is that of a private room in a space whose charter may keep its title private.
func (b *History) HasPrivateTitle(id []byte) bool {
	var room decode.ElementID
	copy(room[:], id)
	o := b.Ops[decode.ToKey(room[:len(decode.Key{})])]
	if o == nil || o.Kind != "create_room" || o.Space == nil || !feature.PrivateTitles.InCharter(o.Space.CharterVersion()) {
		return false
	}
	return valueOf[string](o, room, "kind") == PrivateRoom
}
