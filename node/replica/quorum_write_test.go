package replica

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

func TestBatchEndsBeforeAnOpenRound(t *testing.T) {
	s := &space{}
	for _, index := range []uint32{3, 4, 8, 9} {
		s.unsent = append(s.unsent, &pendingWrite{entry: &journal.Entry{Index: index}})
	}
	for open, want := range map[uint32]int{2: 4, 5: 2, 10: 4} {
		r := &round{space: s, topic: wire.TopicOps, set: []*journal.Entry{{Index: open}}}
		q := &Quorums{rounds: []*round{r}}
		if got := q.unbrokenRun(s); got != want {
			t.Errorf("beside a round of operation %d, a batch may have %d operations, want %d", open, got, want)
		}
	}
}
