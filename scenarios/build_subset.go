package scenarios

import (
	"fmt"
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// absent is the Seat.Liar of a host that does not take part. Everything else is generated as if it did, so that leaving a
// host out changes no other host's identity or location, nor the fate of any packet.
const absent = "absent"

// idleProcess ignores all input.
type idleProcess struct{}

func (idleProcess) Step(step.Now, step.Input, *step.Effects) {}
func (idleProcess) Inspect(string) []byte                    { return nil }

// markAbsent marks the hosts that are not in set.Hosts.
func (c *layout) markAbsent(set *Settings) error {
	if set.Hosts.IsZero() {
		return nil
	}
	if top := set.Hosts.Max(); int(top) > len(c.hosts) {
		return fmt.Errorf("hosts: there is no host %d", top)
	}
	for i := range c.hosts {
		c.hosts[i].absent = !set.Hosts.Has(c.hosts[i].host)
	}
	return nil
}

// presentContacts removes the absent hosts from a host's contacts, and refills the list with other hosts of the space in a
// random order specific to that host.
func (c *layout) presentContacts(m *hostInfo, sp *space, chosen []step.Addr, seed sim.Seed) []step.Addr {
	gone := func(h sim.HostID) bool { return c.hosts[h-1].absent }
	if !slices.ContainsFunc(sp.hosts, gone) {
		return chosen
	}
	kept := slices.DeleteFunc(chosen, func(a step.Addr) bool {
		return slices.ContainsFunc(sp.hosts, func(h sim.HostID) bool { return gone(h) && sim.AddrOf(h) == a })
	})
	for _, k := range seed.Stream(fmt.Sprintf("contacts/%d/%s", m.host, sp.name)).Perm(len(sp.hosts)) {
		h := sp.hosts[k]
		if len(kept) < contacts && !gone(h) && h != m.host && !slices.Contains(kept, sim.AddrOf(h)) {
			kept = append(kept, sim.AddrOf(h))
		}
	}
	return kept
}
