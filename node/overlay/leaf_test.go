package overlay

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// onlyPrompt returns the delays of peers that are all late but one.
func onlyPrompt(peer step.Addr) func(step.Addr) time.Duration {
	return func(p step.Addr) time.Duration {
		if p == peer {
			return prompt
		}
		return late
	}
}

func TestLateAnswersOfAllPeersMakeALeaf(t *testing.T) {
	r := newProbedRig(LeafWhenSlow)
	r.delay = everyPeer(late)
	took, changed := r.runUntilChange(time.Minute)
	if least := longQueue + proofPeriod; !changed || took < least || took > least+2*watchGap {
		t.Fatalf("leaf: %v after %v, want a leaf soon after %v", changed, took, least)
	}
	if n, links := len(r.Neighbours(theSpace)), len(r.Links()); n != 0 || links != len(r.bridges()) {
		t.Errorf("%d neighbours and %d links, want only the bridges %v", n, links, r.bridges())
	}
	l := r.accept(20, 20, false)
	r.Take(l, &wire.Neighbour{Space: theSpace, Urgent: true}, &r.out)
	if l.First(theSpace) {
		t.Error("a leaf admits a neighbour")
	}
}

// TestWhatMakesNoLeaf changes one thing each in the run of TestLateAnswersOfAllPeersMakeALeaf.
func TestWhatMakesNoLeaf(t *testing.T) {
	for name, change := range map[string]func(*probedRig){
		"one prompt peer":  func(r *probedRig) { r.delay = onlyPrompt(13) },
		"a fast full link": func(r *probedRig) { r.rate = 2 * meshRate },
		"a server":         func(r *probedRig) { r.cfg.Leaf = NeverLeaf },
		"static peers":     func(r *probedRig) { r.cfg.Static = true },
		"a short queue":    func(r *probedRig) { r.delay = everyPeer(longQueue / 2) },
		"a passing queue": func(r *probedRig) {
			r.delay = everyPeer(longQueue + proofPeriod/2)
			r.run(2 * watchGap)
			r.delay = everyPeer(prompt)
		},
	} {
		r := newProbedRig(LeafWhenSlow)
		r.delay = everyPeer(late)
		change(r)
		if took, _ := r.runUntilChange(time.Minute); r.IsLeaf() {
			t.Errorf("%s: a leaf after %v", name, took)
		}
	}
}

// TestSilenceMakesNoLeaf cuts a node off while it suspects a queue. Its answers are still late when packets arrive again.
func TestSilenceMakesNoLeaf(t *testing.T) {
	r := newProbedRig(LeafWhenSlow)
	r.delay = everyPeer(late)
	r.run(longQueue + 2*watchGap)
	if r.mode() == flow.Mesh {
		t.Fatal("late answers raise no suspicion")
	}
	r.rate = 0
	r.run(proofPeriod + time.Second)
	r.rate = 16_000
	r.run(time.Second)
	if r.mode() != flow.Mesh {
		t.Errorf("after an outage, the node still suspects a queue; leaf: %v", r.IsLeaf())
	}
}

func TestShortQueueMakesALeafDuringABacklog(t *testing.T) {
	r := newProbedRig(LeafWhenSlow)
	r.delay = everyPeer(longQueue / 2)
	for range 2 * proofPeriod / time.Second {
		r.NoteBacklog()
		r.run(time.Second)
	}
	if !r.IsLeaf() {
		t.Error("the node stays in the mesh")
	}
}

// TestOnlyAQuietProbeShowsALongDistance gives a node with a backlog one peer, whose first answer takes as long as all later ones.
func TestOnlyAQuietProbeShowsALongDistance(t *testing.T) {
	const far = longestPath + 600*time.Millisecond
	for _, c := range []struct {
		name             string
		handshake, later time.Duration
		sent, rate       int // before the first probe, and until its answer
		wantLeaf         bool
	}{
		{"a quiet link", far, far, 0, 0, false},
		{"a full downlink", far, far, 0, 8000, true},
		{"a full uplink", far, far, 16_000, 0, true},
		{"a prompt handshake", prompt, far, 0, 0, true},
		{"a later queue", far, far + time.Second, 0, 0, true},
	} {
		r := &probedRig{rig: newMember(1, 8), delay: everyPeer(far)}
		r.At(time.Second)
		l := r.accept(11, 11, false)
		r.run(c.handshake)
		r.Take(l, &wire.Neighbour{Space: theSpace}, &r.out)
		r.noteSent(c.sent)
		r.Probe(l, &r.out)
		r.rate = c.rate
		r.run(far + 2*rigStep)
		r.rate, r.delay = 16_000, everyPeer(c.later)
		for i := 0; i < 30 && !r.IsLeaf(); i++ {
			r.NoteBacklog()
			r.run(time.Second)
		}
		if r.IsLeaf() != c.wantLeaf {
			t.Errorf("%s: leaf: %v, want %v", c.name, r.IsLeaf(), c.wantLeaf)
		}
	}
}

// TestBacklogAwaitsTheAnswerOfADistantPeer silences the near peer of a node whose other peer needs longer to answer than watchGap.
func TestBacklogAwaitsTheAnswerOfADistantPeer(t *testing.T) {
	const far = 3 * watchGap
	r := &probedRig{rig: newMember(1, 8), delay: everyPeer(far)}
	r.At(time.Second)
	l := r.accept(11, 11, false)
	r.run(far)
	r.Take(l, &wire.Neighbour{Space: theSpace}, &r.out)
	r.Probe(l, &r.out)
	r.run(far + 2*rigStep)
	near := r.accept(12, 12, false)
	r.Take(near, &wire.Neighbour{Space: theSpace}, &r.out)
	r.rate, r.delay = 1000, func(p step.Addr) time.Duration { return map[step.Addr]time.Duration{11: far, 12: late}[p] }
	for i := range 15 {
		r.NoteBacklog()
		r.NoteUnstored()
		if r.isDraining() {
			r.Probe(near, &r.out)
		}
		if _, changed := r.runUntilChange(time.Second); changed {
			t.Fatalf("a leaf after %d s, although peer 11 answers as fast as ever", i)
		}
	}
}

// TestOnePromptBridgeEndsAStay also checks that the linger doubles when the queue soon returns.
func TestOnePromptBridgeEndsAStay(t *testing.T) {
	r := newLeaf()
	for _, linger := range []time.Duration{timing.LeafLinger, 2 * timing.LeafLinger} {
		bridge := r.bridges()[0]
		r.delay = onlyPrompt(bridge)
		for i := range r.answers {
			r.answers[i].at = 0 // the queue is gone
		}
		took, changed := r.runUntilChange(time.Minute)
		if !changed || took < linger || took > linger+proofPeriod+watchGap {
			t.Fatalf("rejoined: %v after %v, want that soon after %v", changed, took, linger)
		}
		r.run(time.Second)
		if r.views[0].neighbour(bridge) == nil {
			t.Fatalf("bridge %d has not become a neighbour", bridge)
		}
		r.delay = everyPeer(late)
		if _, changed := r.runUntilChange(time.Minute); !changed {
			t.Fatal("the queue is back, and the node stays in the mesh")
		}
	}
}

func TestLatePeersCannotKeepALeaf(t *testing.T) {
	for _, delay := range []time.Duration{late, time.Hour} {
		r := newLeaf()
		r.delay = everyPeer(delay)
		if took, _ := r.runUntilChange(2 * timing.LeafStay); took != timing.LeafStay {
			t.Errorf("with answers after %v, the stay lasts %v, want %v", delay, took, timing.LeafStay)
		}
	}
}

func TestForcedLeafStaysOne(t *testing.T) {
	r := newProbedRig(AlwaysLeaf, 1, 2, 3, 4)
	r.runUntilChange(2 * timing.LeafStay)
	if n := len(r.Neighbours(theSpace)); !r.IsLeaf() || n != 0 || len(r.bridges()) != r.cfg.Least+1 {
		t.Errorf("leaf: %v, with %d neighbours and the bridges %v", r.IsLeaf(), n, r.bridges())
	}
}

func TestNewLeafPrefersContactsAsBridges(t *testing.T) {
	got := newLeaf(1, 2).bridges()
	if len(got) != 3 || !slices.Equal(got[:2], []step.Addr{1, 2}) {
		t.Errorf("the bridges are %v, want contacts 1 and 2 and one neighbour", got)
	}
}

// TestBridgesRotate checks that the oldest bridge is replaced in every period, and by another peer only after all contacts.
func TestBridgesRotate(t *testing.T) {
	r := newProbedRig(AlwaysLeaf, 1, 2, 3, 4, 5)
	for _, want := range [][]step.Addr{{1, 2, 3}, {2, 3, 4}, {3, 4, 5}} {
		if got := r.bridges(); !slices.Equal(got, want) {
			t.Fatalf("at %v, the bridges are %v, want %v", r.Now(), got, want)
		}
		r.run(timing.LeafRotation)
	}
	if got := r.bridges(); len(got) != 3 || got[2] < 11 {
		t.Errorf("after all contacts, the bridges are %v, want one of 11 to 14 last", got)
	}
}

func TestLeafWithABeaconKeepsOneBridge(t *testing.T) {
	r := newProbedRig(AlwaysLeaf, 1, 2, 3)
	r.cfg.HasBeacons = func(op.SpaceID) bool { return true }
	r.Pin(9)
	r.run(10 * time.Second)
	if got := r.bridges(); len(got) != 1 || r.LinkTo(9) == nil {
		t.Errorf("the bridges are %v, and the link to the beacon is %v", got, r.LinkTo(9))
	}
}

func TestBeaconOfAnotherSpaceReplacesNoBridge(t *testing.T) {
	r := newProbedRig(AlwaysLeaf, 1, 2, 3)
	r.Pin(3)
	r.run(10 * time.Second)
	if got := r.bridges(); !slices.Equal(got, []step.Addr{1, 2, 3}) {
		t.Errorf("the bridges are %v, want all three contacts", got)
	}
}

// TestLeafWithOneContactAsksForPeers also checks that it takes no answer from another peer, and no second one.
func TestLeafWithOneContactAsksForPeers(t *testing.T) {
	r := &probedRig{rig: newMember(1, 8, 1), delay: everyPeer(prompt)}
	r.cfg.Leaf, r.cfg.Dials, r.out.NextConn = AlwaysLeaf, 2, 100
	r.run(20 * time.Second)
	answer := func(l *Link, peers ...step.Addr) {
		r.Take(l, &wire.Shuffle{Space: theSpace, Reply: true, Peers: peers}, &r.out)
	}
	stranger := r.accept(20, 20, false)
	answer(stranger, 21, 22)
	r.closeLink(stranger, false, &r.out)
	answer(r.LinkTo(1), 2, 3)
	answer(r.LinkTo(1), 4, 5)
	r.run(10 * time.Second)
	if got := slices.Sorted(slices.Values(r.bridges())); !slices.Equal(got, []step.Addr{1, 2, 3}) {
		t.Errorf("the bridges are %v, want the contact and the two peers of its first answer", got)
	}
}

func TestJammedLeafDialsOnDemandOnlyOnceItsQueueHasGone(t *testing.T) {
	const stranger = 77
	r := newLeaf()
	r.run(2 * proofPeriod)
	if r.Reach(stranger, &r.out); !r.IsJammed() || r.LinkTo(stranger) != nil {
		t.Fatalf("with late answers: jammed %v, link %v; want a jam and no dial", r.IsJammed(), r.LinkTo(stranger))
	}
	r.delay = everyPeer(prompt)
	r.run(late + proofPeriod)
	if r.Reach(stranger, &r.out); r.IsJammed() || r.LinkTo(stranger) == nil {
		t.Errorf("with prompt answers: jammed %v, link %v; want a dial", r.IsJammed(), r.LinkTo(stranger))
	}
}

func TestNewLeafDoesNotDialIntoTheQueueThatMadeItOne(t *testing.T) {
	const stranger = 77
	r := newLeaf()
	if r.Reach(stranger, &r.out); r.LinkTo(stranger) != nil {
		t.Error("it dialled before any of its probes was answered")
	}
}

func TestJamEndsWithTheLastProbedLink(t *testing.T) {
	r := newLeaf()
	r.run(2 * proofPeriod)
	for _, l := range slices.Clone(r.Links()) {
		r.closeLink(l, true, &r.out)
	}
	if r.IsJammed() {
		t.Error("jammed, although no peer is left that could refute it")
	}
}

func TestLatePeersCannotProlongAJam(t *testing.T) {
	r := newLeaf()
	r.run(2*proofPeriod + longestJam)
	if !r.IsLeaf() || r.IsJammed() {
		t.Errorf("leaf %v, jammed %v; want a leaf that is no longer jammed", r.IsLeaf(), r.IsJammed())
	}
}

func TestJamOfAPermanentLeafEndsWithItsQueue(t *testing.T) {
	r := newProbedRig(AlwaysLeaf, 2)
	r.delay = everyPeer(proofPeriod)
	r.NoteBacklog()
	r.Probe(r.LinkTo(2), &r.out)
	if r.run(proofPeriod - rigStep); !r.IsJammed() {
		t.Fatal("a late probe makes no jam")
	}
	r.delay = everyPeer(prompt)
	if r.run(2 * proofPeriod); r.IsJammed() {
		t.Error("jammed, although the bridge would answer promptly")
	}
}
