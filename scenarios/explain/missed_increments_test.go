package explain

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/run/clientlog"
)

func TestAmountsThatATotalRulesOut(t *testing.T) {
	increments := []*clientlog.Op{{Value: 2}, {Value: 3}, {Value: 5}}
	for total, want := range map[int64][3]bool{
		5: {}, // 5, or 2 and 3
		7: {false, true, false},
		4: {false, false, true}, // no sum
		0: {true, true, true},
	} {
		out := impossibleAmounts(increments, total)
		if got := [3]bool{out[2], out[3], out[5]}; got != want {
			t.Errorf("a total of %d rules out %v of 2, 3 and 5, want %v", total, got, want)
		}
	}
}
