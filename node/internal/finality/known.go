package finality

import (
	"bytes"
	"cmp"
	"slices"
)

// Known is a set of checkpoints that includes their ancestors. It never changes.
type Known struct {
	Tips     []*Point // those without a child in the set, in an order that is specific to this node
	Latest   *Point   // the last one that counts
	Conflict bool     // Latest has several children
	ByTerm   *Point   // what Latest would be if no forced checkpoint were left out, as in v0.4

	forces []force // the certificates of the forced ones
}

// Term returns the highest term in the set.
func (k *Known) Term() uint64 { return k.ByTerm.forced.Term }

func (k *Known) has(p *Point) bool { return leadsTo(p, k.Tips) }

// leadsTo reports whether a checkpoint is one of some others, or an ancestor of one.
func leadsTo(p *Point, tips []*Point) bool {
	return slices.ContainsFunc(tips, func(tip *Point) bool { return tip.Extends(p) })
}

func (k *Known) includes(other *Known) bool {
	lacksTip := func(tip *Point) bool { return !k.has(tip) }
	lacksForce := func(f force) bool { return !slices.Contains(k.forces, f) }
	return k == other || !slices.ContainsFunc(other.Tips, lacksTip) && !slices.ContainsFunc(other.forces, lacksForce)
}

func (x *Index) union(a, b *Known) *Known {
	switch {
	case a.includes(b):
		return a
	case b.includes(a):
		return b
	}
	forces := slices.Clip(a.forces)
	for _, f := range b.forces {
		if !slices.Contains(a.forces, f) {
			forces = append(forces, f)
		}
	}
	return x.newKnown(slices.Concat(a.Tips, b.Tips), forces)
}

// with adds a certificate to what its causal past proves.
func (x *Index) with(past *Known, p *Point, entry uint32) *Known {
	forces := past.forces
	if p.Term != 0 {
		forces = append(slices.Clip(forces), force{p, entry})
	}
	return x.newKnown(append(slices.Clip(past.Tips), p), forces)
}

// newKnown returns the set of some checkpoints and their ancestors.
func (x *Index) newKnown(points []*Point, forces []force) *Known {
	k := &Known{Tips: tipsOf(points), forces: forces}
	k.ByTerm, _ = latestOf(k.Tips)
	k.Latest, k.Conflict = latestOf(withoutOvertaken(x.withoutFormerOwners(k)))
	return k
}

// tipsOf returns those of some checkpoints that lead to no other.
func tipsOf(points []*Point) (tips []*Point) {
	for _, p := range points {
		if !leadsTo(p, tips) {
			tips = append(slices.DeleteFunc(tips, p.Extends), p)
		}
	}
	return tips
}

// latestOf follows the highest term of a tree until it ends or branches.
func latestOf(tips []*Point) (latest *Point, conflict bool) {
	certified := slices.DeleteFunc(slices.Clone(tips), func(p *Point) bool { return p.Upgrade })
	if len(certified) == 0 {
		return slices.MaxFunc(tips, compareUpgrades), false
	}
	best := slices.MaxFunc(certified, compareTerms)
	latest = best
	for _, tip := range certified {
		for tip.forced == best.forced && !tip.Extends(latest) {
			latest = latest.Parent
		}
	}
	return latest, latest != best
}

// compareTerms orders checkpoints by the (term, id) of their nearest forced ones.
func compareTerms(a, b *Point) int {
	return cmp.Or(cmp.Compare(a.forced.Term, b.forced.Term), bytes.Compare(a.forced.ID[:], b.forced.ID[:]))
}
