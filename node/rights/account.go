package rights

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// expense is a write of somebody who is held to the quota.
type expense struct {
	op        *op.Operation
	at, size  uint32 // its number, and its cost
	allowance uint64 // without end once it is beyond, so that it is found once
}

// follows tells whether it comes after a write by (clock, id).
func (e *expense) follows(w *op.Operation) bool {
	return cmp.Or(cmp.Compare(e.op.Clock, w.Clock), e.op.ID.Compare(w.ID)) > 0
}

// page is expenses in a row.
type page struct {
	expenses []expense
	total    uint64
	room     uint64 // so many bytes before the page put one more of them beyond
}

func newPage(expenses []expense) page {
	p := page{expenses: expenses, room: math.MaxUint64}
	for _, e := range expenses {
		p.room = min(p.room, e.allowance-min(e.allowance, p.total))
		p.total += uint64(e.size)
	}
	return p
}

// account is the expenses of one identity, by (clock, id). A page has at most twice as many as there are pages, so that a write costs by
// the square root of their number, wherever it falls.
type account []page

func (a account) total() (total uint64) {
	for i := range a {
		total += a[i].total
	}
	return total
}

// find gives the page for a write, and its place there. There must be a page.
func (a account) find(w *op.Operation) (k, n int) {
	k = sort.Search(len(a)-1, func(i int) bool { return a[i+1].expenses[0].follows(w) })
	return k, sort.Search(len(a[k].expenses), func(i int) bool { return a[k].expenses[i].follows(w) })
}

// enter adds an expense, and calls void for each that is newly beyond its allowance.
func (a *account) enter(e expense, void func(at uint32)) {
	*a = grow(*a, 0)
	k, n := a.find(e.op)
	if row := slices.Insert((*a)[k].expenses, n, e); len(row) > 2*len(*a) {
		*a = slices.Replace(*a, k, k+1, newPage(row[:len(row)/2]), newPage(slices.Clone(row[len(row)/2:])))
	} else {
		(*a)[k] = newPage(row)
	}
	var before uint64
	for i := range *a {
		p := &(*a)[i]
		if before >= p.room {
			p.strike(before, void)
		}
		before += p.total
	}
}

// strike calls void for the expenses that are newly beyond with so many bytes before the page.
func (p *page) strike(before uint64, void func(at uint32)) {
	for i := range p.expenses {
		e := &p.expenses[i]
		if before >= e.allowance {
			e.allowance = math.MaxUint64
			void(e.at)
		}
		before += uint64(e.size)
	}
	*p = newPage(p.expenses)
}

// fits tells whether a write could be entered, behind so many bytes more, and neither it nor a later one be newly beyond.
func (a account) fits(w *op.Operation, allowance, more uint64) bool {
	a = grow(a, 0)
	k, n := a.find(w)
	before := more + a[:k].total() + newPage(a[k].expenses[:n]).total
	if before >= allowance {
		return false
	}
	before += cost(w)
	for _, p := range append(account{newPage(a[k].expenses[n:])}, a[k+1:]...) {
		if before >= p.room {
			return false
		}
		before += p.total
	}
	return true
}
