package overlay

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

func TestEvictionAnswersNoProbe(t *testing.T) {
	r := newProbedRig(NeverLeaf)
	l := r.Link(11)
	r.run(time.Second)
	r.Probe(l, &r.out)
	r.Take(l, &wire.Disconnect{Space: theSpace}, &r.out)
	if !l.paths.probe.IsCarried() || l.Upload().IsIdle() {
		t.Fatal("an eviction that crossed a probe was taken for its answer")
	}
}

func TestPeersProbeAnswersNoGrant(t *testing.T) {
	r := newProbedRig(NeverLeaf)
	l := r.accept(15, 15, false)
	r.Probe(l, &r.out)
	r.Take(l, &wire.Welcome{Space: theSpace}, &r.out)
	if l.Upload().IsIdle() {
		t.Fatal("the peer's own probe was taken for the answer to a grant")
	}
	r.Take(l, &wire.Disconnect{Space: theSpace}, &r.out)
	if !l.Upload().IsIdle() {
		t.Fatal("the refusal was not taken for the answer to a grant")
	}
}

func TestRefusalAnswersNoGrant(t *testing.T) {
	r := newProbedRig(NeverLeaf)
	l := r.accept(15, 15, false)
	r.Probe(l, &r.out)
	r.Take(l, &wire.Disconnect{Space: theSpace, Peers: []step.Addr{99}}, &r.out)
	if l.Upload().IsIdle() {
		t.Fatal("the refusal of an earlier request was taken for the answer to a grant")
	}
}

func TestOnlyOneGrantIsUnderWay(t *testing.T) {
	r := newProbedRig(NeverLeaf)
	l := r.accept(15, 15, false)
	isSent := func() bool {
		before := len(r.out.List)
		r.sendProbe(l, &r.out)
		return len(r.out.List) > before
	}
	if !isSent() || isSent() {
		t.Fatal("want one grant before the peer has reacted")
	}
	r.Take(l, &wire.Disconnect{Space: theSpace}, &r.out)
	if !isSent() {
		t.Fatal("no grant follows the peer's refusal")
	}
}

func TestWelcomeOfNoNeighbourIsInDoubt(t *testing.T) {
	r := newProbedRig(NeverLeaf)
	for _, l := range []*Link{r.Link(11), r.accept(15, 15, false)} {
		isNeighbour := l.First(theSpace)
		r.sendNeighbour(l, &wire.Neighbour{Space: theSpace}, &r.out)
		r.Take(l, &wire.Welcome{Space: theSpace}, &r.out)
		if got := l.Upload().IsInDoubt(); got == isNeighbour {
			t.Errorf("a neighbour: %v; its Welcome is in doubt: %v", isNeighbour, got)
		}
	}
}

// The peer takes the first grant for the answer to its request, and probes its supposed neighbour until the refusal has left the
// leaf's queue. It then declines every later grant, so each refusal of a further one would count for a grant behind more data.
func TestPeersProbeWithdrawsNoGrantBehindARefusal(t *testing.T) {
	r := newLeaf()
	l := r.accept(20, 20, false)
	r.Probe(l, &r.out)
	r.Take(l, &wire.Neighbour{Space: theSpace, Lot: 7}, &r.out)
	r.Probe(l, &r.out)
	write := l.Upload().Send(flow.Key{Kind: flow.Receipt}, 8000, r.Now())
	r.Take(l, &wire.Neighbour{Space: theSpace}, &r.out)
	r.Probe(l, &r.out)
	r.Take(l, &wire.Disconnect{Space: theSpace}, &r.out)
	if !write.IsCarried() {
		t.Fatal("the answer to a grant before a write was taken for proof that the write has passed")
	}
	r.Probe(l, &r.out)
	r.Take(l, &wire.Neighbour{Space: theSpace, Lot: 8}, &r.out)
	if l.paths.grant != nil {
		t.Error("a grant that has crossed a new request is still awaited")
	}
}

// The peer would take a second Disconnect for the answer to a grant that is still in its queue.
func TestAnswerToAProbeIsNotDeclinedAfterLeaving(t *testing.T) {
	r := newProbedRig(NeverLeaf)
	l := r.Link(11)
	r.run(time.Second)
	r.Probe(l, &r.out)
	r.view(theSpace).evict(l, &r.out)
	isDeclined := func() bool {
		before := len(r.out.List)
		r.Take(l, &wire.Welcome{Space: theSpace}, &r.out)
		return len(r.out.List) > before
	}
	if isDeclined() || l.First(theSpace) {
		t.Error("the answer to the probe was declined or accepted, although the node had left")
	}
	if !isDeclined() {
		t.Error("the peer's grant was not declined")
	}
}
