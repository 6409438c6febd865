// Package kernel defines the node releases: the protocol and schema versions that each supports, how two nodes
// negotiate a protocol, and when periodic jobs are due. It must not know what the jobs do.
package kernel

import (
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// Version describes a node release: the wire protocol versions Min..Max (each has its own codec in node/wire), and the
// highest schema whose operation kinds it applies to the graph.
type Version struct {
	Min, Max uint8
	Schema   uint64
}

// Release returns the node release that introduced a protocol version. Release 1 supports protocol 1 and schema 1.
// Release 2 supports protocols and schemas 1 and 2, and so on.
func Release(protocol uint8) Version {
	if protocol == 1 {
		return Version{Min: 1, Max: 1, Schema: 1}
	}
	return Version{Min: 1, Max: protocol, Schema: uint64(protocol)}
}

// DiskFormat returns the format of the disks that the release writes.
func (v Version) DiskFormat() uint8 {
	if v.Max >= wire.V4 {
		return 2
	}
	return 1
}

// Charter returns the newest charter version that the release knows.
func (v Version) Charter() op.CharterVersion {
	switch {
	case v.Max >= wire.V6:
		return op.CharterV3
	case v.Max >= wire.V5:
		return op.CharterV2
	}
	return op.CharterV1
}

// Hello returns the handshake frame, which advertises the supported versions and the given spaces.
func (v Version) Hello(spaces []op.SpaceID) *wire.Hello {
	return &wire.Hello{Min: v.Min, Max: v.Max, Spaces: wire.IDsOf(spaces...)}
}

// Agree returns the highest protocol that both sides support; ok is false if there is none (VER-4).
func (v Version) Agree(h *wire.Hello) (protocol uint8, ok bool) {
	p := min(v.Max, h.Max)
	return p, p >= max(v.Min, h.Min)
}

// Known reports whether this release applies an operation to the graph. Unknown operations are still stored and
// forwarded (VER-4, I26).
func (v Version) Known(o *op.Operation) bool { return o.Knows(v.Schema) }
