package report

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Diff describes the lengths of two byte strings and where they first differ.
func Diff(want, got []byte) string {
	i := 0
	for i < len(want) && i < len(got) && want[i] == got[i] {
		i++
	}
	return fmt.Sprintf("%d and %d bytes, the first difference at byte %d", len(want), len(got), i)
}

// Downsample keeps at most about n points of a series, the last among them.
func Downsample(s sim.Series, n int) sim.Series {
	if len(s.At) <= n {
		return s
	}
	every := (len(s.At) + n - 1) / n
	var t sim.Series
	t.Name, t.Unit = s.Name, s.Unit
	for i := range s.At {
		if i%every == 0 || i == len(s.At)-1 {
			t.At, t.Y = append(t.At, s.At[i]), append(t.Y, s.Y[i])
		}
	}
	return t
}
