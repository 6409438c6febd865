package replication

import (
	"testing"
	"time"
)

func TestOneRetiredHolderVouchesOnlyAfterTheTimeout(t *testing.T) {
	const round = 8 * time.Second
	for _, c := range []struct {
		retired, byzantine int
		took               time.Duration
		want               bool
	}{
		{2, 0, time.Second, true},
		{1, 1, time.Second, true},
		{1, 0, 6 * time.Second, true},
		{1, 0, 6*time.Second - 1, false},
		{0, 2, round, false},
	} {
		if got := mayVouchAlone(c.retired, c.byzantine, c.took, round); got != c.want {
			t.Errorf("%+v: got %t", c, got)
		}
	}
}
