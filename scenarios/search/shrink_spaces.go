package search

import (
	"encoding/hex"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// keepSpaces removes all spaces but some, with their scripts and the hosts that have no other. It returns nil if a remaining host
// would get other spaces than it had, since its requests could then fail on a correct node.
func (s *shrinker) keepSpaces(p *scenarios.PlanFile, kept []int) *scenarios.PlanFile {
	before, err := p.Stage()
	if err != nil || len(kept) == 0 {
		return nil
	}
	left := make([][]int, len(before.Hosts)) // by host, as indices into kept
	var hosts netsim.HostSet
	for i, h := range before.Hosts {
		for _, space := range h.Spaces {
			if k := slices.Index(kept, space); k >= 0 {
				left[i] = append(left[i], k)
			}
		}
		if s.scripted() && len(left[i]) > 0 && !slices.Contains(kept, h.Spaces[0]) { // steps and assertions use it by default
			return nil
		}
		if !h.Absent && !h.Nodeless && (len(left[i]) > 0 || len(h.Spaces) == 0) {
			hosts.Add(sim.HostID(i + 1))
		}
	}
	q := keepHosts(p, hosts, s.servers)
	if q == nil {
		return nil
	}
	var removed []string
	for k, space := range before.Spaces {
		if !slices.Contains(kept, k) {
			removed = append(removed, space.Name)
		}
	}
	q.Scenario = withoutSpaces(q.Scenario, removed)
	unscripted := *q // the scripts still have the old ids
	unscripted.Plan.Scripts = nil
	after, err := unscripted.Stage()
	if err != nil {
		return nil
	}
	for h := range hosts.All() {
		if !slices.Equal(after.Hosts[h-1].Spaces, left[h-1]) {
			return nil
		}
	}
	q.Plan.Scripts = scriptsInSpaces(q.Plan.Scripts, before.Spaces, after.Spaces)
	return dropBrokenTrace(p, q)
}

func withoutSpaces(s scenarios.Scenario, removed []string) scenarios.Scenario {
	isRemoved := func(name string) bool { return slices.Contains(removed, name) }
	without := func(names []string) []string { return slices.DeleteFunc(slices.Clone(names), isRemoved) }
	s.Spaces = without(s.Spaces)
	s.Groups = slices.Clone(s.Groups)
	for i, g := range s.Groups {
		s.Groups[i].Spaces, s.Groups[i].Beside = without(g.Spaces), without(g.Beside)
	}
	s.Charters = slices.DeleteFunc(slices.Clone(s.Charters), func(c scenarios.Charter) bool { return isRemoved(c.Space) })
	s.Placements = slices.DeleteFunc(slices.Clone(s.Placements), func(p scenarios.Placement) bool { return isRemoved(p.Space) })
	return s
}

// scriptsInSpaces drops the scripts that name a removed space, and gives the others the new ids. An id depends on the spaces before it.
func scriptsInSpaces(scripts []sim.Script, before, after []scenarios.StageSpace) []sim.Script {
	scripts = slices.Clone(scripts)
	var oldAndNew []string
	for _, space := range before {
		id := hex.EncodeToString(space.ID[:])
		if k := slices.IndexFunc(after, func(other scenarios.StageSpace) bool { return other.Name == space.Name }); k >= 0 {
			oldAndNew = append(oldAndNew, id, hex.EncodeToString(after[k].ID[:]))
			continue
		}
		scripts = slices.DeleteFunc(scripts, func(s sim.Script) bool {
			return slices.ContainsFunc(s.Args, func(a sim.Arg) bool {
				return strings.Contains(a.Value, id) || a.Name == "space" && a.Value == space.Name // a step has the name
			})
		})
	}
	newIDs := strings.NewReplacer(oldAndNew...)
	for i := range scripts {
		scripts[i].Args = slices.Clone(scripts[i].Args)
		for k, a := range scripts[i].Args {
			scripts[i].Args[k].Value = newIDs.Replace(a.Value)
		}
	}
	return scripts
}
