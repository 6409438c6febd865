package finality

import "slices"

// A forced checkpoint displaces every branch that it does not follow. So that it undoes nothing final, two sorts are left out,
// with all that follows them:
//   - that of a former owner, whose departure voters have certified on another branch;
//   - one that is overtaken: no voters have continued it, and they have certified a checkpoint of which it does not know.
//
// Until it is continued, a forced checkpoint therefore promises nothing. Voters who have gone on never continue it.

// Rights is what an Index needs to know of a space's owners.
type Rights interface {
	// AddStage is called for each new checkpoint, before any question about it.
	AddStage(*Point)
	// ForcedByFormerOwner reports whether a forced certificate was signed behind a departure that a checkpoint makes final.
	ForcedByFormerOwner(entry uint32, under *Point) bool
}

// force is a certificate of a forced checkpoint. Several owners may sign the same one.
type force struct {
	point *Point
	entry uint32
}

// IsProvisional reports whether no voters have certified the checkpoint, so that another may displace it until it has a successor.
func (p *Point) IsProvisional() bool { return p.Upgrade || p.Term != 0 }

// unforced returns the nearest among p and its ancestors that no owner has forced.
func (p *Point) unforced() *Point {
	for p.Term != 0 {
		p = p.Parent
	}
	return p
}

// withoutFormerOwners returns the tips that remain without the checkpoints that former owners have forced. A branch that is
// accused of that itself is no evidence against another.
func (x *Index) withoutFormerOwners(k *Known) []*Point {
	if x.Rights == nil || len(k.forces) == 0 {
		return k.Tips
	}
	unaccused := prune(k.Tips, x.accusedBy(k.Tips, k.forces))
	return prune(k.Tips, x.accusedBy(unaccused, k.forces))
}

// accusedBy returns a test of whether, by some branches, only former owners have signed a forced checkpoint. What follows the
// checkpoint does not count against it.
func (x *Index) accusedBy(tips []*Point, forces []force) func(*Point) bool {
	cleared := map[*Point]bool{}
	for _, f := range forces {
		accuses := func(p *Point) bool {
			return !p.Extends(f.point) && x.Rights.ForcedByFormerOwner(f.entry, p.unforced())
		}
		if !accuses(f.point.Parent) && !slices.ContainsFunc(tips, accuses) {
			cleared[f.point] = true
		}
	}
	return func(forced *Point) bool { return !cleared[forced] }
}

// withoutOvertaken returns the tips that remain without the forced checkpoints that are overtaken. Voters whom an earlier force
// has replaced overtake none.
func withoutOvertaken(tips []*Point) []*Point {
	var certified []*Point
	for _, tip := range tips {
		if p := tip.unforced(); !p.Upgrade {
			certified = append(certified, p)
		}
	}
	return prune(tips, func(forced *Point) bool {
		overtakes := func(p *Point) bool {
			isKnown := forced.Extends(p) || forced.covers.has(p)
			return !isKnown && compareTerms(p, forced.unforced()) >= 0
		}
		return !leadsTo(forced, certified) && slices.ContainsFunc(certified, overtakes)
	})
}

// prune returns the tips of a tree without some forced checkpoints and their descendants.
func prune(tips []*Point, isLeftOut func(forced *Point) bool) []*Point {
	rest := slices.Clone(tips)
	for i, tip := range tips {
		for forced := tip.forced; forced.Parent != nil; forced = forced.Parent.forced {
			if isLeftOut(forced) {
				rest[i] = forced.Parent
			}
		}
	}
	return tipsOf(rest)
}
