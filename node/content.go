package node

import (
	"crypto/ed25519"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/internal/content"
	"github.com/lifegraph-os/lgos-sim/node/internal/flow"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/replica"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/node/wire"
)

// FileLimits are an operator's limits on files, attachments and images, in bytes. Zero stands for the limit of release 5.
type FileLimits struct {
	File    int64 // of one attachment or room's file that is added on this node. It can be raised only under charter version 3
	PerUser int64 // of one user's content in one space, on its own node and on each that keeps it
	Kept    int64 // of all that a beacon keeps
}

// MaxFileLimit is the highest FileLimits.File that has an effect.
const MaxFileLimit = content.MaxLargeSize

// bootContent creates the store of files, attachments and images.
func (n *Node) bootContent() {
	n.content = content.New(content.Config{
		Host: contentHost{host{n}}, Receipts: n.cfg.Receipts, Beacon: n.cfg.Replication.Beacon != 0, Limits: content.Limits(n.cfg.Files),
		Lowered: n.limits, Tasks: &n.tasks, Interner: n.cfg.Store,
	})
}

// Content implements content.Provider.
func (h host) Content() *content.Store { return h.n.content }

// contentHost implements content.Host. Modules do not get it, since it signs with the node's keys.
type contentHost struct{ host }

func (h contentHost) SignAsDevice(message []byte) []byte {
	return ed25519.Sign(h.n.keys.device, message)
}
func (h contentHost) SignAsUser(message []byte) []byte {
	return ed25519.Sign(h.n.keys.identity, message)
}

func (h contentHost) Placements(log *journal.Log) []replica.Placement {
	return h.n.quorums.Placements(log.ID)
}

func (h contentHost) FormerBeacons(log *journal.Log) []step.Addr {
	return h.n.quorums.FormerBeacons(log.ID)
}

// Acquaintances returns the passive view. A node that lacks neighbours also has the leaves that are connected to it, which no view lists.
func (h contentHost) Acquaintances(log *journal.Log) []step.Addr {
	o := h.n.overlay
	peers := slices.Clip(o.Holders(log.ID))
	if o.IsLeaf() || len(o.Neighbours(log.ID)) >= h.n.cfg.Receipts {
		return peers
	}
	for _, l := range o.Links() {
		if l.Open(log.ID) && !l.First(log.ID) && !slices.Contains(peers, l.Peer) {
			peers = append(peers, l.Peer)
		}
	}
	return peers
}

func (h contentHost) IsJammed() bool { return h.n.overlay.IsJammed() }

func (h contentHost) LinkVersion(peer step.Addr, log *journal.Log) uint8 {
	for _, l := range slices.Backward(h.n.overlay.Links()) {
		if l.Peer == peer && l.Open(log.ID) {
			return l.Version
		}
	}
	return 0
}

func (h contentHost) HeardAt(peer step.Addr) time.Duration {
	if l := h.n.overlay.LinkTo(peer); l != nil {
		return l.HeardAt()
	}
	return 0
}

func (h contentHost) LastHeardAt() (at time.Duration) {
	for _, l := range h.n.overlay.Links() {
		at = max(at, l.HeardAt())
	}
	return at
}

func (h contentHost) Download(peer step.Addr) *flow.Path {
	if l := h.n.overlay.LinkTo(peer); l != nil && l.Version != 0 {
		return l.Download()
	}
	return nil
}

func (h contentHost) Upload(peer step.Addr) *flow.Path {
	if l := h.n.overlay.LinkTo(peer); l != nil && l.Version != 0 {
		return l.Upload()
	}
	return nil
}

func (h contentHost) Pace() flow.Pace        { return h.n.overlay.Pace() }
func (h contentHost) Uplink() *flow.Access   { return h.n.overlay.Uplink() }
func (h contentHost) Downlink() *flow.Access { return h.n.overlay.Downlink() }

func (h contentHost) ProbeUplink(log *journal.Log) {
	for _, l := range h.n.overlay.Neighbours(log.ID) {
		h.n.overlay.Probe(l, h.n.out)
	}
}

func (h contentHost) UplinkQueue(log *journal.Log) time.Duration {
	var last, least []time.Duration
	for _, l := range h.n.overlay.Neighbours(log.ID) {
		if path := l.Upload(); path.IsIdle() && path.Delay() != 0 {
			last = append(last, path.Delay())
			least = append(least, path.LeastDelay())
		}
	}
	if len(last) == 0 {
		return 0
	}
	return slices.Min(last) - slices.Min(least)
}

func (h contentHost) ContentNeighbours(log *journal.Log) (peers []step.Addr) {
	for _, l := range h.n.overlay.Links() {
		if l.Version >= wire.V5 && l.First(log.ID) && !slices.Contains(peers, l.Peer) {
			peers = append(peers, l.Peer)
		}
	}
	return peers
}
