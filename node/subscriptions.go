package node

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// subscription is a client's view that is shown again whenever it changes (NODE-1, NODE-3).
type subscription struct {
	request uint64
	render  func() (view any, changed bool)
}

// maxSubscriptions limits a node's subscriptions, because each one examines every new operation. Those that a module
// manages itself, as chat does, are not counted.
const maxSubscriptions = limits.Subscriptions

// changed schedules the work that follows a change of a space: updating views and writing caches. The delay turns a
// burst of operations into one update.
func (n *Node) changed() {
	n.scheduleCaches()
	n.content.Changed()
	n.tasks.SpacesChanged()
	if len(n.subscriptions) > 0 || len(n.listeners) > 0 {
		n.scheduler.Soon(refreshViews, viewDelay, n.out)
	}
}

// RefreshWithin implements module.Host.
func (h host) RefreshWithin(delay time.Duration) {
	n, at := h.n, h.n.now.Mono+delay
	if n.now.Mono < n.refreshAt && n.refreshAt <= at {
		return
	}
	n.refreshAt = at
	h.AfterWall("view-deadline", delay, n.changed)
}

func (n *Node) refreshViews() {
	for _, log := range n.journal.Logs() {
		n.graphs[log].Drain()
	}
	for _, refresh := range n.listeners {
		refresh(n.out)
	}
	for _, s := range n.subscriptions {
		if view, changed := s.render(); changed {
			n.show(s.request, view)
		}
	}
}

// subscribe renders a view for the first time and adds its subscription, unless the node has too many.
func (n *Node) subscribe(request uint64, render func() (any, bool)) error {
	if n.subscriptionCount() >= maxSubscriptions {
		return step.DenyLimit.Errorf("too many subscriptions: the limit is %d", maxSubscriptions)
	}
	if view, changed := render(); changed {
		n.show(request, view)
	}
	n.subscriptions = append(n.subscriptions, subscription{request, render})
	return nil
}

// OnEnd implements module.Host.
func (h host) OnEnd(request uint64, release func()) {
	if h.n.onEnd == nil {
		h.n.onEnd = map[uint64]func(){}
	}
	h.n.onEnd[request] = release
}

// managedSubscriptions returns the number of subscriptions that modules manage themselves.
func (n *Node) managedSubscriptions() int {
	count := len(n.onEnd)
	for _, s := range n.subscriptions {
		if n.onEnd[s.request] != nil {
			count--
		}
	}
	return count
}

// EndSubscription implements sessionapi.SubscriptionHost.
func (h host) EndSubscription(request uint64) {
	n := h.n
	n.endExcerptSubscription(request)
	n.subscriptions = slices.DeleteFunc(n.subscriptions, func(s subscription) bool { return s.request == request })
	if release := n.onEnd[request]; release != nil {
		delete(n.onEnd, request)
		release()
	}
}

// subscribeOps subscribes to the matching operations of a log. Each update renders those that are new since the last.
// If one is decrypted after a later one was rendered, the update resets the subscriber and has them all, so that they stay in
// causal order. The later one cannot be held back instead: the graph shows it, and the earlier key may never come.
func (n *Node) subscribeOps(request uint64, log *journal.Log, match func(*op.Operation) bool, render func(entries []*journal.Entry, reset bool) any) error {
	next := 0
	var rendered []*journal.Entry  // in the order of the log
	var encrypted []*journal.Entry // examined again at each update, since their keys may arrive
	return n.subscribe(request, func() (any, bool) {
		var matched []*journal.Entry
		unseen := append(encrypted, log.Entries[next:]...)
		next, encrypted = log.Count(), nil
		for _, e := range unseen {
			if o := n.decrypted(log).Op(e.Index); o.Kind == op.Sealed && module.Sealed(log) || o.Kind == op.Private && n.supports(op.Private) {
				encrypted = append(encrypted, e)
			} else if match(o) {
				matched = append(matched, e)
			}
		}
		if len(matched) == 0 {
			return nil, false
		}
		isLate := len(rendered) > 0 && matched[0].Index < rendered[len(rendered)-1].Index
		rendered = append(rendered, matched...)
		if isLate {
			slices.SortFunc(rendered, func(a, b *journal.Entry) int { return cmp.Compare(a.Index, b.Index) })
			return render(rendered, true), true
		}
		return render(matched, false), true
	})
}
