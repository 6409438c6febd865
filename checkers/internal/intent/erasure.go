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
		if e := d.creators[op]; e != nil {
			e.lostText = true
		}
	}
}

// mayBeBackEmpty reports whether a block may have been restored, or its deletion undone, after its text was erased.
func (d *document) mayBeBackEmpty(b *block) bool {
	return len(b.text) == 0 && d.creator(b.id).lostText && len(d.toggles) > 0
}

// excusesErasure reports whether a violation of a property may only show that erased text is missing.
func (x *inspection) excusesErasure(p *report.Property) bool {
	missesText := p == x.props.typedKept || p == x.props.untouchedBlocks || p == x.props.undoOwnOnly
	return missesText && x.document.mayBeErased && x.document.mayBeRestored
}
