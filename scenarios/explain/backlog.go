package explain

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	minBacklog  = 10              // operations; fewer are the ordinary traffic of a space
	backlogIdle = 5 * time.Second // a longer pause in a backlog's progress is no part of it
)

// backlog is the ancestors of a waiting operation that get through during its wait. They must go first, since no host can apply
// the operation, or confirm it, without them.
type backlog struct {
	operations, bytes int
	moving            intervals
	stores            []backlogStore // for a write that awaits durability
}

// backlogStore is a host that confirmed operations of a backlog.
type backlogStore struct {
	host     sim.HostID
	receipts []time.Duration
}

// bulk returns the time in which the host sent its receipts, without the first and the last tenth of them.
func (s backlogStore) bulk() interval {
	outer := len(s.receipts) / 10
	return interval{s.receipts[outer], s.receipts[len(s.receipts)-1-outer]}
}

// findBacklog returns the backlog ahead of a wait's operation, or nil.
func (w *storyBuilder) findBacklog(x wait) *backlog {
	host, done := x.to, step.NoteApplied
	switch x.kind {
	case waitUnasked:
		host, done = x.from, step.NoteDurable
	case waitUnsent, waitLacking:
	default:
		return nil
	}
	first, end := w.t.stepAfter(x.begin), w.t.stepAfter(x.end)
	ahead := w.pendingAncestors(x.op, func(id op.ID) bool {
		isOwn := done != step.NoteDurable || w.t.authored[id].host == host
		return isOwn && w.t.historiesAt(host)[id].between(0, first).first(done) < 0
	})
	progress := w.t.selectOpEvents(func(i int32, id op.ID) bool { return first <= i && i < end && ahead[id] })
	progress = slices.DeleteFunc(progress, func(e opEvent) bool {
		if x.kind == waitUnasked {
			return e.kind != step.NoteReceipt && e.kind != step.NoteDurable
		}
		return w.t.hostOf(e.step) != host || e.kind != step.NoteApplied && e.kind != step.NoteBuffered
	})
	b := &backlog{}
	previous := x.begin
	for _, e := range progress {
		at := w.t.timeOf(e.step)
		if at-previous <= backlogIdle {
			b.moving = append(b.moving, interval{previous, at})
		}
		previous = at
		if e.kind == step.NoteReceipt {
			b.addStored(w.t.hostOf(e.step), at)
		}
		if ahead[e.id] {
			delete(ahead, e.id)
			b.operations++
			b.bytes += len(w.t.operation(e.id, w.x.view).Bytes)
		}
	}
	if b.operations < minBacklog {
		return nil
	}
	return b
}

// pendingAncestors returns the ancestors of an operation that pass a test, up to the first on each path that does not.
func (w *storyBuilder) pendingAncestors(id op.ID, isPending func(op.ID) bool) map[op.ID]bool {
	pending := map[op.ID]bool{}
	for todo := []op.ID{id}; len(todo) > 0; todo = todo[1:] {
		for _, parent := range w.t.parentsOf(todo[0], w.x.view) {
			if !pending[parent] && w.t.operation(parent, w.x.view) != nil && isPending(parent) {
				pending[parent] = true
				todo = append(todo, parent)
			}
		}
	}
	return pending
}

func (b *backlog) addStored(host sim.HostID, at time.Duration) {
	i := slices.IndexFunc(b.stores, func(s backlogStore) bool { return s.host == host })
	if i < 0 {
		i = len(b.stores)
		b.stores = append(b.stores, backlogStore{host: host})
	}
	b.stores[i].receipts = append(b.stores[i].receipts, at)
}

// describe gives the size of the backlog and, if asked, when the hosts that took most of it did so.
func (b *backlog) describe(withStores bool) string {
	text := fmt.Sprintf("a backlog of %s earlier operations (%s)", results.Integer(b.operations), results.Bytes(uint64(b.bytes)))
	var parts []string
	stores := slices.SortedStableFunc(slices.Values(b.stores), func(p, q backlogStore) int { return cmp.Compare(len(q.receipts), len(p.receipts)) })
	stores = stores[:min(3, len(stores))]
	slices.SortStableFunc(stores, func(p, q backlogStore) int { return cmp.Compare(p.bulk().begin, q.bulk().begin) })
	for _, s := range stores {
		parts = append(parts, fmt.Sprintf("host %d confirms %d, most from %.0f to %.0f s", s.host, len(s.receipts), s.bulk().begin.Seconds(), s.bulk().end.Seconds()))
	}
	if !withStores || len(parts) == 0 {
		return text
	}
	return text + ", of which " + strings.Join(parts, ", and ")
}
