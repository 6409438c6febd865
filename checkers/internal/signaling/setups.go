package signaling

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/model"
	"github.com/lifegraph-os/lgos-sim/internal/measure/delays"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// isSetup reports whether an honest host has dialled a connection to a peer that is no signaling service.
func (s *Checker) isSetup(host sim.HostID, c *model.Conn) bool {
	return c.Dialed && s.truth.Host(host).Honest && !slices.Contains(s.truth.Signals.Services, c.Peer)
}

// missSetups counts the dials, among some connections of a host, that have not come up.
func (s *Checker) missSetups(host sim.HostID, conns []*model.Conn, otherwise delays.Cause) {
	for _, c := range conns {
		cause := otherwise
		upSince, isUp := s.upSince[c.Peer]
		switch {
		case c.Up || !s.isSetup(host, c):
			continue
		case !cause.Late():
		case !isUp || upSince > c.DialedAt:
			cause = delays.HostDown
		case !s.truth.InCore(host) || !s.truth.InCore(c.Peer):
			cause = delays.OutsideCore
		}
		s.Miss("connection set-up", delays.Work{Host: host, Begin: c.DialedAt}, cause)
	}
}
