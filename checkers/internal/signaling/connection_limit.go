package signaling

import (
	"encoding/binary"
	"encoding/hex"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const pruneFrame = 21

// limitedHost is what has happened since the last sample to a host that has reached its browser's limit in this boot.
type limitedHost struct {
	passive   map[decode.Key][]sim.HostID // its passive views at that sample
	onlyLimit map[sim.HostID]bool         // peers whose connections have ended: whether all ended with AtLimit
	pruned    bool                        // it received a Prune, which replaces the peers that the last one suggested
}

// recordEnd records why a connection of a host ended.
func (h *signaler) recordEnd(e *sim.Event, peer sim.HostID) {
	down, _ := e.Input.(*step.ConnDown)
	atLimit := e.Kind == sim.OnConnDown && down.Reason == step.AtLimit
	if h.limited == nil && atLimit {
		h.limited = &limitedHost{onlyLimit: map[sim.HostID]bool{}}
	}
	if l := h.limited; l != nil {
		only, ended := l.onlyLimit[peer]
		l.onlyLimit[peer] = atLimit && (only || !ended)
	}
}

// Sample implements sim.Checker.
func (s *Checker) Sample(at time.Duration, v sim.View) {
	for id := range s.hosts {
		h, host := &s.hosts[id], sim.HostID(id)
		if h.limited == nil || !v.Up(host) {
			continue
		}
		next := &limitedHost{passive: map[decode.Key][]sim.HostID{}, onlyLimit: map[sim.HostID]bool{}}
		for _, space := range s.truth.Host(host).Spaces {
			next.passive[space] = passiveView(v, host, space)
			s.checkPeersKept(at, host, space, next.passive[space])
		}
		h.limited = next
	}
}

// checkPeersKept checks that a passive view still has the peers whose dials failed only because of the local limit.
func (s *Checker) checkPeersKept(at time.Duration, host sim.HostID, space decode.Key, passive []sim.HostID) {
	h, p := &s.hosts[host], s.props.peersKeptAtLimit
	l, connected := h.limited, s.conns.All(host)
	for _, peer := range l.passive[space] {
		switch {
		case !l.onlyLimit[peer] || slices.ContainsFunc(connected, func(c *model.Conn) bool { return c.Peer == peer }):
		case slices.Contains(passive, peer):
			p.Check()
		case l.pruned:
			p.Skip("suggested peers replaced")
		case len(passive)+len(l.onlyLimit)+len(connected) >= s.truth.Views.Passive: // only these peers can have left it
			p.Skip("passive view may have been full")
		default:
			p.Check()
			p.Fail(report.At(at, host, peer).Space(space),
				"host %d dropped host %d from its passive view because its own browser had reached its connection limit", host, peer)
		}
	}
}

func passiveView(v sim.View, host sim.HostID, space decode.Key) (peers []sim.HostID) {
	b := v.Inspect(host, step.InspectPassive+" "+hex.EncodeToString(space[:]))
	for b = b[min(1, len(b)):]; len(b) >= 4; b = b[4:] {
		peers = append(peers, sim.HostOf(step.Addr(binary.BigEndian.Uint32(b))))
	}
	return peers
}
