package convergence

import (
	"cmp"
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/crdt/spec"
)

// checkCausalPasts checks the references and the parents of every honest operation, in causal order.
func (c *Checker) checkCausalPasts() {
	for _, s := range c.History.Spaces {
		for _, o := range s.Ops {
			if !o.Honest {
				continue
			}
			c.props.causalReferences.Check()
			if id := c.foreignReference(o); id != nil {
				c.props.causalReferences.Fail(report.At(o.At, o.Host).Ops(o.ID, *id).Known(c.defectOfReference(o, c.History.Ops[*id])),
					"operation %s (%s) of host %d referred to operation %s, outside its causal past or the version that it edits",
					o, o.Kind, o.Host, decode.ShortID(*id))
			}
			c.checkCompleteParents(o)
		}
	}
}

// foreignReference returns an operation that o refers to and must not, or nil.
//
// An operation may refer to the elements, additions and characters in its causal past. An edit of a named version may
// refer to the characters in that version, and may have no dependency beyond it but an upgrade. Otherwise a replica that
// knows just what the author knew would show the edit late or in the wrong place, and the next editor would see a different text.
func (c *Checker) foreignReference(o *model.Operation) (foreign *decode.Key) {
	if o.Reading == nil {
		o.Reading = spec.Read(o.ID, o.RawBody)
	}
	roots, versioned := o.Parents, false
	if r := c.History.RequestOf(o); r != nil && r.Version != nil && o.Kind == "text.edit" {
		roots, versioned = nil, true
		for _, id := range r.Version {
			if head := c.History.Ops[id]; head != nil && head.Space == o.Space && head.Index >= 0 {
				roots = append(roots, head)
			}
		}
		for _, dep := range o.Header.Deps {
			id := decode.ToKey(dep)
			if !slices.Contains(r.Version, id) && !c.History.Ops[id].IsUpgrade() {
				return &id
			}
		}
	}
	// A reference to a root, or one that a root shares, needs no walk.
	knownToRoot := func(x *model.Operation) bool {
		return slices.ContainsFunc(roots, func(root *model.Operation) bool {
			return root == x || slices.Contains(root.Referenced, x)
		})
	}
	var targets []*model.Operation
	refers := false
	o.Reading.Names(func(id decode.Key, character bool) {
		if id == o.ID || foreign != nil || versioned && !character {
			return
		}
		refers = true
		x := c.History.Ops[id]
		if x == nil || x.Space != o.Space || x.Index < 0 {
			foreign = &id
		} else if !slices.Contains(o.Referenced, x) {
			if o.Referenced = append(o.Referenced, x); !knownToRoot(x) {
				targets = append(targets, x)
			}
		}
	})
	if refers {
		c.count.referringOps++
		if versioned {
			c.count.versionedEdits++
		}
	}
	if foreign == nil && len(targets) > 0 {
		past := c.closure(o.Space, roots)
		if i := slices.IndexFunc(targets, func(x *model.Operation) bool { return !past.Has(x.Index) }); i >= 0 {
			foreign = &targets[i].ID
		}
	}
	return foreign
}

// maxAncestorVisits roughly bounds the ancestors that checkCompleteParents counts in one space.
const maxAncestorVisits = 20_000_000

// checkCompleteParents checks that an operation follows as many operations as its host had applied. If it leaves out a
// head, it may lose to a write that its client had seen.
func (c *Checker) checkCompleteParents(o *model.Operation) {
	p, ops := c.props.completeParents, len(o.Space.Ops)
	switch {
	case o.OpsKnown == 0:
		p.Skip(skipUnknownOps)
		return
	case o.Index%(1+ops*ops/maxAncestorVisits) > 0:
		p.Skip(skipSampled)
		return
	}
	ancestors := c.closure(o.Space, o.Parents).Count()
	if ancestors >= o.OpsKnown {
		p.Check()
		c.count.parentsChecked++
		return
	}
	excuse := cmp.Or(c.excuses.parentLimit.If(namesMostParents(o)), c.excuses.namedVersion.If(c.editsNamedVersion(o)))
	p.FailUnless(excuse, report.At(o.At, o.Host).Ops(o.ID).Want("%d ancestors", o.OpsKnown).Got("%d", ancestors),
		"operation %s (%s) of host %d did not follow all operations that the host had applied", o, o.Kind, o.Host)
}

// editsNamedVersion reports whether an operation's request names the version of the text that it edits.
func (c *Checker) editsNamedVersion(o *model.Operation) bool {
	r := c.History.RequestOf(o)
	return r != nil && r.Version != nil
}

// closure returns the causal closure of some operations of a space. It is valid until the next call.
func (c *Checker) closure(s *model.Space, roots []*model.Operation) container.Bitset {
	c.closureBuffer = s.Closure(c.closureBuffer, roots)
	return c.closureBuffer
}
