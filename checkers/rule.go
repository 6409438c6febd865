package checkers

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/fxamacker/cbor/v2"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Roles, as the operations write them.
const (
	guest = iota + 1
	member
	admin
	owner
)

// Resolvers, as the genesis writes them.
const (
	strongRemoval = iota
	seniority
	power
)

// charter is what the genesis lays down.
type charter struct {
	_          struct{} `cbor:",toarray"`
	Resolver   int
	Delegation bool // admins reach for admins
}

// reach is the highest role that an admin or an owner may give and take.
func (s *space) reach(own int) int {
	if own == owner || s.rules[0].charter.Delegation {
		return admin
	}
	return member
}

// rule is an operation of rights: the genesis, a grant, a revoke, or one that lends rights or ends passes.
type rule struct {
	op          *operation
	number      int
	kind        string
	terms       terms
	tick        uint64 // a time or an epoch
	timekeepers []key  // of the genesis
	revoke      bool
	genesis     bool
	charter     charter     // of the genesis
	secrecy     int         // likewise
	quota       uint64      // likewise
	roles       map[key]int // what it grants; for a revoke every one that it names, with 0
	named       []key       // ascending
	past        bitset      // of operations, by index: all that precede it
	deep        *int        // its depth, once asked
}

// readRule decodes the arguments of a rights operation; nil where the kind is another.
func (b *book) readRule(o *operation) (*rule, error) {
	r := &rule{op: o, kind: o.kind, roles: map[key]int{}}
	name := func(id []byte, role int) error {
		k := array(id)
		if len(id) != 32 || len(r.named) > 0 && bytes.Compare(r.named[len(r.named)-1][:], k[:]) >= 0 {
			return fmt.Errorf("identities are not ascending")
		}
		r.named, r.roles[k] = append(r.named, k), role
		return nil
	}
	switch o.kind {
	case "space.create":
		var a struct {
			People []struct {
				_        struct{} `cbor:",toarray"`
				Identity []byte
				Role     int
			} `cbor:"2,keyasint"`
			Charter charter         `cbor:"3,keyasint"`
			Secrecy int             `cbor:"4,keyasint"`
			Keepers []key           `cbor:"5,keyasint"`
			Quota   cbor.RawMessage `cbor:"6,keyasint"`
		}
		if err := b.cbor.Unmarshal(o.args, &a); err != nil {
			return nil, err
		}
		if a.Quota != nil && (a.Quota[0]>>5 != 0 || b.cbor.Unmarshal(a.Quota, &r.quota) != nil) {
			return nil, fmt.Errorf("the quota is no number")
		}
		if r.quota != 0 && a.Secrecy != 0 {
			return nil, fmt.Errorf("a sealed space has a quota")
		}
		r.genesis, r.charter, r.secrecy, r.timekeepers = true, a.Charter, a.Secrecy, a.Keepers
		for _, p := range a.People {
			if err := name(p.Identity, p.Role); err != nil {
				return nil, err
			}
		}
	case "rights.grant", "rights.revoke", delegateKind, recallKind, timeKind, epochKind: // whose form unfit has judged
		var args map[any]cbor.RawMessage
		err := b.cbor.Unmarshal(o.args, &args)
		read := func(n uint64, into any) {
			if args[n] != nil {
				err = cmp.Or(err, b.cbor.Unmarshal(args[n], into))
			}
		}
		if o.kind == timeKind || o.kind == epochKind {
			read(0, &r.tick)
			return r, err
		}
		var who [][]byte
		var role int
		read(0, &who)
		if r.revoke = o.kind == "rights.revoke"; !r.revoke && o.kind != recallKind { // to those the role is an unknown key
			read(1, &role)
			read(2, &r.terms)
		}
		if r.pass() && role > member || o.kind == delegateKind && len(who) > maxDelegates {
			return nil, fmt.Errorf("a pass makes no admin, and a delegation names few")
		}
		for _, id := range who {
			err = cmp.Or(err, name(id, role))
		}
		return r, err
	default:
		return nil, nil
	}
	return r, nil
}

// may is the reason why an author whose role in the past is given by role may not do this; empty where he may.
func (s *space) may(o *operation, r *rule, role func(key) int) string {
	own := role(o.author)
	if r == nil {
		if strings.HasPrefix(o.kind, "rights.") {
			return "nobody has the right to an unknown kind of right"
		}
		if own < member {
			return fmt.Sprintf("its author is %s in its past", roleName(own))
		}
		return ""
	}
	switch {
	case r.kind == timeKind && !slices.Contains(s.rules[0].timekeepers, o.author):
		return "its author keeps no time"
	case r.kind == epochKind && own < owner, r.kind == recallKind && own < guest, r.kind == delegateKind && own < r.roles[r.named[0]]:
		return fmt.Sprintf("its author is %s in its past, which is too little for a %s", roleName(own), r.kind)
	case s.multiplies(r) && own < admin:
		return fmt.Sprintf("its author is %s in its past, and gives others a quota", roleName(own))
	case r.firm() || r.kind == delegateKind:
		return ""
	}
	if own < admin {
		return fmt.Sprintf("its author is %s in its past and changes rights", roleName(own))
	}
	reach := s.reach(own)
	for _, x := range r.named {
		if had := role(x); had > reach || r.roles[x] > reach {
			return fmt.Sprintf("its author is %s in its past and reaches for %s (%s)", roleName(own), short(x), roleName(max(had, r.roles[x])))
		}
	}
	return ""
}

func roleName(r int) string {
	return [...]string{"a stranger", "guest", "member", "admin", "owner"}[min(max(r, 0), owner)]
}

// admit judges an operation whose causes are all known and admissible by its bytes and its causal past alone.
func (b *book) admit(o *operation) (reason, detail string) {
	s, h := o.space, &o.head
	if o.id == s.genesis {
		return "", ""
	}
	if len(o.causes) == 0 {
		return step.RefuseSpace, "it is not the genesis and names no cause"
	}
	clock := uint64(0)
	for _, c := range o.causes {
		if c.space != s {
			return step.RefuseSpace, "a cause of it is of another space"
		}
		clock = max(clock, c.head.Clock)
	}
	switch prev := o.causes[0]; {
	case h.Prev != nil && (prev.chain != o.chain || prev.head.Seq+1 != h.Seq):
		return step.RefuseChain, "prev is of another chain, or seq does not follow it"
	case h.Clock != clock+1:
		return step.RefuseClock, fmt.Sprintf("its clock is %d, its causes say %d", h.Clock, clock+1)
	case o.kind == "space.create":
		return step.RefuseSpace, "a second genesis"
	}
	then, wanted := s.ruling(o.past, nil), use{}
	if o.rule == nil && s.passed(o.author) {
		o.touches, wanted = b.touches(o), useOf(o)
	}
	if then.moot(o.rule) {
		return step.RefuseRights, "its terms would never end, or have ended"
	}
	if why := s.may(o, o.rule, then.roleFor(o.past, wanted)); why != "" {
		return step.RefuseRights, why
	}
	if s.overdraws(o) {
		return step.RefuseRights, "its chain has spent the quota"
	}
	return "", ""
}
