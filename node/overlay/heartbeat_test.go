package overlay

import (
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// takeUnreliable returns the frames that a rig has sent on the unreliable channel, and forgets all its effects.
func takeUnreliable(t *testing.T, r *rig) (frames []wire.Frame) {
	t.Helper()
	for _, effect := range r.out.List {
		if s, isSend := effect.(*step.Send); isSend && s.Channel == step.Unreliable {
			f, err := wire.Decode(wire.V3, s.Bytes, &wire.Holder{})
			if err != nil {
				t.Fatal(err)
			}
			frames = append(frames, f)
		}
	}
	r.out.List = nil
	return frames
}

// tickAfter lets time pass, and returns the heartbeats of the next tick.
func tickAfter(t *testing.T, r *rig, d time.Duration) []wire.Frame {
	t.Helper()
	r.At(r.now + d)
	r.Tick(&r.out)
	return takeUnreliable(t, r)
}

// echoOf returns what a peer that is no neighbour sends for some heartbeats.
func echoOf(t *testing.T, heartbeats ...wire.Frame) []wire.Frame {
	t.Helper()
	peer := newMember(1, 5)
	peer.meet(100, 7, hello(1, 3, "a"))
	for _, f := range heartbeats {
		peer.Take(peer.Link(100), f, &peer.out)
	}
	return takeUnreliable(t, peer)
}

// answerProbeAfter probes a neighbour, and takes its answer after a delay.
func answerProbeAfter(r *rig, l *Link, delay time.Duration) {
	r.Probe(l, &r.out)
	r.At(r.now + delay)
	r.Heard(l, &r.out)
	r.Take(l, &wire.Welcome{Space: theSpace}, &r.out)
}

func TestSlowHandshakeAloneStartsNoHeartbeats(t *testing.T) {
	r, _ := newNeighbourAt(4 * time.Second)
	if sent := len(tickAfter(t, r, heartbeatGap)); sent > 0 {
		t.Errorf("%d heartbeats before any answer", sent)
	}
}

func TestOnlyDistantPeersGetHeartbeats(t *testing.T) {
	const ms = time.Millisecond
	for roundTrip, isDistant := range map[time.Duration]bool{100 * ms: false, 2600 * ms: false, 3400 * ms: true, 9000 * ms: true} {
		r, l := newNeighbourAt(roundTrip)
		answerProbeAfter(r, l, roundTrip)
		cycle, sent := r.cfg.Membership.Cycle, 0
		for r.Link(100) != nil && r.now < time.Minute {
			sent += len(tickAfter(t, r, cycle/Ticks))
		}
		if isDistant && sent < Ticks || !isDistant && sent > 0 {
			t.Errorf("round trip of %v: %d heartbeats", roundTrip, sent)
		}
		if silence := r.now - l.lastHeard; silence > cycle+probeTimeout {
			t.Errorf("round trip of %v: the peer was dropped only after %v of silence", roundTrip, silence)
		}
	}
}

// TestEchoShowsTheDistance checks that after a slow handshake and a fast answer to a probe, the echo decides whether heartbeats go on.
func TestEchoShowsTheDistance(t *testing.T) {
	const far = 4 * time.Second
	for echoDelay, want := range map[time.Duration]int{prompt: 0, far: 1} {
		r, l := newNeighbourAt(far)
		answerProbeAfter(r, l, far)
		echoes := echoOf(t, tickAfter(t, r, heartbeatGap)...)
		if len(echoes) != 1 {
			t.Fatalf("%d echoes of one heartbeat", len(echoes))
		}
		r.Take(l, &wire.Welcome{Space: theSpace}, &r.out)
		r.At(r.now + echoDelay)
		r.Take(l, echoes[0], &r.out)
		if got := len(tickAfter(t, r, heartbeatGap)); got != want {
			t.Errorf("echo after %v: %d heartbeats, want %d", echoDelay, got, want)
		}
	}
}

func TestEchoesAreLimited(t *testing.T) {
	var flood []wire.Frame
	for range 3 * maxWalksPerCycle {
		flood = append(flood, &wire.Shuffle{Space: theSpace, Path: make([]step.Addr, passiveWalk)})
	}
	echoes := echoOf(t, flood...)
	if len(echoes) == 0 || len(echoes) > maxWalksPerCycle {
		t.Fatalf("%d echoes, want 1 to %d", len(echoes), maxWalksPerCycle)
	}
	if again := echoOf(t, echoes[0]); len(again) > 0 {
		t.Error("an echo was echoed")
	}
}
