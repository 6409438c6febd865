package agents

import (
	"bytes"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/apps"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
)

// posting is a hint or a message that an agent has proposed, with the answers that it had.
type posting struct {
	*model.Request
	answers [][]byte
}

// elementHead begins the CBOR of an element's id.
const elementHead = "\x58\x21"

// checkSources checks that what agents posted names the elements whose text they were shown. The convergence checker verifies
// that it goes with those.
func (c *Checker) checkSources() {
	if len(c.postings) == 0 {
		return
	}
	p, deleted := c.props.namesSources, c.firstDeletions()
	for _, x := range c.postings {
		o := c.History.Ops[x.Op]
		if o == nil || o.Index < 0 || o.BeforeUpgrade() {
			continue
		}
		p.Check()
		past := o.Space.PastOf(o)
		for _, e := range c.quotable(x.answers) {
			creation := c.History.Ops[apps.CreatorOf(e[:])]
			at, wasDeleted := deleted[e]
			// A link names an element that is gone too, and another may have the same text.
			mayBeGone := wasDeleted && at <= o.At || !past.Has(creation.Index) || creation.IsDerived() || c.History.IsValid(creation, o.Host, o.At) != model.Yes
			if !o.Cites(e) && !mayBeGone {
				p.Fail(report.At(o.At, o.Host).Event(x.Event).Ops(o.ID, creation.ID),
					"host %d signed operation %s (%s) for an agent that it had shown the text of element %.6x, which is not among its sources",
					o.Host, o, o.Kind, e)
			}
		}
	}
}

// firstDeletions returns when each element was first deleted, or 0 if a Byzantine host did that.
func (c *Checker) firstDeletions() map[decode.ElementID]time.Duration {
	first := map[decode.ElementID]time.Duration{}
	for _, s := range c.History.Spaces {
		for _, o := range s.StoredOps() {
			for _, x := range o.Changes() {
				at, known := first[x.Element]
				if x.Code == model.DeleteElement && (!known || o.At < at) {
					first[x.Element] = o.At
				}
			}
		}
	}
	return first
}

// quotable returns the vertices that some answers name together with the text or the title that they were created with.
func (c *Checker) quotable(answers [][]byte) (all []decode.ElementID) {
	for _, answer := range answers {
		for _, rest := range bytes.Split(answer, []byte(elementHead))[1:] {
			if len(rest) < len(decode.ElementID{}) {
				continue
			}
			e := decode.ElementID(rest)
			isShown := func(x model.Change) bool {
				isProse := x.Code == model.SetRegister && (x.Name == "text" || x.Name == "title")
				return isProse && x.Element == e && bytes.Contains(answer, x.Value)
			}
			creation := c.History.Ops[apps.CreatorOf(e[:])]
			if creation != nil && creation.Index >= 0 && creation.Honest && slices.ContainsFunc(creation.Changes(), isShown) {
				all = append(all, e)
			}
		}
	}
	return all
}
