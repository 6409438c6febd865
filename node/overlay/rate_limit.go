package overlay

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Budget limits.
const (
	wantByteCost       = time.Second / limits.WantRate // of operations that a peer requests by id
	wantBurst          = limits.WantBurst * wantByteCost
	directByteCost     = time.Second / limits.DirectRate // of direct frames that a peer is sent
	directBurst        = limits.DirectBurst * directByteCost
	maxRetainedBudgets = limits.RetainedBudgets // budgets kept for disconnected peers (I16)
)

// budget holds a peer's rate limiters. All links to the peer share it and it outlives them, so reconnecting resets
// nothing (I16).
type budget struct {
	peer                     step.Addr
	frames, walks, wantBytes bucket
	signals                  bucket // signals relayed to the peer
	directBytes              bucket // sent to the peer
	bulkDials                bucket // to the peer
	waste
}

// fullAt returns the time at which all buckets are full again, and the peer is not banned.
func (b *budget) fullAt() time.Duration {
	return time.Duration(max(b.frames, b.walks, b.wantBytes, b.signals, b.directBytes, b.wastedBytes, bucket(b.bannedUntil)))
}

// budgetOf returns the budget of a peer whose link is coming up, creating one if necessary.
func (o *Overlay) budgetOf(p step.Addr) *budget {
	if i := slices.IndexFunc(o.links, func(l *Link) bool { return l.Peer == p && l.budget != nil }); i >= 0 {
		return o.links[i].budget
	}
	if i := slices.IndexFunc(o.retainedBudgets, func(b *budget) bool { return b.peer == p }); i >= 0 {
		return o.retainedBudgets[i]
	}
	return &budget{peer: p}
}

// retain keeps the budget of a closed link until it has refilled. If there are too many, it drops the one that refills
// first, since that peer gains the least.
func (o *Overlay) retain(b *budget) {
	o.retainedBudgets = slices.DeleteFunc(append(without(o.retainedBudgets, b), b), func(b *budget) bool { return b.fullAt() <= o.now })
	if len(o.retainedBudgets) > maxRetainedBudgets {
		o.retainedBudgets = without(o.retainedBudgets, slices.MinFunc(o.retainedBudgets, func(a, b *budget) int { return cmp.Compare(a.fullAt(), b.fullAt()) }))
	}
}

// Grants reports whether a peer may be sent this many more bytes of operations that it requested by id, and charges
// them if so. There is no limit before protocol 3.
func (o *Overlay) Grants(l *Link, bytes int) bool {
	return !o.hasMembership() || l.wantBytes.spend(o.now, time.Duration(bytes)*wantByteCost, wantBurst)
}

// GrantsDirect reports whether a peer may be sent a direct frame of this many bytes now, and charges them if so.
func (o *Overlay) GrantsDirect(l *Link, bytes int) bool {
	return l.Roomy() && l.directBytes.spend(o.now, time.Duration(bytes)*directByteCost, directBurst)
}

// bucket is a token bucket, stored as the time at which it is full again (the generic cell rate algorithm).
type bucket time.Duration

// take consumes one token and reports whether there was one. Tokens arrive at the given interval, up to burst.
func (b *bucket) take(now, every time.Duration, burst int) bool {
	return b.spend(now, every, time.Duration(burst)*every)
}

// spend consumes cost from a bucket of the given depth, both measured in refill time, and reports whether there was enough.
func (b *bucket) spend(now, cost, depth time.Duration) bool {
	full := max(time.Duration(*b), now) + cost
	if full > now+depth {
		return false
	}
	*b = bucket(full)
	return true
}
