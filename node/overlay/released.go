package overlay

import (
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/internal/timing"
)

// The node no longer uses these methods of v0.6.

// IsSparing reports whether the node's link is too slow for the mesh.
//
// Deprecated: Use IsLeaf.
func (o *Overlay) IsSparing() bool { return o.isLeaf }

// IsSparingDownlink reports whether the node is a leaf, and has measured its downlink as slow.
//
// Deprecated: Use IsLeaf.
func (o *Overlay) IsSparingDownlink() bool {
	return o.isLeaf && o.access.down.IsSlowerThan(flow.SlowWindow, o.now)
}

// IsCutOff reports whether many requests are overdue, and nothing has been heard from any peer for as long.
func (o *Overlay) IsCutOff() bool {
	isHeard := func(l *Link) bool { return o.now < l.lastHeard+timing.Retry }
	return o.access.up.IsStalled(timing.Retry, o.now) && !slices.ContainsFunc(o.links, isHeard)
}

// IsLagging reports whether the peer is far behind with what has been pushed to it.
func (l *Link) IsLagging(now time.Duration) bool {
	return l.paths.up != nil && l.paths.up.IsLagging(now)
}
