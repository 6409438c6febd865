package report

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Excuse is a declared circumstance in which a checker accepts a violation. Only a Table makes one. Nil stands for none.
type Excuse struct {
	id, reason string
	isOff      bool
}

// Excuse declares an excuse for the properties that list it. Users type the name and plans store it, so it must not change.
// A checker that declares one decides first: it calls Skip only for a case that it cannot evaluate, or that is not due or covered.
func (t *Table) Excuse(name, reason string) *Excuse {
	e := &Excuse{id: t.newID("excuse", name), reason: reason}
	t.excuses = append(t.excuses, e)
	return e
}

// If returns the excuse if it applies, or else nil.
func (e *Excuse) If(applies bool) *Excuse {
	if !applies {
		return nil
	}
	return e
}

func (t *Table) findExcuse(id string) *Excuse {
	if i := slices.IndexFunc(t.excuses, func(e *Excuse) bool { return e.id == id }); i >= 0 {
		return t.excuses[i]
	}
	return nil
}

// Excuses lists the declared excuses.
func (b *Builder) Excuses() []sim.Excuse {
	return describe(b.table.excuses)
}

// ExcusesOf lists the excuses of one of the declared properties.
func (b *Builder) ExcusesOf(id string) []sim.Excuse { return describe(b.table.find(id).excuses) }

func describe(excuses []*Excuse) (list []sim.Excuse) {
	for _, e := range excuses {
		list = append(list, sim.Excuse{ID: e.id, Reason: e.reason})
	}
	return list
}

// TurnOff makes the violations fail that would be counted under an excuse. It must be called before the run, and does nothing
// if id is not an excuse of this checker.
func (b *Builder) TurnOff(id string) {
	if e := b.table.findExcuse(id); e != nil {
		e.isOff = true
	}
}

// FailUnless counts one case in which the property did not hold: as excused, or else like Check and Fail. Pass the first excuse
// that applies, or nil. Neither a further excuse nor a known defect steps in for one that is off, so a run that counts an excuse
// fails without it. An excuse that the property does not list excuses nothing; TestPropertyTablesMatchTheSource finds such a call.
func (p *Property) FailUnless(e *Excuse, v Violation, format string, args ...any) {
	switch {
	case e == nil:
		p.Check()
		p.Fail(v, format, args...)
	case !slices.Contains(p.excuses, e):
		p.Check()
		p.Fail(v, format+" [excuse %s does not apply to this property]", append(slices.Clip(args), e.id)...)
	case e.isOff:
		p.Check()
		p.Fail(v.Known(nil), format+" [excuse %s is off: %s]", append(slices.Clip(args), e.id, e.reason)...)
	default:
		p.countExcused(e)
	}
}

func (p *Property) countExcused(e *Excuse) {
	i := slices.IndexFunc(p.result.Excused, func(x sim.ExcusedCases) bool { return x.Excuse == e.id })
	if i < 0 {
		i = len(p.result.Excused)
		p.result.Excused = append(p.result.Excused, sim.ExcusedCases{Excuse: e.id, Reason: e.reason})
	}
	p.result.Excused[i].Count++
}

// counts returns the property's result so far. Its skipped cases include the excused ones.
func (p *Property) counts() sim.PropertyResult {
	byReason := func(a, b sim.Skip) int { return cmp.Compare(a.Reason, b.Reason) }
	r := p.result
	r.Checked = max(r.Checked, r.Violated) // a violation is a decided case even where nothing counted it
	r.Held = max(0, r.Checked-r.Violated-p.known)
	r.Skipped = slices.SortedFunc(slices.Values(r.Skipped), byReason)
	if len(p.table.excuses) == 0 {
		return r
	}
	r.NotEvaluated = slices.Clone(r.Skipped)
	r.Excused = slices.SortedFunc(slices.Values(r.Excused), func(a, b sim.ExcusedCases) int { return cmp.Compare(a.Excuse, b.Excuse) })
	for _, x := range r.Excused {
		r.Skipped = addSkips(r.Skipped, x.Reason, x.Count)
	}
	slices.SortFunc(r.Skipped, byReason)
	return r
}
