package flow

import (
	"testing"
	"time"
)

func TestPeerLagsWhileItsProbeIsLate(t *testing.T) {
	p := NewPath(&Access{}, 1)
	now := time.Second
	round := func(delay time.Duration) (laggedMeanwhile bool) {
		p.Push(lagBytes, now)
		p.Send(Key{Kind: Probe}, 0, now)
		now += delay
		laggedMeanwhile = p.IsLagging(now)
		p.Answer(Key{Kind: Probe}, now)
		return laggedMeanwhile
	}
	if round(50 * time.Millisecond) {
		t.Error("a prompt peer lags")
	}
	if !round(3*time.Second) || p.IsLagging(now) {
		t.Error("want a peer to lag until its first late answer, and no longer")
	}
	round(3 * time.Second)
	if !p.IsLagging(now+time.Second) || p.IsLagging(now+longestQuiet) {
		t.Errorf("want a pause of at most %v after two late answers", longestQuiet)
	}
}

func TestLateReceiptIsNoLag(t *testing.T) {
	p := NewPath(&Access{}, 1)
	p.Push(lagBytes, time.Second)
	p.Send(Key{Kind: Receipt}, 500, time.Second)
	if p.IsLagging(4 * time.Second) {
		t.Error("a peer that owes only a receipt lags")
	}
}

func TestStandingQueueNeedsSeveralPeers(t *testing.T) {
	var a Access
	now := time.Second
	for range 5 {
		a.ObserveRoundTrip(1, now, now+longDelay)
		now += longDelay
	}
	if a.IsDelayed(now) {
		t.Fatal("one peer has made the link seem delayed")
	}
	a.ObserveRoundTrip(2, now, now+longDelay)
	now += longDelay
	if !a.IsDelayed(now) || a.timeout(base, 0, now) != 2*longDelay {
		t.Fatalf("after two peers: delayed %v, timeout %v", a.IsDelayed(now), a.timeout(base, 0, now))
	}
	for range 3 {
		a.ObserveRoundTrip(3, now, now)
	}
	if a.IsDelayed(now) {
		t.Error("still delayed after three prompt answers")
	}
}

func TestFilesKeepAShareOfAReservedLink(t *testing.T) {
	l := &line{rate: 8_000, roundTrip: 20 * time.Millisecond}
	paths := l.paths(4)
	l.transfer(paths, 4<<10, time.Minute)
	for len(l.due) > 0 {
		l.answerNext()
	}
	const seconds = 120
	chunks := 0
	for range seconds {
		l.now += time.Second
		l.Reserve(l.now)
		if paths[0].TakeChunk(chunk, l.now) {
			chunks++
		}
	}
	if share := float64(chunks*chunk) / float64(seconds*l.rate); share < 0.1 || share > 0.25 {
		t.Errorf("files got %.2f of the link, want about a sixth", share)
	}
}

func TestWaitingPeerGetsAChunkDuringATurn(t *testing.T) {
	l := &line{rate: 8_000, roundTrip: 20 * time.Millisecond}
	paths := l.paths(4)
	l.transfer(paths, 4<<10, time.Minute)
	for len(l.due) > 0 {
		l.answerNext()
	}
	var chunks [2]int
	if !paths[0].TakeChunk(chunk, l.now) {
		t.Fatal("an idle link takes no chunk")
	}
	l.PushBlind(chunk, l.now)
	for end := l.now + longestTurn - time.Second; l.now < end; l.now += 50 * time.Millisecond {
		for _, i := range []int{1, 0} { // the older request is first in the outbox
			if paths[i].TakeChunk(chunk, l.now) {
				l.PushBlind(chunk, l.now)
				chunks[i]++
			}
		}
	}
	if chunks[1] < 2 || chunks[0] < 3*chunks[1] {
		t.Errorf("the peer that has the turn got %d chunks, and the other %d", chunks[0], chunks[1])
	}
}
