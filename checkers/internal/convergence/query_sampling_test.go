package convergence

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/container"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/views"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// TestManyInquiries: of any number of answers a bounded one is kept, from the first to the last.
func TestManyInquiries(t *testing.T) {
	b := &Checker{readouts: readouts{held: map[sim.HostID]*container.Bitset{2: new(container.Bitset)}}}
	for i := range 10_000 {
		b.inquires(&model.Request{RequestID: model.RequestID{Host: 2, ID: uint64(i)}}, nil, 0)
	}
	n := len(b.inquiries)
	if n < views.MaxQueryResults/2 || n >= views.MaxQueryResults || b.inquiries[0].ID > 200 || b.inquiries[n-1].ID < 9_800 {
		t.Errorf("%d of 10000 are kept, from %d to %d", n, b.inquiries[0].ID, b.inquiries[n-1].ID)
	}
}
