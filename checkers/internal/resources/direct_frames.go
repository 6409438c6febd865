package resources

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const maxDirectBody = 32 << 10

// checkDirectFrame checks a direct frame before it is counted among a connection's unsent bytes.
func (b *Bounds) checkDirectFrame(e *sim.Event, l *pipe, frame []byte) {
	p, why := b.props.directFrames, ""
	directBytesPerSecond, directByteBurst := allowedRate(b.limit(e, truth.DirectRate)), b.limit(e, truth.DirectBurst)*3/2
	switch body := decode.OpenDirectFrame(frame).Body; {
	case l.protocol < 4:
		why = "on a link without protocol 4"
	case body == nil || len(body) > maxDirectBody:
		why = "that is malformed or too long"
	case l.unsent >= step.SendCredit:
		why = "without send credit"
	case l.rates.directBytes.exceeds(e.Key.At, len(frame), directBytesPerSecond, directByteBurst):
		why = "beyond the rate limit"
	}
	if p.Check(); why != "" {
		p.Fail(report.On(e, e.Host, l.rates.peer), "host %d sent host %d a direct frame %s", e.Host, l.rates.peer, why)
	}
}
