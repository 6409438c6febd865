package scenarios

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// Charter is what the genesis of a space lays down about rights (SEC-1). A space without one has strong removal and no delegation.
type Charter struct {
	Space      string `yaml:"space"`
	Resolver   string `yaml:"resolver,omitempty"`   // of revokes that void each other: strong-removal (the default), seniority or power
	Delegation bool   `yaml:"delegation,omitempty"` // admins make and remove admins, as owners do
}

// resolvers are their names, by number.
func resolvers() []string {
	return []string{op.StrongRemoval.String(), op.Seniority.String(), op.Power.String()}
}

// charterBounds finds what is wrong with the charters.
func (s *Scenario) charterBounds() error {
	for i, c := range s.Charters {
		switch {
		case !slices.Contains(s.Spaces, c.Space):
			return fmt.Errorf("charters[%d].space: the scenario has no space %q; there are %s", i, c.Space, strings.Join(s.Spaces, ", "))
		case slices.ContainsFunc(s.Charters[:i], func(o Charter) bool { return o.Space == c.Space }):
			return fmt.Errorf("charters[%d].space: %s has a charter already; leave one out", i, c.Space)
		case c.Resolver != "" && !slices.Contains(resolvers(), c.Resolver):
			return fmt.Errorf("charters[%d].resolver: %q is none of %s", i, c.Resolver, strings.Join(resolvers(), ", "))
		}
	}
	return nil
}

// charter is that of a space, as its genesis has it.
func (s *Scenario) charter(space string) op.Charter {
	for _, c := range s.Charters {
		if c.Space == space {
			return op.Charter{Resolver: op.Resolver(max(0, slices.Index(resolvers(), c.Resolver))), Delegation: c.Delegation}
		}
	}
	return op.Charter{}
}
