package scenarios

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/latencyfile"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// maxNetworkAttempts is the number of networks generated before a trace's latency bounds are declared unreachable.
const maxNetworkAttempts = 1000

// network places the hosts at their group's site, or else at random. It retries until the latencies between a trace's writers are within its bounds.
func (b *builder) network(nodes int) (*netsim.Network, error) {
	r := sim.Seed(b.settings.Seed).Stream("network")
	seed := b.settings.Seed
	for range maxNetworkAttempts {
		if err := checkStop(&b.settings); err != nil {
			return nil, err
		}
		net, err := newNetwork(&b.scenario, nodes, b.nativeHosts(), seed, b.settings.Luck, b.latency)
		if err != nil {
			return nil, fmt.Errorf("network: %w", err)
		}
		if err := b.placeGroups(net); err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(b.scenario.Work, func(w Work) bool { return b.writersOutOfRange(w, net) }) {
			return net, b.setRates(net)
		}
		seed = r.Uint64()
	}
	return nil, fmt.Errorf("work: trace: near, far: none of %d random networks puts the writers that far apart", maxNetworkAttempts)
}

// nativeHosts returns the hosts that are servers rather than tabs.
func (b *builder) nativeHosts() (hosts netsim.HostSet) {
	for k := range b.layout.hosts {
		if m := &b.layout.hosts[k]; m.group.Beacon || spec.Nodeless(m.group) {
			hosts.Add(m.host)
		}
	}
	return hosts
}

// placeGroups moves the hosts of each group that names a site.
func (b *builder) placeGroups(net *netsim.Network) error {
	var errs []error
	for i, g := range b.scenario.Groups {
		if g.Site == "" {
			continue
		}
		site, err := b.findSite(net, g.Site)
		if err != nil {
			errs = append(errs, fmt.Errorf("groups[%d].site: %w", i, err))
			continue
		}
		var hosts netsim.HostSet
		for k := range b.layout.hosts {
			if m := &b.layout.hosts[k]; m.groupIndex == i {
				hosts.Add(m.host)
			}
		}
		errs = append(errs, net.Place(hosts, site))
	}
	return errors.Join(errs...)
}

// sitesOf returns the sites that a scenario may name.
func (b *builder) sitesOf(net *netsim.Network) []string {
	if b.scenario.Network.Kind == "fixed" {
		return nil
	}
	return net.SiteNames()
}

// findSite returns the network's spelling of a site.
func (b *builder) findSite(net *netsim.Network, name string) (string, error) {
	sites := b.sitesOf(net)
	site := yamlfile.Match(name, sites)
	switch {
	case sites == nil:
		return "", errors.New("this network has no sites; use kind: regions, or kind: matrix with a file")
	case site == "":
		return "", errors.New(unknownSite(name, sites))
	}
	return site, nil
}

// maxSitesListed limits the choices that an error lists.
const maxSitesListed = 50

func unknownSite(name string, sites []string) string {
	if len(sites) <= maxSitesListed {
		return suggest.Unknown("site", name, sites)
	}
	return fmt.Sprintf("unknown site %q%s; the choices are %s and %d more", name, suggest.Hint(name, sites),
		strings.Join(sites[:maxSitesListed], ", "), len(sites)-maxSitesListed)
}

// writersOutOfRange reports whether w is a trace with two writers that are too near to or too far from each other.
func (b *builder) writersOutOfRange(w Work, net *netsim.Network) bool {
	t, ok := w.Spec.(*workload.Trace)
	if !ok {
		return false
	}
	var hosts []sim.HostID
	for _, g := range t.Writers {
		for _, s := range b.layout.workloadHosts()[g] {
			hosts = append(hosts, s.Host)
		}
	}
	for _, x := range hosts {
		for _, y := range hosts {
			if x == y {
				continue
			}
			if d := effectiveLatency(net, x, y); d < t.Near || t.Far > 0 && d > t.Far {
				return true
			}
		}
	}
	return false
}

// effectiveLatency returns the lowest latency from x to y, directly or via one other host. Measured latencies do not obey
// the triangle inequality, and every node forwards the operations that it learns.
func effectiveLatency(net *netsim.Network, x, y sim.HostID) time.Duration {
	d := net.Latency(x, y)
	for via := sim.HostID(1); int(via) <= net.Hosts(); via++ {
		if via != x && via != y {
			d = min(d, net.Latency(x, via)+net.Latency(via, y))
		}
	}
	return d
}

func newNetwork(s *Scenario, hosts int, native netsim.HostSet, seed, luck uint64, measured *latencyfile.File) (*netsim.Network, error) {
	n := &s.Network
	c := netsim.Config{Seed: seed, Luck: luck, Hosts: hosts, NAT: n.NAT, Jitter: n.Jitter, JitterTime: n.JitterTime, Loss: n.Loss, Dup: n.Duplicate, Reorder: n.Reorder}
	switch n.Kind {
	case "regions":
		c.Sites, c.SiteBandwidth = netsim.Regions(), n.Bandwidth
	case "fixed":
		c.Sites = netsim.Fixed(n.Latency)
		if n.Bandwidth {
			c.Up, c.Down = float64(spec.DefaultUp), float64(spec.DefaultDown)
		}
	case "lognormal":
		c.Pairs = netsim.PersonalDevices()
	case "matrix":
		if measured == nil {
			c.Pairs = netsim.PersonalDevices()
		} else {
			c.Sites = measured.Sites
		}
	default:
		return nil, spec.NotOneOf("kind", n.Kind, spec.NetworkKinds())
	}
	if spec.HasRates(s) || n.Congestion {
		c.Queue, c.Header = 1<<20, 48
	}
	c.Congestion = spec.CongestionOf(n)
	c.Native = &native
	c.TabTimeout = n.TabTimeout
	c.BurstyDownlinks = n.Downlinks != spec.StrictDownlinks
	c.Packets = spec.CarriesPackets(n)
	c.SharedWindow = n.SharesWindow()
	return netsim.New(c)
}
