package resources

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// The rates that are checked lie above those that the node declares, to allow for a fast clock and for a busy host that handles
// packets later than they arrive.
func allowedRate(declared int) int  { return declared * 6 / 5 }
func allowedBurst(declared int) int { return declared * 5 / 4 }

// rebuildsPerSecond is the ceiling on the tree rebuilds that a host sends a peer in each space.
const rebuildsPerSecond = 2

// Classes of the frames whose rate is limited.
const (
	gossipClass = 16
	iWantClass  = 18
	surveyClass = 22
	signalClass = 40
)

// peerRates holds the rate meters of one connection.
type peerRates struct {
	peer                                 sim.HostID
	frames, wantBytes, relayed, rebuilds meter
	directBytes                          meter
	wantStep                             sim.Key // the last step that received a request for operations by id
}

// meter is a leaky bucket, stored as the time at which it is empty.
type meter time.Duration

// exceeds adds n units and reports whether the bucket then holds more than burst.
func (m *meter) exceeds(at time.Duration, n, perSecond, burst int) bool {
	drainTime := func(units int) time.Duration { return time.Duration(units) * time.Second / time.Duration(perSecond) }
	*m = meter(max(time.Duration(*m), at) + drainTime(n))
	return time.Duration(*m) > at+drainTime(burst)
}

// checkReceiveRate checks that a host does not keep a connection on which frames arrive too fast.
func (b *Bounds) checkReceiveRate(e *sim.Event, r *peerRates, frame []byte) {
	if class, _ := decode.OpenV3Frame(frame); class == iWantClass || decode.FrameKind(frame) == decode.WantFrame {
		r.wantStep = e.Key
	}
	framesPerSecond, frameBurst := allowedRate(b.limit(e, truth.FrameRate)), allowedBurst(b.limit(e, truth.FrameBurst))
	b.props.frameRate.Check()
	if r.frames.exceeds(e.Key.At, 1, framesPerSecond, frameBurst) {
		r.frames = 0
		b.props.frameRate.Fail(report.On(e, e.Host, r.peer),
			"host %d kept its connection to host %d, which sent more than %d frames a second beyond a burst of %d",
			e.Host, r.peer, framesPerSecond, frameBurst)
	}
}

// checkSendRates checks the rates of the frames that a peer can make a host send. Of the operations requested by id, it
// counts only those that are sent in the step of the request, since later ones may have another cause.
func (b *Bounds) checkSendRates(e *sim.Event, r *peerRates, frame []byte) {
	class, f := decode.OpenV3Frame(frame)
	switch at := e.Key.At; {
	case r.wantStep == e.Key && (class == gossipClass || decode.FrameKind(frame) == decode.PushFrame):
		wantBytesPerSecond, wantByteBurst := allowedRate(b.limit(e, truth.WantRate)), allowedBurst(b.limit(e, truth.WantBurst))
		b.props.wantRate.Check()
		if r.wantBytes.exceeds(at, len(frame), wantBytesPerSecond, wantByteBurst) {
			b.props.wantRate.Fail(report.On(e, e.Host, r.peer),
				"host %d answered the requests of host %d with more than %d bytes a second beyond a burst of %d",
				e.Host, r.peer, wantBytesPerSecond, wantByteBurst)
		}
	case class == surveyClass:
		spaces := max(1, len(b.truth.Host(e.Host).Spaces))
		rebuildBurst := 2 * b.limit(e, truth.RebuildWaves)
		b.props.rebuildRate.Check()
		if r.rebuilds.exceeds(at, 1, spaces*rebuildsPerSecond, spaces*rebuildBurst) {
			b.props.rebuildRate.Fail(report.On(e, e.Host, r.peer),
				"host %d sent host %d more than %d tree rebuilds a second and space beyond a burst of %d",
				e.Host, r.peer, rebuildsPerSecond, rebuildBurst)
		}
	case class == signalClass && f.Number(0) == 1 && len(b.truth.Host(e.Host).Spaces) > 0: // relayed, and not by a service
		relayedBurst := 2 * b.limit(e, truth.SignalCallers)
		relayedPerSecond := relayedBurst * 100 / 512 // a burst in about five seconds
		b.props.relayRate.Check()
		if r.relayed.exceeds(at, 1, relayedPerSecond, relayedBurst) {
			b.props.relayRate.Fail(report.On(e, e.Host, r.peer),
				"host %d relayed to host %d more than %d session descriptions a second beyond a burst of %d",
				e.Host, r.peer, relayedPerSecond, relayedBurst)
		}
	}
}
