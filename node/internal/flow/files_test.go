package flow

import (
	"testing"
	"time"
)

func takeChunk(p *Path, now time.Duration) bool {
	isAllowed := p.Allows(Chunks, now)
	if isAllowed {
		p.NoteChunk(chunk, now)
	}
	return isAllowed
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
		if takeChunk(paths[0], l.now) {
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
	if !takeChunk(paths[0], l.now) {
		t.Fatal("an idle link takes no chunk")
	}
	l.PushBlind(chunk, l.now)
	for end := l.now + longestTurn - time.Second; l.now < end; l.now += 50 * time.Millisecond {
		for _, i := range []int{1, 0} { // the older request is first in the outbox
			if takeChunk(paths[i], l.now) {
				l.PushBlind(chunk, l.now)
				chunks[i]++
			}
		}
	}
	if chunks[1] < 2 || chunks[0] < 3*chunks[1] {
		t.Errorf("the peer that has the turn got %d chunks, and the other %d", chunks[0], chunks[1])
	}
}

// TestChunkShowsThatALinkIsFast: the pause behind a chunk was computed for the slowest link, and must end once the chunk has refuted that.
func TestChunkShowsThatALinkIsFast(t *testing.T) {
	l := &line{rate: 10_000_000, roundTrip: 100 * time.Millisecond, now: time.Second}
	p := l.paths(1)[0]
	l.AssumeSlow(l.now)
	l.Reserve(l.now)
	if !takeChunk(p, l.now) || p.Allows(Chunks, l.now+time.Second) {
		t.Fatal("a link that is taken for slow must allow one chunk, and no second")
	}
	l.send(p, chunk)
	l.answerNext()
	if !p.Allows(Chunks, l.now+time.Second) {
		t.Error("the next chunk still waits")
	}
}

func TestDownloadsOfALeafLeaveGapsForItsReceipts(t *testing.T) {
	var up, down Access
	Pair(&up, &down)
	up.SetMode(Leaf)
	up.AssumeSlow(base)
	first, second := NewPath(&down, 1), NewPath(&down, 2)
	first.Send(Key{Kind: Block}, chunk, base)
	if !second.Allows(ChunkRequests, base) {
		t.Fatal("a second request waits although no operation does")
	}
	up.Reserve(base)
	answeredAt := base + time.Second
	if second.Allows(ChunkRequests, answeredAt) {
		t.Error("two chunks are under way while operations wait")
	}
	first.Answer(Key{Kind: Block}, answeredAt)
	if first.Allows(ChunkRequests, answeredAt) || !first.Allows(ChunkRequests, answeredAt+time.Second) {
		t.Error("want a pause of one second after a chunk")
	}
}
