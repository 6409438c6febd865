package resources

import (
	"crypto/sha256"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const (
	emptyResponseBytes = 48       // no push of this size holds an operation
	framingBytes       = 64 << 10 // allowed in a response beyond its operations
)

// catchUps follows the responses to the summaries of protocols 1 and 2 on one connection.
type catchUps struct {
	step   sim.Key // the last step that received a summary
	recent []response
}

type response struct {
	hash [sha256.Size]byte
	at   time.Duration
}

// checkCatchUpResponse checks a frame that a host sends in the step that received a summary, before the frame counts as
// unsent. It allows a repeat after half the timeout, for a fast clock and a busy host.
func (b *Bounds) checkCatchUpResponse(e *sim.Event, l *pipe, frame []byte) {
	if l.catchUps.step != e.Key || decode.FrameKind(frame) != decode.PushFrame {
		return
	}
	at, peer := e.Key.At, l.rates.peer
	b.props.responseCredit.Check()
	if l.unsent >= step.SendCredit {
		b.props.responseCredit.Fail(report.On(e, e.Host, peer).Want("under %d bytes queued", step.SendCredit).Got("%d", l.unsent),
			"host %d answered a summary of host %d without send credit", e.Host, peer)
	}
	b.props.responseSize.Check()
	most := b.truth.Limit(e.Host, e.Life, truth.CatchUpBytes) + framingBytes
	if len(frame) > most {
		b.props.responseSize.Fail(report.On(e, e.Host, peer).Want("at most %d", most).Got("%d", len(frame)),
			"host %d answered a summary of host %d with too many bytes", e.Host, peer)
	}
	if len(frame) <= emptyResponseBytes {
		return
	}
	hash := sha256.Sum256(frame)
	recent := slices.DeleteFunc(l.catchUps.recent, func(r response) bool { return at >= r.at+b.truth.Node.CatchUp/2 })
	b.props.responseRepeats.Check()
	if i := slices.IndexFunc(recent, func(r response) bool { return r.hash == hash }); i >= 0 {
		b.props.responseRepeats.Fail(report.On(e, e.Host, peer).Want("a wait of %v", b.truth.Node.CatchUp).Got("%v", at-recent[i].at),
			"host %d answered summaries of host %d twice with the same operations", e.Host, peer)
	}
	l.catchUps.recent = append(recent, response{hash, at})
}
