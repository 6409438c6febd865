package scenarios

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/lifegraph-os/lgos-sim/internal/input/latencyfile"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/internal/input/yamlfile"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// recordDefaultRates writes into the scenario what Network.Bandwidth means on a lognormal or measured network. In the plans
// of v0.1 and v0.2 it meant no rates there, so a plan has only those that it records.
func (b *builder) recordDefaultRates() {
	n := &b.scenario.Network
	switch {
	case !n.Bandwidth || n.Kind == "regions" || n.Kind == "fixed":
	case b.latency != nil && len(b.latency.Rates) > 0:
		n.FileRates = true
	default:
		n.Up = cmp.Or(n.Up, spec.DefaultUp)
		n.Down = cmp.Or(n.Down, spec.DefaultDown)
	}
}

// recordDownlinks writes the model of downlinks into a scenario in which it matters.
func (b *builder) recordDownlinks() {
	if n := &b.scenario.Network; n.Congestion && spec.HasRates(&b.scenario) {
		n.Downlinks = cmp.Or(n.Downlinks, spec.StrictDownlinks)
	}
}

// setRates gives the placed hosts and the links their rates. A host's are the first that are set among those of its group,
// its site in Scenario.Rates, the network, and its site in the latency file.
func (b *builder) setRates(net *netsim.Network) error {
	s := &b.scenario
	if !spec.HasRates(s) {
		return nil
	}
	var errs []error
	ofSite := map[string]Rate{}
	for i, r := range s.Rates {
		if r.Site == "" {
			errs = append(errs, b.limitLink(net, i))
			continue
		}
		site, err := b.findSite(net, r.Site)
		if err != nil {
			errs = append(errs, fmt.Errorf("rates[%d].site: %w", i, err))
		}
		ofSite[site] = Rate{Up: cmp.Or(r.Up, ofSite[site].Up), Down: cmp.Or(r.Down, ofSite[site].Down)}
	}
	ofFile, err := b.fileRates()
	if err != nil {
		return err
	}
	for k := range b.layout.hosts {
		m := &b.layout.hosts[k]
		group, site := &s.Groups[m.groupIndex], net.Site(m.host)
		up := cmp.Or(group.Up, ofSite[site].Up, s.Network.Up, ofFile[site].Up)
		down := cmp.Or(group.Down, ofSite[site].Down, s.Network.Down, ofFile[site].Down)
		errs = append(errs, net.SetRates(m.host, float64(up), float64(down)))
	}
	return errors.Join(errs...)
}

// fileRates returns the rates of each site of the latency file, if the scenario asks for them.
func (b *builder) fileRates() (map[string]Rate, error) {
	if !b.scenario.Network.FileRates || b.latency == nil {
		return nil, nil
	}
	rates := map[string]Rate{}
	for _, site := range b.latency.Sites.Names {
		up, down, err := latencyfile.ParseRates(b.latency.Rates[site])
		if err != nil {
			return nil, fmt.Errorf("network.file: cannot read %s: %w", b.scenario.Network.File, err)
		}
		rates[site] = Rate{Up: cmp.Or(BitRate(up), spec.DefaultUp), Down: cmp.Or(BitRate(down), spec.DefaultDown)}
	}
	return rates, nil
}

// limitLink applies an entry of Scenario.Rates that names a link.
func (b *builder) limitLink(net *netsim.Network, i int) error {
	r := b.scenario.Rates[i]
	var ends [2]netsim.HostSet
	for k, name := range r.Link {
		hosts, err := b.linkEnd(net, name)
		if err != nil {
			return fmt.Errorf("rates[%d].link[%d]: %w", i, k, err)
		}
		ends[k] = hosts
	}
	return errors.Join(net.LimitPairs(ends[1], ends[0], float64(r.Down)), net.LimitPairs(ends[0], ends[1], float64(r.Up)))
}

// linkEnd returns the hosts that a name stands for: a group, or else a site, or else a host number.
func (b *builder) linkEnd(net *netsim.Network, name string) (hosts netsim.HostSet, err error) {
	groups := spec.GroupNames(&b.scenario)
	isGroup, site := slices.Contains(groups, name), yamlfile.Match(name, b.sitesOf(net))
	if !isGroup && site == "" {
		number, err := strconv.Atoi(name)
		if err != nil || number < 1 || number > net.Hosts() {
			return hosts, fmt.Errorf("%q is not a group, a site or a host number in 1..%d%s", name, net.Hosts(),
				suggest.Hint(name, append(groups, b.sitesOf(net)...)))
		}
		return netsim.Hosts(netsim.HostID(number)), nil
	}
	for k := range b.layout.hosts {
		m := &b.layout.hosts[k]
		if isGroup && b.scenario.Groups[m.groupIndex].Name == name || !isGroup && net.Site(m.host) == site {
			hosts.Add(m.host)
		}
	}
	return hosts, nil
}
