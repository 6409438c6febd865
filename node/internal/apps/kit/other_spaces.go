package kit

import (
	"bytes"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// A link into another space is a Reference without link_to, whose register "label" holds [label, space, element]. The rules of
// a released type are frozen, and they permit any value there but no further register. So every release accepts the link, and
// one that does not know this form shows its target as missing.
//
// The link stores nothing else of its target, since the members of its space may have no role in the other. Each node looks the
// target up when it renders a view, for the user who is signed in.

// farEnd is the value of the register "label" of a link into another space.
type farEnd struct {
	_       struct{} `cbor:",toarray"`
	Label   string
	Space   op.SpaceID
	Element op.Element
}

// LinkAcross links an element to one of another space.
func (d *Draft) LinkAcross(from op.Element, space op.SpaceID, to op.Element, label string) {
	reference := d.Create(Reference)
	d.Set(reference, "label", farEnd{Label: label, Space: space, Element: to})
	d.Relate(reference, LinkFrom, from)
}

// farEndOf returns the target of a reference without link_to, if it names one.
func (s *Space) farEndOf(reference op.Element) (end farEnd, found bool) {
	if !feature.LinksBetweenSpaces.InSchema(s.Schema()) {
		return end, false
	}
	value := s.Register(reference, "label")
	end = decode[farEnd](value)
	return end, bytes.Equal(s.Encode(end), value) // decoding alone would pad or cut an id of another length
}

// SpaceID returns a field that is the id of a space.
func SpaceID() Field {
	return Custom("a space id of 32 bytes", func(b []byte) bool { return len(b) == len(op.SpaceID{}) })
}

// InSpace returns an Element field as one whose space another field may name. An element of another space is not checked.
func (f Field) InSpace(spaceField string) Field {
	f.spaceField = spaceField
	return f
}

// OtherSpace returns the space that a SpaceID field names, unless the request lacks the field or names this space.
func (s *Space) OtherSpace(a Args, field string) (id op.SpaceID, isOther bool) {
	copy(id[:], a.Bytes(field))
	return id, a.Has(field) && id != s.log.ID
}

// spaceFor is instance.space for the reply to a request that does not subscribe. If that must show nothing of other spaces, it
// cannot share the user's memos.
func (in *instance) spaceFor(r module.Request) *Space {
	others, able := in.host.(module.OtherSpaces)
	if !able || !others.HidesOtherSpaces(r.ID) {
		return in.space(r.Log)
	}
	s := in.uncachedSpace(r.Log)
	s.isolated = true
	return s
}

// readOther returns another space as the user sees it, without a cache. It returns nil unless the node has that space and the
// user has a role there: a replica may hold what its user must not be shown.
func (s *Space) readOther(id op.SpaceID) *Space {
	others, able := s.host.(module.OtherSpaces)
	if !able || s.isolated {
		return nil
	}
	h, log := others.OtherSpace(id)
	if log == nil || h.Role(log) == op.None {
		return nil
	}
	return Read(h, log)
}

// describeIn describes an element of a result of readOther.
func describeIn(other *Space, e op.Element) Description {
	if other == nil {
		return Description{Element: e, State: "elsewhere"}
	}
	return other.Describe(e)
}
