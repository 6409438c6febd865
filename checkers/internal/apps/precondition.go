package apps

import (
	"fmt"
	"reflect"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Precondition decides whether the host's state allowed a well-formed request. why is not empty if the host certainly
// had to deny the request, given what it had applied. allowed is true if it is certain that nothing in the host's state
// forbade the request. If neither is certain, the host may do either. Requests are decided in the order of their arrival.
type Precondition func(f *Facts, r *model.Request, args *model.RequestArgs) (why string, allowed bool)

// StateOf returns the map of type M in which a precondition remembers earlier requests. It is empty at first.
func StateOf[M ~map[K]V, K comparable, V any](f *Facts) M {
	m, ok := f.state[reflect.TypeFor[M]()].(M)
	if !ok {
		m = M{}
		f.state[reflect.TypeFor[M]()] = m
	}
	return m
}

// subscriberKey names the subscriptions of one kind during one boot of a host.
type subscriberKey struct {
	host sim.HostID
	boot uint32
	kind string
}

// countedSubscription is a request that counts as a subscription of a kind.
type countedSubscription struct {
	*model.Request
	key subscriberKey
}

// countSubscription counts a request among the subscriptions of a kind in its boot, and returns their number.
func countSubscription(f *Facts, r *model.Request, kind string) int {
	count, k := StateOf[map[subscriberKey]int](f), subscriberKey{r.Host, r.Life, kind}
	counted := StateOf[map[sim.HostID][]countedSubscription](f)
	counted[r.Host] = append(counted[r.Host], countedSubscription{r, k})
	count[k]++
	return count[k]
}

// FreeSubscription is the precondition of end_subscription, which always holds. The subscription no longer counts, and nor do
// those that were denied.
func FreeSubscription(f *Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
	count, counted := StateOf[map[subscriberKey]int](f), StateOf[map[sim.HostID][]countedSubscription](f)
	counted[r.Host] = slices.DeleteFunc(counted[r.Host], func(x countedSubscription) bool {
		freed := x.FirstStatus == step.Denied || r.Ends != nil && r.Ends.RequestID == x.RequestID
		if freed {
			count[x.key]--
		}
		return freed
	})
	return "", true
}

// SubscriptionLimit is the precondition of a request that subscribes.
func SubscriptionLimit(f *Facts, r *model.Request, _ *model.RequestArgs) (why string, allowed bool) {
	most := f.History.Truth.Limit(r.Host, r.Life, truth.Subscriptions)
	if countSubscription(f, r, r.Kind) > most {
		return fmt.Sprintf("the host already has %d such subscriptions", most), false
	}
	return "", true
}

// TextSubscriptionLimit is SubscriptionLimit for watch_text, which counts towards the same limit as all views but view_chat.
func TextSubscriptionLimit(f *Facts, r *model.Request, args *model.RequestArgs) (why string, allowed bool) {
	why, allowed = SubscriptionLimit(f, r, args)
	shared := subscriptionsOf(f, r, r.Kind) + subscriptionsOf(f, r, "views") - subscriptionsOf(f, r, "view_chat")
	return why, allowed && shared <= f.History.Truth.Limit(r.Host, r.Life, truth.Subscriptions)
}

// subscriptionsOf returns how many subscriptions of a kind have been counted in the boot of a request.
func subscriptionsOf(f *Facts, r *model.Request, kind string) int {
	return StateOf[map[subscriberKey]int](f)[subscriberKey{r.Host, r.Life, kind}]
}

// Ref is an element that a request names.
type Ref struct {
	ID   []byte // nil if the request lacks the field
	Type string // empty for any
}

// AllLive is the precondition that elements exist, have their types and are not deleted.
func (f *Facts) AllLive(r *model.Request, refs ...Ref) (why string, allowed bool) {
	allowed = true
	for _, x := range refs {
		if x.ID == nil {
			continue
		}
		why, live := f.elementIsLive(r, decode.ElementID(x.ID), x.Type)
		if why != "" {
			return why, false
		}
		allowed = allowed && live
	}
	return "", allowed
}

// elementIsLive reports whether the host certainly had a live element of a kind, or says why it certainly had not.
func (f *Facts) elementIsLive(r *model.Request, e decode.ElementID, kind string) (why string, live bool) {
	x := f.Created[e]
	switch {
	case x == nil:
		return fmt.Sprintf("nobody ever created element %.6x", e), false
	case x.Op.Header.Space != nil && decode.ToKey(x.Op.Header.Space) != r.Space:
		return fmt.Sprintf("element %.6x belongs to another space", e), false
	case kind != "" && x.Type != kind:
		return fmt.Sprintf("element %.6x is a %s, not a %s", e, x.Type, kind), false
	case kind != "" && x.Relation:
		return fmt.Sprintf("element %.6x is a relation, not a %s", e, kind), false
	case f.History.HasEffect(x.Op, r.Host, r.At) != model.Yes:
		return "", false
	}
	for _, o := range f.DeletionsFor(r, e) {
		if f.MayBeRestored(e, o, r) {
			continue
		}
		if !x.Relation && f.OwnEarlierWrite(o, r) && f.History.IsValid(o, r.Host, r.At) == model.Yes { // a relation may only have been moved
			f.CitedOp = o.ID
			return fmt.Sprintf("element %.6x was already deleted by operation %s", e, o), false
		}
	}
	f.CitedOp = x.Op.ID
	since, shown := f.Shown.firstShown[f.Shown.elementFor(r, r.Identity, e)]
	return "", len(f.DeletionsFor(r, e)) == 0 && (shown && since <= r.Index || f.OwnEarlierWrite(x.Op, r))
}

// FarFromViewLimit counts a subscription to a view, and reports whether it must be accepted. All views share the limit with
// some built-in requests, so only a host that is far from it must accept another.
func FarFromViewLimit(f *Facts, r *model.Request) bool {
	return countSubscription(f, r, "views")+subscriptionsOf(f, r, "watch_text") <= f.History.Truth.Limit(r.Host, r.Life, truth.Subscriptions)/2
}

// ViewSubscriptionLimit is SubscriptionLimit for a view. It is exact on a host that subscribes to no other kind of view.
func ViewSubscriptionLimit(f *Facts, r *model.Request, args *model.RequestArgs) (why string, allowed bool) {
	far := FarFromViewLimit(f, r)
	why, allowed = SubscriptionLimit(f, r, args)
	count := StateOf[map[subscriberKey]int](f)
	alone := count[subscriberKey{r.Host, r.Life, r.Kind}] == count[subscriberKey{r.Host, r.Life, "views"}]
	return why, allowed && (far || alone)
}
