package intent

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// A document that is restored after an erasure comes back without that text. The checker kept verifies that no other text goes.

func (c *Checker) noteErasureRequest(r *request) {
	d := c.byID[r.fields.Element("element")]
	switch {
	case d == nil:
	case r.do == "erase_text":
		d.mayBeErased = true
	default:
		d.mayBeRestored = true
	}
}

// noteErasedOperation takes in which text of an operation a host lacks. At the end of the retention a document's title goes too.
func (c *Checker) noteErasedOperation(h sim.HostID, n *step.Note) {
	for _, d := range c.documents {
		if decode.Key(d.id[:len(n.Op)]) == n.Op {
			d.mayBeErased = true
		}
		switch e := d.creators[n.Op]; {
		case e == nil:
		case len(n.Data) > 0:
			e.lackedBy.Add(int(h))
		default:
			e.lackedBy.Remove(int(h))
		}
	}
}

// mayLackText reports whether a block may be empty because its text is erased. It shows if it is restored, or if the host
// has got an erased copy before the deletion.
func (x *inspection) mayLackText(b *block) bool {
	return len(b.text) == 0 && x.document.creator(b.id).lackedBy.Has(int(x.host))
}

// excusesErasure reports whether a violation of a property may only show that erased text is missing.
func (x *inspection) excusesErasure(p *report.Property) bool {
	missesText := p == x.props.typedKept || p == x.props.untouchedBlocks || p == x.props.undoOwnOnly
	return missesText && x.document.mayBeErased && x.document.mayBeRestored
}
