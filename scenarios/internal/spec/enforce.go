package spec

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
)

func (s *Scenario) checkEnforce() error {
	err := conformance.CheckList(s.Enforce)
	if err != nil {
		return fmt.Errorf("%s: %w", conformance.Key, err)
	}
	return nil
}

func enforceSetting(s *Scenario) string {
	return cmp.Or(strings.Join(s.Enforce, ","), conformance.All)
}

func setEnforce(s *Scenario, v string) (err error) {
	s.Enforce, err = conformance.ParseList(v)
	return err
}

// WarnByDefault makes conformance violations warnings, unless the scenario says which rules it enforces. That suits generated runs
// and the repository's regression plans: they test the promises, and were not written to exercise a mechanism.
func (s *Scenario) WarnByDefault() {
	if len(s.Enforce) == 0 {
		s.Enforce = []string{conformance.None}
	}
}
