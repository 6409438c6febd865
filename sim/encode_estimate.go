package sim

import (
	"encoding/binary"
	"fmt"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// estimateBytes is the size of an encoded estimate: codeEstimate, the quota and the usage. It precedes its input and is
// left out if it is zero, so runs without a known quota have the encoding that older recordings have.
const estimateBytes = 1 + 8 + 8

// estimateOf returns the estimate in an input, or nil if its type has none.
func estimateOf(in step.Input) *step.Estimate {
	switch x := in.(type) {
	case *step.Boot:
		return &x.Storage
	case *step.Committed:
		return &x.Storage
	}
	return nil
}

func appendEstimate(b []byte, in step.Input) []byte {
	e := estimateOf(in)
	if e == nil || *e == (step.Estimate{}) {
		return b
	}
	return binary.BigEndian.AppendUint64(binary.BigEndian.AppendUint64(append(b, codeEstimate), uint64(e.Quota)), uint64(e.Usage))
}

// inputWithEstimate decodes what follows codeEstimate.
func (r *reader) inputWithEstimate() step.Input {
	b := r.take(estimateBytes - 1)
	if len(r.b) == 0 || r.b[0] == codeEstimate {
		r.bad = true
		return nil
	}
	e := step.Estimate{Quota: int64(binary.BigEndian.Uint64(b)), Usage: int64(binary.BigEndian.Uint64(b[8:]))}
	in := r.input()
	if at := estimateOf(in); at != nil && e != (step.Estimate{}) && e.Quota >= 0 && e.Usage >= 0 {
		*at = e
	} else {
		r.bad = true
	}
	return in
}

// formatEstimate returns the end of a trace's line for an input with a known quota.
func formatEstimate(e step.Estimate) string {
	if e.Quota == 0 {
		return ""
	}
	return fmt.Sprintf(", %d of %d B in use", e.Usage, e.Quota)
}
