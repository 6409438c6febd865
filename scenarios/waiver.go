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
		return spec.ShownReason(s.Waive[i])
	case v.Outcome == sim.Vacuous:
		return spec.MissingSubject(s, v.Checker)
	}
	return ""
}

// waiverOf is vacuityWaiver, and also waives durability in a run that is too small for it, unless the scenario asks for it.
// It waives the checkers of a mesh that the scenario lacks, history in a story of external nodes,
// and the checkers that only the abilities of an extension's clients call for.
func (b *builder) waiverOf(v sim.Verdict) string {
	s := &b.scenario
	why := vacuityWaiver(s, v)
	asked := len(s.Steps) == 0 && (s.Durable > 0 || len(s.Placements) > 0)
	if why == "" && v.Checker == "durability" && v.Outcome == sim.Vacuous && !asked {
		return b.tooFewReplicas()
	}
	needsMesh := v.Checker == "overlay" || v.Checker == "conservation"
	if why == "" && v.Outcome == sim.Vacuous && needsMesh && b.hasOnlyLeaves() {
		return "the scenario has no mesh, since at most one host of each space is not a leaf"
	}
	if why == "" && v.Checker == "history" && v.Outcome == sim.Vacuous && b.isExternalStory() {
		return "the scenario has no workload history"
	}
	if why == "" && v.Outcome == sim.Vacuous && slices.Contains(b.addedCheckers, v.Checker) {
		return "no client did what it checks, though one of an extension may"
	}
	return why
}

// tooFewReplicas says that no space has enough replicas for the receipts of a durable write, or returns "" if one has.
func (b *builder) tooFewReplicas() string {
	replicas := make([]int, len(b.layout.spaces))
	most := 0
	for _, h := range b.layout.hosts {
		for _, k := range h.spaces {
			if !spec.Nodeless(h.group) {
				replicas[k]++
				most = max(most, replicas[k])
			}
		}
	}
	receipts := b.scenario.Node.Quorum()
	if most > receipts {
		return ""
	}
	return fmt.Sprintf("a write is durable on %d hosts (node.receipts is %d), and no space has over %d", receipts+1, receipts, most)
}

// hasOnlyLeaves reports whether the scenario has leaves, and no two other honest hosts that could be neighbours.
func (b *builder) hasOnlyLeaves() bool {
	inMesh := make([]int, len(b.layout.spaces))
	hasLeaves := false
	for _, h := range b.layout.hosts {
		switch {
		case spec.Nodeless(h.group) || h.group.Liar != nil:
		case h.group.Leaf && spec.WhyNeverLeaf(&b.scenario, *h.group) == "":
			hasLeaves = true
		default:
			for _, k := range h.spaces {
				inMesh[k]++
			}
		}
	}
	return hasLeaves && slices.Max(inMesh) < 2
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

// turnOffExcuses hands the excuses that a scenario turns off to the run's checkers, each of which knows its own.
func turnOffExcuses(ids []string, running []sim.Checker) {
	for _, c := range running {
		if target, ok := c.(interface{ TurnOff(id string) }); ok {
			for _, id := range ids {
				target.TurnOff(id)
			}
		}
	}
}
