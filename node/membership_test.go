package node

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/overlay"
)

func TestServerIsNeverALeaf(t *testing.T) {
	for name, c := range map[string]struct {
		cfg  Config
		want overlay.LeafMode
	}{
		"a tab":         {Config{}, overlay.LeafWhenSlow},
		"a forced leaf": {Config{Leaf: true}, overlay.AlwaysLeaf},
		"a beacon":      {Config{Leaf: true, Replication: Replication{Beacon: 1}}, overlay.NeverLeaf},
		"a timekeeper":  {Config{Leaf: true, Timekeeper: []byte{1}}, overlay.NeverLeaf},
		"a service":     {Config{Leaf: true, ServiceIdentity: []byte{1}}, overlay.NeverLeaf},
	} {
		if got := (&Node{cfg: c.cfg}).leafMode(); got != c.want {
			t.Errorf("%s: mode %d, want %d", name, got, c.want)
		}
	}
}
