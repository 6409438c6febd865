package signaling

import (
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/internal/delays"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// missSetup counts a dial that has not led to a connection. It ignores any other connection.
func (s *Checker) missSetup(host sim.HostID, conn step.Conn, cause delays.Cause) {
	h := &s.hosts[host]
	if !h.connecting[conn] {
		return
	}
	delete(h.connecting, conn)
	peer := h.peers[conn]
	upSince, isUp := s.upSince[peer]
	switch {
	case !cause.Late():
	case !isUp || upSince > h.dialed[conn]:
		cause = delays.HostDown
	case !s.truth.InCore(host) || !s.truth.InCore(peer):
		cause = delays.OutsideCore
	}
	s.Miss("connection set-up", delays.Work{Host: host}, cause)
}

// missSetups counts all dials that a host has in progress.
func (s *Checker) missSetups(host sim.HostID, cause delays.Cause) {
	for _, conn := range slices.Sorted(maps.Keys(s.hosts[host].connecting)) {
		s.missSetup(host, conn, cause)
	}
}
