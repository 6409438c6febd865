package search

import (
	"fmt"
	"maps"
	"slices"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
)

// Against is the build that some hosts of every run of a search get, as in scenarios.Settings. The zero value is none.
type Against struct {
	Build  string  `json:"build"`
	SHA256 string  `json:"sha256,omitempty"` // that the build must have, as scenarios.PinBuild returns it; empty means any
	Share  float64 `json:"share,omitempty"`
}

// Apply sets up one run.
func (a Against) Apply(s *scenarios.Scenario, set *scenarios.Settings) {
	if set.Against, set.AgainstShare = a.Build, a.Share; a.SHA256 != "" {
		*s = spec.WithPinnedBuilds(*s, map[string]string{a.Build: a.SHA256})
	}
}

// key identifies the mix in the key of a sweep.
func (a Against) key() string { return fmt.Sprintf("against=%s/%.12s/%v", a.Build, a.SHA256, a.Share) }

// withFewerBuilds returns plans in which the default release takes the place of another build: on all hosts of --against,
// on half of them, or in one group.
func withFewerBuilds(p *scenarios.PlanFile) (list []*scenarios.PlanFile) {
	if p.Settings.Against != "" {
		q := *p
		q.Settings.Against, q.Settings.AgainstShare, q.Settings.AgainstHosts = "", 0, netsim.HostSet{}
		list = append(list, withoutPins(&q, p.Settings.Against))
		hosts := slices.DeleteFunc(present(p), func(h netsim.HostID) bool { return !p.Settings.AgainstHosts.Has(h) })
		for _, kept := range [][]netsim.HostID{hosts[:len(hosts)/2], hosts[len(hosts)/2:], hosts} {
			if len(kept) > 0 && len(kept) < p.Settings.AgainstHosts.Len() {
				q := *p
				q.Settings.AgainstHosts = netsim.Hosts(kept...)
				list = append(list, &q)
			}
		}
	}
	for i, g := range p.Scenario.Groups {
		edit := func(build string) {
			q := *p
			q.Scenario.Groups = slices.Clone(p.Scenario.Groups)
			q.Scenario.Groups[i].Build, q.Scenario.Groups[i].Later = build, nil
			list = append(list, withoutPins(&q, spec.Builds(&p.Scenario, g)...))
		}
		if g.Build != "" {
			edit("")
		}
		if len(g.Later) > 0 {
			edit(g.Build)
		}
	}
	return list
}

// withoutPins removes from a plan the hashes of those of the builds that neither a group nor --against names any more.
func withoutPins(p *scenarios.PlanFile, builds ...string) *scenarios.PlanFile {
	pins := maps.Clone(p.Scenario.PinnedBuilds())
	for _, name := range builds {
		runs := func(g scenarios.Group) bool { return slices.Contains(spec.Builds(&p.Scenario, g), name) }
		if name != p.Settings.Against && !slices.ContainsFunc(p.Scenario.Groups, runs) {
			delete(pins, name)
		}
	}
	p.Scenario = spec.WithPinnedBuilds(p.Scenario, pins)
	return p
}
