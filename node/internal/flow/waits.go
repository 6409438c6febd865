package flow

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/wait"
)

// ChunkWait returns why TakeChunk would refuse a chunk, or wait.None.
func (p *Path) ChunkWait(now time.Duration) wait.Reason {
	a, f := p.access, &p.access.files
	isOthersTurn := f.holder != nil && f.holder != p && now < f.lastSend+turnPause && now < f.turnSince+longestTurn
	takesTurns := a.IsCongested(now) && a.limit < turnRate
	switch {
	case !p.HasRoomForChunk(now):
		return wait.CallBudget
	case p.IsBackedUp(now):
		return wait.LinkBacklog
	case a.IsReserved(now) && now < f.shareAt:
		return wait.OperationsFirst
	case isOthersTurn && takesTurns && now < max(f.turnSince, f.brokenAt)+turnBreak:
		return wait.FileTurn
	}
	return wait.None
}
