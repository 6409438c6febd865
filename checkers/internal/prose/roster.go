package prose

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
)

// Order says how the operations of requests follow each other. It reads their headers and the cuts of checkpoints, and decides
// nothing about rights.
type Order interface {
	IsSigned(r *model.Request) bool
	Precedes(earlier, later *model.Request) bool
	Knew(later, earlier *model.Request) bool      // earlier precedes later, whose user could decrypt it
	MayBeFinalFirst(r, other *model.Request) bool // some checkpoint covers r and not other
	CharterVersion(r *model.Request) int
}

// roster holds the requests that let users into a space, a room or the set of owners, and those that put them out. It does
// not say who is a member, but who may be: it has every admission that may have had effect, and only the removals that must.
type roster struct {
	admissions []admission
	removals   []removal
	ever       map[decode.Key]bool // those whom any request admits
}

type admission struct {
	user decode.Key
	by   *model.Request // nil for a founder
	// sponsors are the members of whom one must have been entitled to make it; nil if it needs none.
	sponsors []decode.Key
	// issuer is the user of whose rights it is a delegation, and with whose membership it ends; zero for other admissions.
	issuer decode.Key
}

type removal struct {
	user decode.Key
	by   *model.Request
	// issuer, if not zero, limits it to the delegations of that user.
	issuer decode.Key
	// overrules says that it also takes away the admissions that its user made concurrently.
	overrules bool
	// endsConcurrent says that it also ends the admissions of its user that others made concurrently.
	endsConcurrent bool
	// ofSpace says that it removes its user from the space, and so from the room whose roster has it.
	ofSpace bool
}

func (r *roster) admit(a admission) {
	if r.ever == nil {
		r.ever = map[decode.Key]bool{}
	}
	r.admissions = append(r.admissions, a)
	r.ever[a.user] = true
}

// ends reports whether a removal ends an admission.
func (x *removal) ends(order Order, a *admission) bool {
	switch {
	case x.user != a.user || x.issuer != a.issuer:
		return false
	case a.by == nil || order.Precedes(a.by, x.by):
		return true
	}
	return x.endsConcurrent && !order.Precedes(x.by, a.by)
}

// prevents reports whether a removal keeps its user from admitting anyone with a request.
func (x *removal) prevents(order Order, r *model.Request) bool {
	if order.Precedes(x.by, r) {
		return true
	}
	return x.overrules && !order.Precedes(r, x.by) && !order.MayBeFinalFirst(r, x.by)
}

// members returns who may be a member after some of the removals. counts selects the admissions that give access.
func (r *roster) members(order Order, removals []removal, counts func(*admission) bool) map[decode.Key]bool {
	members, ever := map[decode.Key]bool{}, map[decode.Key]bool{} // the second also by admissions that do not count
	var delegations []*admission
	enter := func(a *admission) {
		ever[a.user] = true
		if counts(a) {
			members[a.user] = true
		}
	}
	for _, a := range r.sponsored(order, removals) {
		switch {
		case slices.ContainsFunc(removals, func(x removal) bool { return x.ends(order, a) }):
		case a.issuer == decode.Key{}:
			enter(a)
		default:
			delegations = append(delegations, a)
		}
	}
	for before := -1; before != len(ever)+len(members); {
		before = len(ever) + len(members)
		for _, a := range delegations {
			if ever[a.issuer] {
				enter(a)
			}
		}
	}
	return members
}

// sponsored returns the admissions that some member may have been entitled to make.
func (r *roster) sponsored(order Order, removals []removal) (valid []*admission) {
	ofUser := map[decode.Key][]*admission{}
	entitles := func(own *admission, request *model.Request) bool {
		isLater := own.by != nil && order.Precedes(request, own.by)
		return !isLater && !slices.ContainsFunc(removals, func(x removal) bool { return x.ends(order, own) && x.prevents(order, request) })
	}
	accept := func(a *admission) bool {
		isEntitled := func(sponsor decode.Key) bool {
			return slices.ContainsFunc(ofUser[sponsor], func(own *admission) bool { return entitles(own, a.by) })
		}
		if a.sponsors != nil && !slices.ContainsFunc(a.sponsors, isEntitled) {
			return false
		}
		valid = append(valid, a)
		ofUser[a.user] = append(ofUser[a.user], a)
		return true
	}
	var waiting []*admission
	for i := range r.admissions {
		waiting = append(waiting, &r.admissions[i])
	}
	for before := -1; before != len(valid); {
		before = len(valid)
		waiting = slices.DeleteFunc(waiting, accept)
	}
	return valid
}
