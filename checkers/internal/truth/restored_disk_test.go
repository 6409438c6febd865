package truth

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestRestoreUndoesOnlyWritesSinceItsBackup(t *testing.T) {
	const s = time.Second
	x := Index{&Truth{
		Faults: []sim.Window{{Kind: "restored-disk", Begin: 5 * s, End: 6 * s, Args: []sim.Arg{{Name: "backup", Value: "2s"}}}},
		Reach:  []Cut{{Parts: func(a, _ sim.HostID) bool { return a == 1 }}},
	}}
	for at, want := range map[time.Duration]bool{2*s - 1: false, 2 * s: true, 5 * s: true, 5*s + 1: false} {
		if got := x.RestoreUndoes(1, at, at); got != want {
			t.Errorf("a write at %v: want %v, got %v", at, want, got)
		}
	}
	if x.RestoreUndoes(2, 0, Forever) || x.RestoreUndid(1, 0, Forever, 5*s-1) {
		t.Error("a restore counts for another host, or before it happens")
	}
}
