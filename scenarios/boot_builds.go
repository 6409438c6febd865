package scenarios

import (
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Builds names the node build that a host ran in each of its boots: "this build", a release or a revision. For a host that
// never booted it names the build of its first boot, and for a server none.
func (o *Outcome) Builds(h sim.HostID) (names []string) {
	if h == 0 || int(h) > len(o.hosts) || o.hosts[h-1].Nodeless {
		return nil
	}
	for life := range max(1, o.World.Life(h)) {
		names = append(names, checkers.DescribeRelease(o.hosts[h-1].Booted(life+1)))
	}
	return names
}

// describeBoots lists the builds of a host's boots, as in "v0.1 in boots 1-2, this build in boot 3".
func describeBoots(builds []string) string {
	var parts []string
	for from, to := 0, 0; from < len(builds); from = to {
		for to < len(builds) && builds[to] == builds[from] {
			to++
		}
		switch {
		case to-from == len(builds):
			return builds[0]
		case to-from == 1:
			parts = append(parts, fmt.Sprintf("%s in boot %d", builds[from], to))
		default:
			parts = append(parts, fmt.Sprintf("%s in boots %d-%d", builds[from], from+1, to))
		}
	}
	return strings.Join(parts, ", ")
}
