package intent

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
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

// noteErasedOperation takes in that a host lacks text of an operation. At the end of the retention a document's title goes too.
func (c *Checker) noteErasedOperation(op decode.Key) {
	for _, d := range c.documents {
		if decode.Key(d.id[:len(op)]) == op {
			d.mayBeErased = true
		}
	}
}

// excusesErasure reports whether a violation of a property may only show that erased text is missing.
func (x *inspection) excusesErasure(p *report.Property) bool {
	missesText := p == x.props.typedKept || p == x.props.untouchedBlocks || p == x.props.undoOwnOnly
	return missesText && x.document.mayBeErased && x.document.mayBeRestored
}
