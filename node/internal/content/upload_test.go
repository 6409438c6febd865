package content

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
)

// slowHost has links to all peers, and a slow uplink on which operations always wait.
type slowHost struct {
	Host
	now    time.Duration
	uplink flow.Access
}

func (h *slowHost) Now() time.Duration                          { return h.now }
func (h *slowHost) LastHeardAt() time.Duration                  { return h.now }
func (h *slowHost) Pace() flow.Pace                             { return h.uplink.Pace(flow.Signs{}, h.now) }
func (h *slowHost) Uplink() *flow.Access                        { return &h.uplink }
func (h *slowHost) LinkVersion(step.Addr, *journal.Log) uint8   { return 3 }
func (h *slowHost) Placements(*journal.Log) []replica.Placement { return nil }

// wait lets a retry period pass.
func (h *slowHost) wait() {
	h.now += timing.Retry
	h.uplink.AssumeSlow(h.now)
	h.uplink.Reserve(h.now)
}

// firstTurn returns for how long the first recipient of a file is the only one, up to a limit. It responds to each offer.
func firstTurn(t *testing.T, limit time.Duration, respond func(*Store, *item)) time.Duration {
	h := &slowHost{now: time.Second}
	h.wait()
	s := &Store{Config: Config{Host: h}}
	if !h.Pace().OneCopy || !h.uplink.HoldsUpFiles(h.now) {
		t.Fatal("the uplink does not count as slow and busy")
	}
	it := s.open(nil, op.ID{1})
	it.Pins, it.Claim.Size, it.chunks = own, 8*ChunkSize, make([][]byte, 8)
	start := h.now
	for h.now < start+limit && s.narrow(it, []step.Addr{1, 2})[0] == 1 {
		respond(s, it)
		h.wait()
	}
	return h.now - start
}

func TestBusyUplinkExcusesOnlyARecipientThatTakesChunks(t *testing.T) {
	const limit = 2 * time.Minute
	takeRarely := func(s *Store, it *item) {
		if now := s.Host.Now(); now/timing.Retry%10 == 0 {
			it.onChunkSent(1, ChunkSize, now)
		}
	}
	if turn := firstTurn(t, limit, func(s *Store, it *item) { s.onDeclined(1, it) }); turn > timing.Retry {
		t.Errorf("a recipient that declines keeps its turn for %v", turn)
	}
	if turn := firstTurn(t, limit, func(*Store, *item) {}); turn < timing.LongestWait || turn > timing.LongestWait+timing.LongestSilence {
		t.Errorf("a recipient that requests nothing keeps its turn for %v", turn)
	}
	if turn := firstTurn(t, limit, takeRarely); turn < limit {
		t.Errorf("a recipient that takes chunks loses its turn after %v", turn)
	}
}
