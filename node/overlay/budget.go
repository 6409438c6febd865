package overlay

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// Limits of budgets.
const (
	wishByte  = time.Microsecond // a peer may draw a megabyte a second of operations by name,
	wishBurst = 4 * time.Second  // and four at once
	maxSpent  = 64               // budgets of peers who left that are kept (I16)
)

// budget is what a peer has used of its rates. All its links share it, and it outlasts them: to dial again renews nothing (I16).
type budget struct {
	peer                  step.Addr
	frames, walks, wishes bucket
	signals               bucket // that are carried to the peer
}

// whole is from when on it is as good as new.
func (b *budget) whole() time.Duration {
	return time.Duration(max(b.frames, b.walks, b.wishes, b.signals))
}

// budgetOf finds that of a peer whose link comes up, or opens it.
func (o *Overlay) budgetOf(p step.Addr) *budget {
	if i := slices.IndexFunc(o.links, func(l *Link) bool { return l.Peer == p && l.budget != nil }); i >= 0 {
		return o.links[i].budget
	}
	if i := slices.IndexFunc(o.spent, func(b *budget) bool { return b.peer == p }); i >= 0 {
		return o.spent[i]
	}
	return &budget{peer: p}
}

// retain keeps the budget of a link that is gone until it is whole. Of too many the one goes whose peer gains least by that.
func (o *Overlay) retain(b *budget) {
	o.spent = slices.DeleteFunc(append(without(o.spent, b), b), func(b *budget) bool { return b.whole() <= o.now })
	if len(o.spent) > maxSpent {
		o.spent = without(o.spent, slices.MinFunc(o.spent, func(a, b *budget) int { return cmp.Compare(a.whole(), b.whole()) }))
	}
}

// Grants tells whether a peer may be sent so many more bytes that it asked for by name. Before protocol 3 there is no limit.
func (o *Overlay) Grants(l *Link, bytes int) bool {
	return !o.managed() || l.wishes.spend(o.now, time.Duration(bytes)*wishByte, wishBurst)
}

// bucket is a token bucket, kept as the instant at which it is full again (the generic cell rate algorithm).
type bucket time.Duration

// take tells whether there was a token, where one comes every so often and so many are held.
func (b *bucket) take(now, every time.Duration, burst int) bool {
	return b.spend(now, every, time.Duration(burst)*every)
}

// spend tells whether there were the tokens that come in one span, where those of another are held.
func (b *bucket) spend(now, cost, depth time.Duration) bool {
	full := max(time.Duration(*b), now) + cost
	if full > now+depth {
		return false
	}
	*b = bucket(full)
	return true
}
