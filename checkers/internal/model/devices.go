package model

import (
	"slices"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
)

// The kind by which a key becomes a linked device of a user, and its schema.
const (
	AcceptKind   = "rights.accept"
	AcceptSchema = 6
)

// decodeAcceptance returns a well-formed rights.accept of a space that has linked devices, or nil.
func (b *History) decodeAcceptance(o *Operation) *RightsOp {
	if o.Space == nil || o.BeforeUpgrade() || o.Header.Schema != AcceptSchema || b.hasMutations(o) {
		return nil
	}
	var args map[any]cbor.RawMessage
	if len(o.Args) == 0 || o.Args[0]>>5 != 5 || b.CBOR.Unmarshal(o.Args, &args) != nil {
		return nil
	}
	var users []decode.Key
	raw, valid := args[uint64(0)], validator{cbor: b.CBOR}
	if raw == nil || !valid.argument('k', raw) || b.CBOR.Unmarshal(raw, &users) != nil || len(users) != 1 {
		return nil
	}
	return &RightsOp{Op: o, Kind: AcceptKind, LinksTo: users[0]}
}

// wasGranted reports whether the genesis or a standing grant among some rights operations names an identity.
func (v *AuthzResult) wasGranted(who decode.Key, past container.Bitset) bool {
	grants := func(g *RightsOp) bool {
		return g.Kind != DelegateKind && g.Roles[who] > 0 && past.Has(g.Number) && v.standing.Has(g.Number)
	}
	return slices.ContainsFunc(v.space.grants[who], grants) || slices.ContainsFunc(v.space.ScopedGrants, grants)
}

// acceptanceIn returns the acceptance that makes a key a linked device according to some rights operations, or nil.
func (v *AuthzResult) acceptanceIn(key decode.Key, past container.Bitset) (first *RightsOp) {
	for _, r := range v.space.acceptances[key] {
		if past.Has(r.Number) && (first == nil || compareClocks(r.Op, first.Op) < 0) {
			first = r
		}
	}
	if first == nil || v.wasGranted(key, past) {
		return nil
	}
	return first
}

func (v *AuthzResult) userIn(key decode.Key, past container.Bitset) decode.Key {
	acceptance := v.acceptanceIn(key, past)
	if acceptance == nil {
		return key
	}
	return acceptance.LinksTo
}

// Acceptance returns the operation that makes a key a linked device over the whole set, or nil.
func (v *AuthzResult) Acceptance(key decode.Key) *RightsOp { return v.acceptanceIn(key, v.RightsOps) }

// UserOf returns the user for whom a key acts over the whole set: the key itself, unless it is a linked device.
func (v *AuthzResult) UserOf(key decode.Key) decode.Key { return v.userIn(key, v.RightsOps) }

// Devices returns the linked devices of a user that have a role, ascending.
func (v *AuthzResult) Devices(user decode.Key) []decode.Key {
	role := v.RoleIn(v.RightsOps)
	return slices.DeleteFunc(decode.SortedKeys(v.space.acceptances), func(key decode.Key) bool {
		return key == user || v.UserOf(key) != user || role(key) == 0
	})
}

// ActsFor answers whether a key acts for a user at a time. After it has accepted a link, that depends on what a host has applied.
func (s *Space) ActsFor(key, user decode.Key, at time.Duration) Answer {
	users := s.UsersOf(key, at)
	switch {
	case !slices.Contains(users, user):
		return No
	case len(users) == 1:
		return Yes
	}
	return Unknown
}

// UsersOf returns a key, and then the users whose linked device it has accepted to be by a time. It may repeat those.
func (s *Space) UsersOf(key decode.Key, by time.Duration) []decode.Key {
	users := []decode.Key{key}
	for _, r := range s.acceptances[key] {
		if r.Op.mayExistBy(by) {
			users = append(users, r.LinksTo)
		}
	}
	for _, r := range s.signedChanges(key, by, "accept_link") {
		users = append(users, r.LinksTo())
	}
	return users
}

// MayBeDevice reports whether a key has accepted to be a linked device by a time.
func (s *Space) MayBeDevice(key decode.Key, by time.Duration) bool {
	return s.ActsFor(key, key, by) != Yes
}

// MayHaveLeftUser reports whether a linked device may have ceased to act for its user by a time: it got a grant of its own, or
// accepted another link concurrently. A recall only ends its rights.
func (s *Space) MayHaveLeftUser(key decode.Key, by time.Duration) bool {
	grants := func(g *RightsOp) bool { return g.Kind != DelegateKind && g.Roles[key] > 0 && g.Op.mayExistBy(by) }
	hasOwnGrant := slices.ContainsFunc(slices.Concat(s.grants[key], s.ScopedGrants), grants) || s.signedChanges(key, by, "grant") != nil
	links := len(s.UsersOf(key, by)) - 1
	return links > 1 || links == 1 && hasOwnGrant
}

// SharesUser reports whether a key is a linked device, or has one, at any time.
func (s *Space) SharesUser(key decode.Key) bool {
	return len(s.acceptances[key]) > 0 || slices.ContainsFunc(s.endings, func(r *RightsOp) bool { return r.Kind == AcceptKind && r.LinksTo == key })
}

// AcceptanceError returns why some rights operations do not let a key become a device of a user, or "". v must be the
// result for just those.
func (v *AuthzResult) AcceptanceError(key, user decode.Key) string {
	past := v.RightsOps
	offers := func(g *RightsOp) bool {
		return g.ToDevice && g.Op.Author == user && g.Roles[key] > 0 && past.Has(g.Number)
	}
	switch {
	case !slices.ContainsFunc(v.space.ScopedGrants, offers):
		return "the user has not offered its author a link"
	case slices.ContainsFunc(v.space.acceptances[key], func(r *RightsOp) bool { return past.Has(r.Number) }):
		return "its author has accepted a link before"
	case v.wasGranted(key, past):
		return "its author has had a grant of its own"
	case !v.wasGranted(user, past):
		return "the user has never had a grant"
	}
	return ""
}

// attribute derives for whom an operation acts. v is the result for its causal past.
func (v *AuthzResult) attribute(o *Operation) {
	s := v.space
	o.ByOwner = s.RightsOps[0].Roles[o.Author] == RoleOwner
	if len(s.successions) > 0 {
		o.ByOwner = v.Granted(o.RightsPast)(o.Author) == RoleOwner
	}
	o.User = v.userIn(o.Author, o.RightsPast)
	if o.User != o.Author {
		o.Principal = o.User
		return
	}
	var issuers []decode.Key
	for _, g := range s.ScopedGrants {
		if g.Kind == DelegateKind && g.Roles[o.Author] > 0 && o.RightsPast.Has(g.Number) && !slices.Contains(issuers, g.Op.Author) {
			issuers = append(issuers, g.Op.Author)
		}
	}
	if len(issuers) == 1 && !v.wasGranted(o.Author, o.RightsPast) {
		o.Principal = issuers[0]
	}
}

// linkFields are those of the requests that make a linked device.
type linkFields struct {
	Device *bool  `cbor:"device"`
	User   []byte `cbor:"user"`
}

func (r *Request) linkFields() (f linkFields) {
	_ = cbor.Unmarshal(r.Body, &f) // a malformed request is denied
	return f
}

// OffersLink reports whether a request is a delegation whose holders may become the requester's linked devices.
func (r *Request) OffersLink() bool { return r.HasDeviceField() && *r.linkFields().Device }

// HasDeviceField reports whether a request is a delegation that says whether it offers a link.
func (r *Request) HasDeviceField() bool { return r.Kind == "delegate" && r.linkFields().Device != nil }

// LinksTo returns the user that an accept_link names.
func (r *Request) LinksTo() decode.Key { return decode.ToKey(r.linkFields().User) }

// throughUser returns the use for a key that acts for a user, whose delegations alone then give it rights.
func (u GrantUse) throughUser(key, user decode.Key) GrantUse {
	u.key, u.user = key, user
	return u
}

// isDevice reports whether an identity is the linked device that makes the use.
func (u GrantUse) isDevice(who decode.Key) bool { return who == u.key && u.key != u.user }

// ignores reports whether a grant or a delegation gives nothing to an identity, since that is a device of somebody else.
func (u GrantUse) ignores(p *RightsOp, who decode.Key) bool {
	return u.isDevice(who) && (p.Kind != DelegateKind || p.Op.Author != u.user)
}
