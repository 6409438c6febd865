package membership

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestTopology measures two triangles with one link between them, and without it.
func TestTopology(t *testing.T) {
	g := topology{hosts: []sim.HostID{1, 2, 3, 4, 5, 6}, edges: [][]int{{1, 2}, {0, 2}, {0, 1, 3}, {4, 5, 2}, {3, 5}, {3, 4}}}
	var got report.Builder
	g.addMetrics(&got)
	for i, want := range []float64{14.0 / 6, (4 + 2.0/3) / 6, 54.0 / 30, 16.0 / 6, 1} {
		if m := got.Metrics[i]; m.Value < want-1e-9 || m.Value > want+1e-9 {
			t.Errorf("%s is %v, want %v", m.Name, m.Value, want)
		}
	}
	if size, _, outside := g.largestComponent(); size != 6 || outside != 0 {
		t.Errorf("%d are connected, and host %d is not", size, outside)
	}
	g.edges[2], g.edges[3] = g.edges[2][:2], g.edges[3][:2]
	if size, inside, outside := g.largestComponent(); size != 3 || inside != 1 || outside != 4 {
		t.Errorf("%d are connected with host %d, and host %d is not", size, inside, outside)
	}
}
