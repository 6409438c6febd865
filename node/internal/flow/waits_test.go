package flow

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
)

func TestChunkWaitAgreesWithTakeChunk(t *testing.T) {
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
		reason := p.ChunkWait(l.now)
		seen[reason] = true
		isTaken := p.TakeChunk(chunk, l.now)
		if isTaken != (reason == wait.None) {
			t.Fatalf("at %v TakeChunk returns %v, but the reason is %q", l.now, isTaken, wait.Wait{Reason: reason}.Stated().Reason)
		}
		if isTaken {
			l.PushBlind(chunk, l.now)
		}
	}
	if !seen[wait.None] || !seen[wait.LinkBacklog] || !seen[wait.OperationsFirst] || !seen[wait.FileTurn] {
		t.Errorf("only the reasons %v occurred", seen)
	}
}
