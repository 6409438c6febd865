package explain

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/text/logtext"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// roster holds the hosts of a run, the first at index 0. It names them by their groups.
type roster []scenarios.StageHost

// name returns a host's number and group.
func (r roster) name(h sim.HostID) string {
	if r.group(h) == "" {
		return hostName(h)
	}
	return fmt.Sprintf("%s (%s)", hostName(h), clip(r.group(h), 16))
}

// group returns a host's group, or "" if the host does not take part.
func (r roster) group(h sim.HostID) string {
	if h == 0 || int(h) > len(r) || r[h-1].Absent {
		return ""
	}
	return logtext.OneLine(r[h-1].Group)
}

// byGroup splits those hosts that take part by their groups, in the order of each group's first host.
func (r roster) byGroup(hosts netsim.HostSet) (names []string, members map[string][]sim.HostID) {
	members = map[string][]sim.HostID{}
	for h := range hosts.All() {
		name := r.group(h)
		if name == "" {
			continue
		}
		if members[name] == nil {
			names = append(names, name)
		}
		members[name] = append(members[name], h)
	}
	return names, members
}

// describe names the hosts of a fault.
func (r roster) describe(hosts netsim.HostSet) string {
	names, members := r.byGroup(hosts)
	var present []sim.HostID
	for _, name := range names {
		present = append(present, members[name]...)
	}
	return fmt.Sprintf("%s (%s)", clip(netsim.Hosts(present...).String(), 24), clip(strings.Join(names, ", "), 40))
}

// legend lists hosts by group, with the role that each group starts with.
func (r roster) legend(hosts netsim.HostSet) string {
	names, members := r.byGroup(hosts)
	var parts []string
	for _, name := range names {
		text := netsim.Hosts(members[name]...).String() + " " + name
		role := r[members[name][0]-1].Role
		if role != "" {
			text += " (" + role + ")"
		}
		parts = append(parts, text)
	}
	return strings.Join(parts, "; ")
}

// withHost adds a host to a list that does not have it yet.
func withHost(hosts []sim.HostID, h sim.HostID) []sim.HostID {
	if slices.Contains(hosts, h) {
		return hosts
	}
	return append(hosts, h)
}

// users names each identity after its first host.
func (r roster) users() map[[32]byte]string {
	users := map[[32]byte]string{}
	for i, h := range slices.Backward(r) {
		users[h.Identity] = fmt.Sprintf("the user of host %d", i+1)
	}
	return users
}
