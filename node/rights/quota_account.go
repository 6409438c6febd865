package rights

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// charge is one write by an identity that is subject to the quota.
type charge struct {
	op        *op.Operation
	at, size  uint32 // the operation's number, and its cost in bytes
	allowance uint64 // set to MaxUint64 once exceeded, so that the write is voided only once
}

// follows reports whether the charge comes after w in (clock, id) order.
func (e *charge) follows(w *op.Operation) bool {
	return cmp.Or(cmp.Compare(e.op.Clock, w.Clock), e.op.ID.Compare(w.ID)) > 0
}

// page is a run of consecutive charges.
type page struct {
	charges  []charge
	total    uint64
	headroom uint64 // with this many bytes before the page, one more of its charges exceeds its allowance
}

func newPage(charges []charge) page {
	p := page{charges: charges, headroom: math.MaxUint64}
	for _, e := range charges {
		p.headroom = min(p.headroom, e.allowance-min(e.allowance, p.total))
		p.total += uint64(e.size)
	}
	return p
}

// account holds the charges of one identity in (clock, id) order. A page has at most twice as many charges as there are
// pages, so an insertion at any position costs O(√n).
type account []page

func (a account) total() (total uint64) {
	for i := range a {
		total += a[i].total
	}
	return total
}

// find returns the page that w belongs in, and its position there. The account must have at least one page.
func (a account) find(w *op.Operation) (k, n int) {
	k = sort.Search(len(a)-1, func(i int) bool { return a[i+1].charges[0].follows(w) })
	return k, sort.Search(len(a[k].charges), func(i int) bool { return a[k].charges[i].follows(w) })
}

// insert adds a charge and calls void for each write that newly exceeds its allowance.
func (a *account) insert(e charge, void func(at uint32)) {
	*a = grow(*a, 0)
	k, n := a.find(e.op)
	if row := slices.Insert((*a)[k].charges, n, e); len(row) > 2*len(*a) {
		*a = slices.Replace(*a, k, k+1, newPage(row[:len(row)/2]), newPage(slices.Clone(row[len(row)/2:])))
	} else {
		(*a)[k] = newPage(row)
	}
	var before uint64
	for i := range *a {
		p := &(*a)[i]
		if before >= p.headroom {
			p.voidExcess(before, void)
		}
		before += p.total
	}
}

// voidExcess calls void for the charges that newly exceed their allowance, given the bytes before the page.
func (p *page) voidExcess(before uint64, void func(at uint32)) {
	for i := range p.charges {
		e := &p.charges[i]
		if before >= e.allowance {
			e.allowance = math.MaxUint64
			void(e.at)
		}
		before += uint64(e.size)
	}
	*p = newPage(p.charges)
}

// fits reports whether w could be inserted, after more additional bytes, without it or any later write newly exceeding
// its allowance.
func (a account) fits(w *op.Operation, allowance, more uint64) bool {
	a = grow(a, 0)
	k, n := a.find(w)
	before := more + a[:k].total() + newPage(a[k].charges[:n]).total
	if before >= allowance {
		return false
	}
	before += uint64(len(w.Bytes))
	for _, p := range append(account{newPage(a[k].charges[n:])}, a[k+1:]...) {
		if before >= p.headroom {
			return false
		}
		before += p.total
	}
	return true
}
