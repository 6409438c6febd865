package model

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Roles, as operations encode them.
const (
	RoleGuest = iota + 1
	RoleMember
	RoleAdmin
	RoleOwner
)

// Resolvers of revocation cycles, as the genesis encodes them.
const (
	StrongRemovalResolver = iota
	SeniorityResolver
	PowerResolver
)

// charter is the governance rules that the genesis sets.
type charter struct {
	Resolver   int
	Delegation bool // admins may grant and revoke the admin role
	Second     bool // it has version 2 or later
	Third      bool // it has version 3
}

// decodeCharter decodes the array of a resolver, the delegation flag and, unless it is 1, the version.
func (b *History) decodeCharter(parts []cbor.RawMessage) (c charter, err error) {
	switch {
	case parts == nil:
		return c, nil
	case len(parts) == 3 && bytes.Equal(parts[2], []byte{2}):
		c.Second = true
	case len(parts) == 3 && bytes.Equal(parts[2], []byte{3}):
		c.Second, c.Third = true, true
	case len(parts) != 2:
		return c, fmt.Errorf("the charter is of an unknown version")
	}
	return c, cmp.Or(b.CBOR.Unmarshal(parts[0], &c.Resolver), b.CBOR.Unmarshal(parts[1], &c.Delegation))
}

// KeepsAllowedWork reports whether the space's charter has version 2 or later, and with it demotions and renewals.
func (s *Space) KeepsAllowedWork() bool { return len(s.RightsOps) > 0 && s.RightsOps[0].Charter.Second }

// CharterVersion returns the version of the space's charter, from 1: the newest that any host may have.
func (s *Space) CharterVersion() int {
	switch {
	case !s.KeepsAllowedWork():
		return 1
	case s.RightsOps[0].Charter.Third:
		return 3
	}
	return 2
}

// Retention returns for how long what was deleted can be restored, from charter version 3 on.
func (s *Space) Retention() time.Duration { return cmp.Or(s.RightsOps[0].retention, 30*24*time.Hour) }

// maxManagedRole returns the highest role that an admin or an owner may grant and revoke.
func (s *Space) maxManagedRole(own int) int {
	if own == RoleOwner || s.RightsOps[0].Charter.Delegation {
		return RoleAdmin
	}
	return RoleMember
}

// RightsOp is a rights operation: the genesis, a grant, a revocation, a delegation, or one that ends scoped grants.
type RightsOp struct {
	Op          *Operation
	Number      int
	Kind        string
	Terms       GrantTerms
	Tick        uint64       // a time or an epoch
	Timekeepers []decode.Key // of the genesis
	Revoke      bool
	Remainder   Remainder  // of a revocation or a recall
	Departs     bool       // a revocation by which its author leaves or resigns
	ToDevice    bool       // a delegation that its holders may accept
	LinksTo     decode.Key // of an acceptance: the user
	Genesis     bool
	Charter     charter            // of the genesis
	Secrecy     int                // likewise
	quota       uint64             // likewise
	Voters      Voters             // likewise
	retention   time.Duration      // likewise
	Roles       map[decode.Key]int // the roles that it grants; for a revocation, 0 for each identity
	Named       []decode.Key       // ascending
	past        container.Bitset   // the indexes of all operations in its causal past
	cachedDepth *int               // nil until depth is called
}

// DecodeRightsOp decodes the arguments of a rights operation. It returns nil for any other kind.
func (b *History) DecodeRightsOp(o *Operation) (*RightsOp, error) {
	r := &RightsOp{Op: o, Kind: o.Kind, Roles: map[decode.Key]int{}}
	name := func(id []byte, role int) error {
		k := decode.ToKey(id)
		if len(id) != 32 || len(r.Named) > 0 && bytes.Compare(r.Named[len(r.Named)-1][:], k[:]) >= 0 {
			return fmt.Errorf("identities are not ascending")
		}
		r.Named, r.Roles[k] = append(r.Named, k), role
		return nil
	}
	switch o.Kind {
	case "space.create":
		var a struct {
			People []struct {
				_        struct{} `cbor:",toarray"`
				Identity []byte
				Role     int
			} `cbor:"2,keyasint"`
			Charter []cbor.RawMessage `cbor:"3,keyasint"`
			Secrecy int               `cbor:"4,keyasint"`
			Keepers []decode.Key      `cbor:"5,keyasint"`
			Quota   cbor.RawMessage   `cbor:"6,keyasint"`
		}
		if err := b.CBOR.Unmarshal(o.Args, &a); err != nil {
			return nil, err
		}
		if a.Quota != nil && (a.Quota[0]>>5 != 0 || b.CBOR.Unmarshal(a.Quota, &r.quota) != nil) {
			return nil, fmt.Errorf("the quota is not an unsigned integer")
		}
		rules, err := b.decodeCharter(a.Charter)
		if err != nil {
			return nil, err
		}
		if r.quota != 0 && a.Secrecy != 0 && !rules.Second {
			return nil, fmt.Errorf("a sealed space has a quota and a charter of version 1")
		}
		r.Genesis, r.Charter, r.Secrecy, r.Timekeepers = true, rules, a.Secrecy, a.Keepers
		if rules.Third {
			var later struct {
				Voters      Voters `cbor:"7,keyasint"`
				RetentionMS uint64 `cbor:"8,keyasint"`
			}
			err = b.CBOR.Unmarshal(o.Args, &later)
			if err != nil {
				return nil, err
			}
			r.Voters, r.retention = later.Voters, time.Duration(later.RetentionMS)*time.Millisecond
		}
		for _, p := range a.People {
			if err := name(p.Identity, p.Role); err != nil {
				return nil, err
			}
		}
	case "rights.grant", "rights.revoke", DelegateKind, RecallKind, TimeKind, EpochKind: // argumentError has passed
		var args map[any]cbor.RawMessage
		err := b.CBOR.Unmarshal(o.Args, &args)
		read := func(n uint64, into any) {
			if args[n] != nil {
				err = cmp.Or(err, b.CBOR.Unmarshal(args[n], into))
			}
		}
		if o.Kind == TimeKind || o.Kind == EpochKind {
			read(0, &r.Tick)
			return r, err
		}
		var who [][]byte
		var role int
		read(0, &who)
		if r.Revoke = o.Kind == "rights.revoke"; !r.Revoke && o.Kind != RecallKind {
			read(1, &role)
			read(2, &r.Terms)
		} else if o.Space != nil && o.CharterVersion() > 1 {
			r.Remainder = b.decodeRemainder(args[uint64(1)], args[uint64(2)])
		}
		if r.isScoped() && role > RoleMember || o.Kind == DelegateKind && len(who) > MaxDelegates {
			return nil, fmt.Errorf("a scoped grant gives a role above member, or a delegation names too many identities")
		}
		for _, id := range who {
			err = cmp.Or(err, name(id, role))
		}
		b.decodeDeparture(r, args[uint64(1)], args[uint64(2)])
		r.ToDevice = o.Kind == DelegateKind && bytes.Equal(args[uint64(3)], decode.Encode(true)) && o.Space != nil && !o.BeforeUpgrade()
		return r, err
	case AcceptKind:
		return b.decodeAcceptance(o), nil
	default:
		return nil, nil
	}
	return r, nil
}

// DenialReason returns why an operation's author may not write it, or "" if it may. The argument r is nil for a write,
// and role gives the roles in the operation's causal past.
func (s *Space) DenialReason(o *Operation, r *RightsOp, role func(decode.Key) int) string {
	if o.Certificate != nil {
		return s.certificateError(o)
	}
	own := role(o.Author)
	if r == nil {
		isList := o.Erasure != nil && !o.BeforeUpgrade()
		if strings.HasPrefix(o.Kind, "rights.") && !isList {
			return "it is an unknown kind of rights operation"
		}
		if own < RoleMember {
			return fmt.Sprintf("its author is %s in its causal past", RoleName(own))
		}
		return ""
	}
	switch {
	case r.Departs, r.Appoints() && s.allowsAppointments(o):
		return s.successionError(o.Author, r, role)
	case r.Kind == TimeKind && !slices.Contains(s.RightsOps[0].Timekeepers, o.Author):
		return "its author is not a timekeeper"
	case r.Kind == EpochKind && own < RoleOwner, r.Kind == RecallKind && own < RoleGuest, r.Kind == AcceptKind && own < RoleGuest,
		r.Kind == DelegateKind && own < r.Roles[r.Named[0]]:
		return fmt.Sprintf("its author is %s in its causal past, which does not allow a %s", RoleName(own), r.Kind)
	case s.addsQuota(r) && own < RoleAdmin:
		return fmt.Sprintf("its author is %s in its causal past and delegates writing under a quota", RoleName(own))
	case r.EndsGrants() || r.Kind == DelegateKind:
		return ""
	}
	if own < RoleAdmin {
		return fmt.Sprintf("its author is %s in its causal past and changes rights", RoleName(own))
	}
	limit := s.maxManagedRole(own)
	for _, x := range r.Named {
		if had := role(x); had > limit || r.Roles[x] > limit {
			return fmt.Sprintf("its author is %s in its causal past and may not manage %s (%s)",
				RoleName(own), decode.ShortID(x), RoleName(max(had, r.Roles[x])))
		}
	}
	return ""
}

// allowsAppointments reports whether the charter lets an operation appoint owners. One that stands for a request has no space.
func (s *Space) allowsAppointments(o *Operation) bool {
	if o.Space == nil {
		return feature.Succession.InCharter(s.CharterVersion())
	}
	return !o.BeforeUpgrade()
}

// RoleName names a role for a message.
func RoleName(r int) string {
	return [...]string{"a stranger", "guest", "member", "admin", "owner"}[min(max(r, 0), RoleOwner)]
}

// admit checks an operation whose parents are all known and admissible, using only its bytes and its causal past.
func (b *History) admit(o *Operation) (reason, detail string) {
	s, h := o.Space, &o.Header
	o.User = o.Author
	if o.ID == s.Genesis {
		o.ByOwner = true
		return "", ""
	}
	if len(o.Parents) == 0 {
		return step.RefuseSpace, "it is not the genesis and has no parent"
	}
	clock := uint64(0)
	for _, c := range o.Parents {
		if c.Space != s {
			return step.RefuseSpace, "a parent belongs to another space"
		}
		clock = max(clock, c.Header.Clock)
	}
	switch prev := o.Parents[0]; {
	case h.Prev != nil && (prev.Chain != o.Chain || prev.Header.Seq+1 != h.Seq):
		return step.RefuseChain, "prev belongs to another chain, or seq does not follow it"
	case h.Clock != clock+1:
		return step.RefuseClock, fmt.Sprintf("its clock is %d, but its parents require %d", h.Clock, clock+1)
	case o.Kind == "space.create":
		return step.RefuseSpace, "a second genesis"
	case o.Payloads != nil && o.BeforeUpgrade():
		return step.RefuseBody, "only charter version 3 has payloads"
	}
	then := s.admissionOf(o)
	reason, detail = s.admitUnder(then, o)
	if reason == "" || len(s.forced) == 0 {
		return reason, detail
	}
	// What v0.4 has admitted stays admitted. For it, every forced checkpoint is eligible.
	reason, detail = s.admitUnder(s.admissionAfter(s.lastByTerm(o.CheckpointsPast), o.RightsPast), o)
	o.Principal = decode.Key{}
	then.attribute(o)
	return reason, detail
}

// admitUnder checks the rights of an operation by a result for its causal past.
func (s *Space) admitUnder(then *AuthzResult, o *Operation) (reason, detail string) {
	wanted := GrantUse{}
	then.attribute(o)
	if o.Rights == nil && s.HasScopedGrant(o.Author) {
		wanted = useOf(o)
	}
	if then.Moot(o.Rights) {
		return step.RefuseRights, "its terms would never end, or have ended"
	}
	if why := then.RightsDenial(o, o.Rights, wanted); why != "" {
		return step.RefuseRights, why
	}
	if s.chainOverQuota(o) {
		return step.RefuseRights, "its chain has used up the quota"
	}
	return "", ""
}
