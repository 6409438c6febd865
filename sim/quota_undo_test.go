package sim

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
)

// TestPowerLossUndoesGarbage: a record whose deletion a power loss rolls back counts once against the quota.
func TestPowerLossUndoesGarbage(t *testing.T) {
	d := disk{quotaRule: quotaRule{quota: 1000, reclaim: time.Minute}}
	d.store.put("a", make([]byte, 99))
	d.store.put("b", make([]byte, 99))
	for i, key := range []string{"a", "b"} {
		now := time.Duration(i+1) * time.Second
		d.issue(now, &step.Commit{Strict: key == "a", Delete: []string{key}}, &DiskProfile{})
		d.complete(now, 5*time.Second)
		d.retain(now, 100)
	}
	if d.crash(3*time.Second, PowerLoss, 5*time.Second); d.store.bytes != 100 || d.usage(3*time.Second) != 200 {
		t.Errorf("the records take %d bytes and the usage is %d, want 100 and 200", d.store.bytes, d.usage(3*time.Second))
	}
}
