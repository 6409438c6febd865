package overlay

import (
	"encoding/binary"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// access is the node's own link to the network.
type access struct{ up, down flow.Access }

// paths are the two directions of a link. Most links carry no transfer, so each is nil until it is used.
type paths struct {
	access   *access // nil for a link that no overlay has made
	up, down *flow.Path
	probe    *flow.Request // the last one
}

func (p *paths) ensureAccess() *access {
	if p.access == nil {
		p.access = &access{}
	}
	return p.access
}

// Upload returns the path for requests that carry data to the peer.
func (l *Link) Upload() *flow.Path {
	if l.paths.up == nil {
		l.paths.up = flow.NewPath(&l.paths.ensureAccess().up, l.Peer)
	}
	return l.paths.up
}

// Download returns the path for requests whose answers carry data from the peer.
func (l *Link) Download() *flow.Path {
	if l.paths.down == nil {
		l.paths.down = flow.NewPath(&l.paths.ensureAccess().down, l.Peer)
	}
	return l.paths.down
}

// IsLagging reports whether the peer is far behind with what has been pushed to it.
func (l *Link) IsLagging(now time.Duration) bool {
	return l.paths.up != nil && l.paths.up.IsLagging(now)
}

// HeardAt returns when the last packet arrived on the link.
func (l *Link) HeardAt() time.Duration { return l.lastHeard }

// Uplink returns the direction of the node's own link that all uploads share.
func (o *Overlay) Uplink() *flow.Access { return &o.access.up }

// Downlink returns the direction that all downloads share.
func (o *Overlay) Downlink() *flow.Access { return &o.access.down }

// IsCutOff reports whether many requests are overdue, and nothing has been heard from any peer for as long.
func (o *Overlay) IsCutOff() bool {
	isHeard := func(l *Link) bool { return o.now < l.lastHeard+timing.Retry }
	return o.access.up.IsStalled(timing.Retry, o.now) && !slices.ContainsFunc(o.links, isHeard)
}

// hasNeighbours reports whether any link leads to a neighbour.
func (o *Overlay) hasNeighbours() bool {
	return slices.ContainsFunc(o.links, func(l *Link) bool { return len(l.active) > 0 })
}

// Now returns the time that was last given to At.
func (o *Overlay) Now() time.Duration { return o.now }

// Probe sends a neighbour a request that it answers at once, unless one is under way. The answer shows that the earlier uploads
// on the link have arrived, and how long the queue is. Unlike a liveness probe, it never closes the link.
func (o *Overlay) Probe(l *Link, out *step.Effects) {
	last := l.paths.probe
	isUnderWay := last != nil && last.IsCarried() && o.now < last.SentAt()+timing.LongestWait
	if len(l.active) > 0 && !isUnderWay {
		o.sendProbe(l, out)
	}
}

// SendData sends a reliable frame with data that the peer does not answer, and measures the uplink with it if there is much.
func (o *Overlay) SendData(l *Link, f wire.Frame, bytes int, out *step.Effects) {
	o.Send(l, step.Reliable, f, out)
	o.MeasureData(l, bytes, out)
}

// MeasureData is the second half of SendData, for frames that have been sent already.
func (o *Overlay) MeasureData(l *Link, bytes int, out *step.Effects) {
	if len(l.active) == 0 {
		o.access.up.PushBlind(bytes, o.now)
	} else if l.Upload().Push(bytes, o.now) {
		o.sendProbe(l, out)
	}
}

// sendProbe asks a neighbour to confirm that it is one.
func (o *Overlay) sendProbe(l *Link, out *step.Effects) {
	o.sendNeighbour(l, &wire.Neighbour{Space: l.active[0]}, out)
}

// sendNeighbour sends any neighbour request. Each counts as a probe, since an answer does not say to which it belongs.
func (o *Overlay) sendNeighbour(l *Link, f *wire.Neighbour, out *step.Effects) {
	if l.paths.probe == nil {
		l.paths.probe = new(flow.Request)
	}
	*l.paths.probe = l.Upload().Send(probeKey(f.Space), 0, o.now)
	o.Send(l, step.Reliable, f, out)
}

func probeKey(space op.SpaceID) flow.Key {
	return flow.Key{Kind: flow.Probe, ID: binary.LittleEndian.Uint64(space[:])}
}

func (o *Overlay) onProbeAnswer(l *Link, space op.SpaceID) {
	if path := l.paths.up; path != nil {
		path.Answer(probeKey(space), o.now)
	}
}
