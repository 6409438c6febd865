package compute

import (
	"bytes"
	"fmt"
	"math"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/run/kerneloutput"
)

// How much of a wrong output a violation shows.
const (
	maxNumbersShown = 3
	maxBytesShown   = 8
)

// describeWrongOutput says where a worker's output differs from the reference's: in which numbers, counted from 0, or else from
// which byte on. Floats within the tolerance do not differ.
func describeWrongOutput(kernel string, want, got []byte, tolerance float64) string {
	if len(want) != len(got) {
		return fmt.Sprintf("it has %d bytes, and the reference %d; %s", len(got), len(want), describeWrongBytes(want, got))
	}
	wanted, numbers := kerneloutput.Numbers(kernel, want), kerneloutput.Numbers(kernel, got)
	var shown []string
	wrong := 0
	for i, number := range numbers {
		if bytes.Equal(want[4*i:4*i+4], got[4*i:4*i+4]) || isWithin(wanted[i], number, tolerance) {
			continue
		}
		wrong++
		if wrong <= maxNumbersShown {
			shown = append(shown, fmt.Sprintf("[%d] is %v, not %v", i, number, wanted[i]))
		}
	}
	if wrong == 0 {
		return fmt.Sprintf("it differs from the reference's %d bytes; %s", len(want), describeWrongBytes(want, got))
	}
	return fmt.Sprintf("it differs from the reference in %d of %d numbers: %s", wrong, len(numbers), strings.Join(shown, "; "))
}

// isWithin reports whether two numbers are floats that a tolerance makes equal.
func isWithin(a, b any, tolerance float64) bool {
	x, isFloat := a.(float64)
	return isFloat && tolerance > 0 && math.Abs(x-b.(float64)) <= tolerance
}

// describeWrongBytes shows both outputs from their first difference on.
func describeWrongBytes(want, got []byte) string {
	at := 0
	for at < min(len(want), len(got)) && want[at] == got[at] {
		at++
	}
	excerpt := func(b []byte) string {
		if at == len(b) {
			return "nothing"
		}
		return fmt.Sprintf("%.*x", maxBytesShown, b[at:])
	}
	return fmt.Sprintf("from byte %d on it has %s, not %s", at, excerpt(got), excerpt(want))
}
