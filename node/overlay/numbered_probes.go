package overlay

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Between two hosts that are no neighbours, the frames of membership make poor probes. A grant looks like the answer to a request, and
// a refusal like the answer to a grant. After one wrong match, each answer counts for the next probe, and queued data seems to have passed.
//
// So the first grant on a link comes with a numbered probe, whose echo names it. Once either end has heard such a frame, it measures
// the link only with those. Releases up to v0.7 ignore them, and keep getting grants.

// numberedProbes is the state of a link's numbered probes.
type numberedProbes struct {
	last     uint32 // the number of the last one that was sent; 0 if there is none
	echoed   uint32 // that of the last echo
	areKnown bool   // the peer has sent one, or an echo
}

func numberedKey(number uint32) flow.Key {
	return flow.Key{Kind: flow.Probe, ID: uint64(number)}
}

// offerNumberedProbes finds out whether a link's peer knows numbered probes. The probe is not measured, since it may get no echo.
func (o *Overlay) offerNumberedProbes(l *Link, out *step.Effects) {
	if n := &l.paths.numbered; n.last == 0 {
		n.last, n.echoed = 1, 1
		o.Send(l, step.Reliable, &wire.Sounding{Space: l.Shared[0], Stage: wire.Probe, Value: n.last}, out)
	}
}

func (o *Overlay) sendNumberedProbe(l *Link, out *step.Effects) {
	n := &l.paths.numbered
	n.last++
	o.registerProbe(l, numberedKey(n.last))
	o.Send(l, step.Reliable, &wire.Sounding{Space: l.Shared[0], Stage: wire.Probe, Value: n.last}, out)
}

// takeNumberedProbe echoes a probe, or measures an echo. It reports whether the frame was either.
func (o *Overlay) takeNumberedProbe(l *Link, f *wire.Sounding, out *step.Effects) bool {
	if f.Stage != wire.Probe && f.Stage != wire.ProbeEcho {
		return false
	}
	if !l.AnswersProbes() || !l.Open(f.Space) {
		return true
	}
	n := &l.paths.numbered
	n.areKnown = true
	if f.Stage == wire.Probe {
		o.Send(l, step.Reliable, &wire.Sounding{Space: f.Space, Stage: wire.ProbeEcho, Value: f.Value}, out)
		return true
	}
	if f.Value == n.last {
		n.echoed = n.last
	}
	if l.Upload().Answer(numberedKey(f.Value), o.now) {
		o.noteRoundTrip(l)
	}
	return true
}
