package spec

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/quantity"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// Charter holds the rights settings in a space's genesis operation (SEC-1). A space without one uses strong removal and no
// delegation.
type Charter struct {
	Space      string `yaml:"space"`                        // name of the space; required
	Resolver   string `yaml:"resolver,omitempty"`           // rule for mutual revocations: strong-removal, seniority or power; empty means strong-removal
	Delegation bool   `yaml:"delegation,omitempty"`         // admins may add and remove admins, as owners may
	Sealed     string `yaml:"sealed,omitempty"`             // encrypts bodies, and says whether a new member reads the history too or only later writes: shared or joined
	Quota      uint64 `yaml:"quota,omitempty" unit:"bytes"` // bytes that anyone but an owner may write; each epoch adds as many
	Version    uint8  `yaml:"version,omitempty"`            // of the rules: 1; 2, which needs node release 5; or 3, which needs 6; 0 means the newest that every host knows

	Retention time.Duration `yaml:"retention,omitempty"` // for how long what was deleted can be restored; needs version 3; 0 means 30 days

	Timekeepers []string `yaml:"timekeepers,omitempty"` // groups of beacons; grants expire by the median time of those that replicate the space
}

// LeastVersion returns the oldest version to which a charter can fall back for the sake of older nodes.
func LeastVersion(c Charter) op.CharterVersion {
	switch {
	case c.Version != 0:
		return op.CharterVersion(c.Version - 1)
	case c.Retention != 0:
		return op.CharterV3
	case c.Quota != 0 && c.Sealed != "":
		return op.CharterV2
	}
	return op.CharterV1
}

// Resolvers returns the values of Charter.Resolver, indexed by op.Resolver.
func Resolvers() []string {
	return []string{op.StrongRemoval.String(), op.Seniority.String(), op.Power.String()}
}

// Secrecies returns the values of Charter.Sealed, indexed by op.Secrecy.
func Secrecies() []string { return []string{"", op.SharedHistory.String(), op.JoinedHistory.String()} }

// MayOpen reports whether a host of a group may replicate or fetch a space, at any size and seed.
func MayOpen(s *Scenario, g Group, space string) bool {
	replicates := len(g.Spaces) == 0 || slices.Contains(g.Spaces, space) || slices.Contains(g.Beside, space)
	fetches := s.Node.Shelf > 0
	return !Nodeless(&g) && (replicates || fetches)
}

// plaintextReader names a workload or group that needs to read the bodies of a space without a key, or returns "".
func (s *Scenario) plaintextReader(space string) string {
	for _, w := range s.Work {
		if workload.NeedsPlaintext(w.Spec) {
			return "workload " + w.Kind()
		}
	}
	for _, g := range s.Groups {
		if MayOpen(s, g, space) && (OldestRelease(s, g) == 1 || g.Keeper) {
			return "group " + g.Name + " (keeper, or node release 1)"
		}
	}
	return ""
}

func (s *Scenario) checkCharters() error {
	hasKeepers := slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Keeper })
	for i, w := range s.Work {
		if p, ok := w.Spec.(*workload.Passes); ok && p.Policies && hasKeepers {
			return fmt.Errorf("work[%d].policies: keepers lack the operation bodies needed to evaluate a policy; remove one of the two", i)
		}
	}
	for i, c := range s.Charters {
		at := fmt.Sprintf("charters[%d]", i)
		switch {
		case !slices.Contains(s.Spaces, c.Space):
			return fmt.Errorf("%s.space: the scenario has no space %q; it has %s", at, c.Space, strings.Join(s.Spaces, ", "))
		case slices.ContainsFunc(s.Charters[:i], func(o Charter) bool { return o.Space == c.Space }):
			return fmt.Errorf("%s.space: %s has a charter already; remove one", at, c.Space)
		case c.Resolver != "" && !slices.Contains(Resolvers(), c.Resolver):
			return NotOneOf(at+".resolver", c.Resolver, Resolvers())
		case !slices.Contains(Secrecies(), c.Sealed):
			return NotOneOf(at+".sealed", c.Sealed, Secrecies()[1:])
		case slices.ContainsFunc(c.Timekeepers, func(name string) bool { return !IsFullBeaconGroup(s, name) }):
			return fmt.Errorf("%s.timekeepers: name groups with beacon: true and without keeper", at)
		case c.Quota != 0 && hasKeepers:
			return fmt.Errorf("%s.quota: keepers lack the operation bodies needed to count bytes; remove one of the two", at)
		case c.Version > op.CharterV3.Number():
			return fmt.Errorf("%s.version: there is no version %d; the newest is %d", at, c.Version, op.CharterV3.Number())
		case c.Quota != 0 && c.Sealed != "" && c.Version == op.CharterV1.Number():
			return fmt.Errorf("%s.quota: under version 1, key shares would use it up in a sealed space; remove quota, sealed or version", at)
		case c.Retention != 0 && (c.Retention < time.Second || c.Retention > op.MaxRetention):
			return fmt.Errorf("%s.retention: %v is not between 1s and %v", at, c.Retention, op.MaxRetention)
		case c.Retention != 0 && LeastVersion(c) < op.CharterV3:
			return fmt.Errorf("%s.retention: version %d has no trash; remove retention or version", at, c.Version)
		case c.Sealed != "" && s.plaintextReader(c.Space) != "":
			return fmt.Errorf("%s.sealed: %s does not support sealed spaces; remove one of the two", at, s.plaintextReader(c.Space))
		}
	}
	return nil
}

// IsFullBeaconGroup reports whether the named group consists of beacons that store whole spaces.
func IsFullBeaconGroup(s *Scenario, name string) bool {
	return slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Name == name && g.Beacon && !g.Keeper })
}

// setSealed gives every space one mode of secrecy.
func setSealed(s *Scenario, v string) error {
	if on, err := quantity.Bool(v); err == nil && !on {
		v = "off"
	}
	if v != "off" && !slices.Contains(Secrecies()[1:], v) {
		return fmt.Errorf("%q must be shared, joined or off", v)
	}
	s.Charters = slices.Clone(s.Charters)
	for _, space := range s.Spaces {
		if !slices.ContainsFunc(s.Charters, func(c Charter) bool { return c.Space == space }) {
			s.Charters = append(s.Charters, Charter{Space: space})
		}
	}
	for i := range s.Charters {
		s.Charters[i].Sealed = strings.TrimSuffix(v, "off")
	}
	return nil
}
