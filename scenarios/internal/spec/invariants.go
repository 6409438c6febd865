package spec

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/script"
)

// ChecksKey is the key of --set that says which of a story's steps and assertions count. A story's claims are written
// for its own faults and size, so ci and sweep set it when they change those. As a setting it is stored in the plan.
const ChecksKey = "checks"

// The values of ChecksKey.
const (
	checkAll        = "all"
	checkInvariants = "invariants"
)

func hasClaims(s *Scenario) bool { return len(s.Steps)+len(s.Assert) > 0 }

// checkChecks only validates the value: the builder reads it from Settings.Set.
func checkChecks(_ *Scenario, v string) error {
	if v != checkAll && v != checkInvariants {
		return fmt.Errorf("%q must be %s or %s", v, checkAll, checkInvariants)
	}
	return nil
}

// ChecksOnlyInvariants reports whether only the checkers and the invariant assertions count under these overrides.
func ChecksOnlyInvariants(set map[string]string) bool { return set[ChecksKey] == checkInvariants }

// Claims counts a story's steps and assertions.
type Claims struct{ Steps, Assertions int }

// IsZero reports whether there are none.
func (c Claims) IsZero() bool { return c == Claims{} }

// VariableClaims counts the claims that do not apply to a variation of the scenario: the steps' results, and the
// assertions that are not invariants. A scenario that expects one of them to fail keeps them all.
func VariableClaims(s *Scenario) (c Claims) {
	if ExpectsFailedClaim(s) {
		return c
	}
	c.Steps = script.CountRequests(s.Steps)
	for _, a := range s.Assert {
		if !a.Invariant {
			c.Assertions++
		}
	}
	return c
}

// ExpectsFailedClaim reports whether the scenario expects a step or an assertion to fail.
func ExpectsFailedClaim(s *Scenario) bool {
	return slices.ContainsFunc(s.Expect, func(e string) bool {
		return slices.Contains(results.ScriptCheckers(), strings.TrimPrefix(e, "fail "))
	})
}

// GeneratedAbout is the description of every generated scenario, by which its stored plans are recognised.
const GeneratedAbout = "A randomly generated scenario."

// ForVariation returns the overrides for a run that varies the scenario. It keeps a value of ChecksKey that set has.
func (s *Scenario) ForVariation(set map[string]string) map[string]string {
	if VariableClaims(s).IsZero() {
		return set
	}
	varied := map[string]string{ChecksKey: checkInvariants}
	maps.Copy(varied, set)
	return varied
}

// HasFixedSize reports whether every group has a count, so that the scenario runs with one number of nodes only.
func HasFixedSize(s *Scenario) bool {
	return !slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Count == 0 && !IsEmpty(g) })
}
