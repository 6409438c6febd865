package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// Charter is what the genesis of a space lays down about rights (SEC-1). A space without one has strong removal and no delegation.
type Charter struct {
	Space      string `yaml:"space"`
	Resolver   string `yaml:"resolver,omitempty"`   // of revokes that void each other: strong-removal (the default), seniority or power
	Delegation bool   `yaml:"delegation,omitempty"` // admins make and remove admins, as owners do
	Sealed     string `yaml:"sealed,omitempty"`     // bodies are encrypted, and who joins reads the history too (shared) or only what follows (joined)
	Quota      uint64 `yaml:"quota,omitempty"`      // bytes that anybody but an owner may write, and as many more with each epoch

	Timekeepers []string `yaml:"timekeepers,omitempty"` // groups of beacons: passes lapse by the median of those that hold the space
}

// resolvers are their names, by number.
func resolvers() []string {
	return []string{op.StrongRemoval.String(), op.Seniority.String(), op.Power.String()}
}

// secrecies are their names, by number.
func secrecies() []string { return []string{"", op.SharedHistory.String(), op.JoinedHistory.String()} }

// needsPlain names something of the scenario that reads bodies without a key, or is empty.
func (s *Scenario) needsPlain() string {
	for _, w := range s.Work {
		switch w.Spec.(type) {
		case *workload.Compute, *workload.Quorum, *workload.Across:
			return "work of kind " + w.Kind()
		}
	}
	for _, g := range s.Groups {
		if s.kernel(g) == 1 || g.Then == 1 || g.Keeper {
			return "group " + g.Name + ", of keepers or of kernel 1,"
		}
	}
	return ""
}

// charterBounds finds what is wrong with the charters.
func (s *Scenario) charterBounds() error {
	for i, w := range s.Work {
		if p, ok := w.Spec.(*workload.Passes); ok && p.Policies && slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Keeper }) {
			return fmt.Errorf("work[%d].policies: keepers have too few bodies to judge by a policy; leave one of the two out", i)
		}
	}
	for i, c := range s.Charters {
		switch {
		case !slices.Contains(s.Spaces, c.Space):
			return fmt.Errorf("charters[%d].space: the scenario has no space %q; there are %s", i, c.Space, strings.Join(s.Spaces, ", "))
		case slices.ContainsFunc(s.Charters[:i], func(o Charter) bool { return o.Space == c.Space }):
			return fmt.Errorf("charters[%d].space: %s has a charter already; leave one out", i, c.Space)
		case c.Resolver != "" && !slices.Contains(resolvers(), c.Resolver):
			return fmt.Errorf("charters[%d].resolver: %q is none of %s", i, c.Resolver, strings.Join(resolvers(), ", "))
		case !slices.Contains(secrecies(), c.Sealed):
			return fmt.Errorf("charters[%d].sealed: %q is none of %s", i, c.Sealed, strings.Join(secrecies()[1:], ", "))
		case slices.ContainsFunc(c.Timekeepers, func(name string) bool {
			return !slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Name == name && g.Beacon && !g.Keeper })
		}):
			return fmt.Errorf("charters[%d].timekeepers: name groups with beacon: true and without keeper", i)
		case c.Quota != 0 && slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Keeper }):
			return fmt.Errorf("charters[%d].quota: keepers have too few bodies to count bytes; leave one of the two out", i)
		case c.Quota != 0 && c.Sealed != "":
			return fmt.Errorf("charters[%d].quota: key shares would spend it in a sealed space; leave out quota or sealed", i)
		case c.Sealed != "" && s.needsPlain() != "":
			return fmt.Errorf("charters[%d].sealed: %s cannot do with sealed spaces; leave one of the two out", i, s.needsPlain())
		}
	}
	return nil
}

// charter is that of a space whose hosts are known, as its genesis has it.
func (s *Scenario) charter(all *cast, space int) op.Charter {
	i := slices.IndexFunc(s.Charters, func(c Charter) bool { return c.Space == s.Spaces[space] })
	if i < 0 {
		return op.Charter{}
	}
	c := s.Charters[i]
	made := op.Charter{Resolver: op.Resolver(max(0, slices.Index(resolvers(), c.Resolver))), Delegation: c.Delegation, Secrecy: op.Secrecy(slices.Index(secrecies(), c.Sealed)), Quota: c.Quota}
	for _, h := range all.spaces[space].hosts { // which ascend by identity
		if m := &all.members[h-1]; slices.Contains(c.Timekeepers, m.group.Name) {
			made.Timekeepers = append(made.Timekeepers, m.identity)
		}
	}
	return made
}

func (s *Scenario) keepsTime(g *Group) bool {
	return slices.ContainsFunc(s.Charters, func(c Charter) bool { return slices.Contains(c.Timekeepers, g.Name) })
}
