package delivery

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Connections returns how many connections of a host the delivery checker, which must be among checkers, knows.
func Connections(checkers []sim.Checker, h sim.HostID) int {
	d := checkers[slices.IndexFunc(checkers, func(c sim.Checker) bool { return c.Name() == "delivery" })].(*Checker)
	return len(d.conns.hosts[h].ends)
}
