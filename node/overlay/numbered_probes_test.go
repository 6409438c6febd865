package overlay

import (
	"testing"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// sentBy returns the frames that an action makes a rig send.
func sentBy(t *testing.T, r *probedRig, action func()) (frames []wire.Frame) {
	t.Helper()
	before := len(r.out.List)
	action()
	for _, effect := range r.out.List[before:] {
		if s, isSend := effect.(*step.Send); isSend {
			f, err := wire.Decode(wire.V3, s.Bytes, &wire.Holder{})
			if err != nil {
				t.Fatal(err)
			}
			frames = append(frames, f)
		}
	}
	return frames
}

// echoFrom returns what another node answers to a numbered probe.
func echoFrom(t *testing.T, probe wire.Frame) wire.Frame {
	t.Helper()
	peer := newProbedRig(NeverLeaf)
	l := peer.accept(15, 15, false)
	answers := sentBy(t, peer, func() { peer.Take(l, probe, &peer.out) })
	if len(answers) != 1 {
		t.Fatalf("%d answers to a %T", len(answers), probe)
	}
	return answers[0]
}

func TestOnlyAnEchoShowsThatDataHasPassed(t *testing.T) {
	r := newProbedRig(NeverLeaf)
	l := r.accept(15, 15, false)
	first := sentBy(t, r, func() { r.Probe(l, &r.out) })
	r.Take(l, &wire.Disconnect{Space: theSpace}, &r.out)
	firstEcho := echoFrom(t, first[len(first)-1])
	r.Take(l, firstEcho, &r.out)

	write := l.Upload().Send(flow.Key{Kind: flow.Receipt}, 8000, r.Now())
	later := sentBy(t, r, func() {
		r.Probe(l, &r.out)
		r.sendNeighbour(l, &wire.Neighbour{Space: theSpace}, &r.out)
	})
	for _, f := range []wire.Frame{&wire.Disconnect{Space: theSpace}, &wire.Welcome{Space: theSpace}, firstEcho} {
		r.Take(l, f, &r.out)
		if !write.IsCarried() {
			t.Fatalf("a %T was taken for proof that the write has passed", f)
		}
	}
	r.Take(l, echoFrom(t, later[0]), &r.out)
	if write.IsCarried() {
		t.Error("the echo of a later probe does not show that the write has passed")
	}
}

func TestOldReleaseKeepsGettingGrants(t *testing.T) {
	r := newProbedRig(NeverLeaf)
	l := r.accept(15, 15, false)
	r.Probe(l, &r.out)
	r.Take(l, &wire.Disconnect{Space: theSpace}, &r.out)
	frames := sentBy(t, r, func() { r.Probe(l, &r.out) })
	if len(frames) != 1 {
		t.Fatalf("the second probe has %d frames", len(frames))
	}
	if _, isGrant := frames[0].(*wire.Welcome); !isGrant {
		t.Errorf("a peer that has not echoed gets a %T", frames[0])
	}
}
