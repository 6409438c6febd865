package resources

import (
	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// largeMessages counts how honest hosts sent frames above decode.MaxMessage.
type largeMessages struct {
	fragments int
	legacy    int // unfragmented, on links of protocols 1 to 3
}

// checkMessageSize checks a message as it is handed to the browser, before any reassembly. The limit also covers what a
// host of release 4 sends before a handshake, and connections to signaling services.
func (b *Bounds) checkMessageSize(e *sim.Event, out *step.Send) {
	host, serves := b.truth.Host(e.Host), truth.IsHonestService(&b.truth.Signals, e.Host)
	if !host.Honest && !serves {
		return
	}
	if len(out.Bytes) <= decode.MaxMessage {
		if b.props.messageSize.Check(); decode.IsFragment(out.Bytes) {
			b.large.fragments++
		}
		return
	}
	l := b.pipe(e, out.Conn)
	if !serves && (!truth.Speaks(host, 4, e.Life) || l != nil && l.protocol > 0 && l.protocol < 4) {
		if b.large.legacy++; !precedesFragments(host, e.Life) {
			b.props.messageSize.Skip("protocols 1 to 3 have no fragments")
			return
		}
	}
	hosts := []sim.HostID{e.Host}
	if l != nil {
		hosts = append(hosts, l.Peer)
	}
	b.props.messageSize.Check()
	b.props.messageSize.Fail(report.On(e, hosts...).Known(b.messageSizeDefect(e)).Want("at most %d bytes", decode.MaxMessage).Got("%d", len(out.Bytes)),
		"host %d sent a larger message than every browser accepts", e.Host)
}
