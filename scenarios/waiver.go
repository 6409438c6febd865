package scenarios

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// vacuityWaiver returns why a checker is allowed to have nothing to check, or "" if it is not.
func vacuityWaiver(s *Scenario, v sim.Verdict) string {
	i := slices.IndexFunc(s.Waive, func(w Waiver) bool { return w.Checker == v.Checker && w.Property == "" })
	switch {
	case i >= 0 && s.Waive[i].Why != "":
		return s.Waive[i].Why
	case v.Outcome == sim.Vacuous:
		return spec.MissingSubject(s, v.Checker)
	}
	return ""
}

// waivable is a checker whose conformance properties can be waived.
type waivable interface{ Waive(id, why string) }

// waiveProperties validates the waivers that name a property and hands them to the run's checkers. A waiver for a
// checker that does not join this run is valid and has no effect.
func waiveProperties(waivers []Waiver, running []sim.Checker) error {
	for i, w := range waivers {
		if w.Property == "" {
			continue
		}
		id, err := waivedProperty(w)
		if err != nil {
			return fmt.Errorf("waive[%d]: %w", i, err)
		}
		for _, c := range running {
			if target, ok := c.(waivable); ok && c.Name() == w.Checker {
				target.Waive(id, w.Why)
			}
		}
	}
	return nil
}

// waivedProperty returns the id of the property that a waiver names, with or without its checker's name in front.
func waivedProperty(w Waiver) (string, error) {
	if names := checkers.Names(); !slices.Contains(names, w.Checker) {
		return "", fmt.Errorf("there is no checker %q; the checkers are %s", w.Checker, strings.Join(names, ", "))
	}
	prefix := w.Checker + "/"
	id := prefix + strings.TrimPrefix(w.Property, prefix)
	var known []string
	for _, p := range checkers.Properties() {
		switch {
		case p.Checker() != w.Checker:
		case p.ID != id:
			known = append(known, fmt.Sprintf("%s (%s)", strings.TrimPrefix(p.ID, prefix), p.Class))
		case p.Class != sim.Conformance:
			return "", fmt.Errorf("%s is a %s property, a promise to users; only a conformance property can be waived", id, p.Class)
		case strings.TrimSpace(w.Why) == "":
			return "", errors.New("a waiver of " + id + " must say why")
		default:
			return id, nil
		}
	}
	return "", fmt.Errorf("checker %s has no property %q; its properties are %s", w.Checker, w.Property, strings.Join(known, ", "))
}
