package truth

import "testing"

func TestOnlyDiskFormat1LacksAStorageBudget(t *testing.T) {
	for release := uint8(1); release <= 5; release++ {
		if got := numbered(release, release).Has(NoStorageBudget); got != (release <= 3) {
			t.Errorf("release %d has the defect: %v", release, got)
		}
	}
}
