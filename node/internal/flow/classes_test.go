package flow

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
)

func TestChunksStateEachReasonToWait(t *testing.T) {
	l := &line{rate: 8_000, roundTrip: 20 * time.Millisecond}
	paths := l.paths(4)
	l.transfer(paths, 4<<10, time.Minute)
	for len(l.due) > 0 {
		l.answerNext()
	}
	random, seen := rand.New(rand.NewPCG(1, 1)), map[wait.Reason]bool{}
	for range 2000 {
		l.now += 100 * time.Millisecond
		if random.IntN(300) == 0 {
			l.Reserve(l.now)
		}
		p := paths[random.IntN(len(paths))]
		seen[p.Wait(Chunks, l.now)] = true
		if takeChunk(p, l.now) {
			l.PushBlind(chunk, l.now)
		}
	}
	if !seen[wait.None] || !seen[wait.LinkBacklog] || !seen[wait.OperationsFirst] || !seen[wait.FileTurn] {
		t.Errorf("only the reasons %v occurred", seen)
	}
}

// TestFullLinkHoldsBackAllButTheUrgentClasses also evaluates the gates of every row, in every mode.
func TestFullLinkHoldsBackAllButTheUrgentClasses(t *testing.T) {
	l := &line{rate: 8_000, roundTrip: 20 * time.Millisecond}
	paths := l.paths(4)
	l.transfer(paths, 4<<10, time.Minute)
	p := paths[0]
	p.Send(Key{Kind: Probe}, 0, l.now)
	for range 3 {
		p.Send(Key{Kind: Receipt}, chunk, l.now)
	}
	for mode := range modes {
		l.SetMode(mode)
		for class := range classes {
			isFewAtLeaf := mode == Leaf && (class == TypedWrites || class == RetriedWrites || class == SecondCopies)
			if want, got := class <= Control || isFewAtLeaf, p.Allows(class, l.now+time.Second); got != want {
				t.Errorf("class %d in mode %d may be sent (want %v, got %v)", class, mode, want, got)
			}
		}
	}
}
