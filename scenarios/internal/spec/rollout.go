package spec

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/input/explicit"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/node/launcher"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// Rollout gives hosts a launcher, which downloads what the developer publishes and runs it from the next boot on. Each
// host begins with its group's build.
type Rollout struct {
	Groups  []string      `yaml:"groups,omitempty"`            // groups whose hosts have a launcher; empty means all groups of honest nodes without then or later
	Check   time.Duration `yaml:"check,omitempty"`             // interval at which a launcher fetches the manifest; 0 means 3s
	Expiry  time.Duration `yaml:"expiry,omitempty"`            // lifetime of a manifest, after half of which the developer signs it again; 0 means 168h
	Size    int           `yaml:"size,omitempty" unit:"bytes"` // bytes of the file that stands in for each artefact; 0 means 40960
	Publish []Publication `yaml:"publish"`                     // what the developer publishes, in the order of time

	OfflineKey bool `yaml:"offline_key,omitempty"` // the root key is never stolen and only appoints the signing keys, which then cannot rotate
}

// Publication is one change of the manifest. It may combine several keys.
type Publication struct {
	At        time.Duration `yaml:"at"`                               // when the static host begins to serve it
	Release   string        `yaml:"release,omitempty"`                // begins the rollout of this release number or build
	Percent   int           `yaml:"percent,omitempty" unit:"percent"` // size of the cohort, which may only grow, and resumes a halted rollout; 0 means 100 with release, and otherwise unchanged
	Halt      bool          `yaml:"halt,omitempty"`                   // no further host starts the release that is being rolled out
	Rollback  string        `yaml:"rollback,omitempty"`               // ends the rollout, and returns every host to this release number or build
	Withdraw  string        `yaml:"withdraw,omitempty"`               // no host may start this release number or build again
	RotateKey bool          `yaml:"rotate_key,omitempty"`             // replaces the developer's signing key
	Minimum   uint8         `yaml:"minimum,omitempty" unit:"release"` // the oldest supported release, once the grace period has passed
	Grace     time.Duration `yaml:"grace,omitempty"`                  // with minimum: length of the grace period

	Zeros explicit.Zeros `yaml:"-"` // the keys that the user set to 0
}

// Limits of a rollout.
const (
	maxPublications = 1000
	minArtefact     = 1 << 10
	minCheck        = 500 * time.Millisecond
	minExpiry       = 4 * time.Second
)

// RolloutOf returns the scenario's rollout with its defaults. The scenario must have one.
func RolloutOf(s *Scenario) Rollout {
	r := *s.Rollout
	r.Check, r.Expiry, r.Size = cmp.Or(r.Check, 3*time.Second), cmp.Or(r.Expiry, 7*24*time.Hour), cmp.Or(r.Size, 40<<10)
	return r
}

// FirstCohort returns the percentage of hosts with which the rollout of a publication's release begins.
func FirstCohort(p Publication) int { return explicit.Or(p.Zeros, "percent", p.Percent, 100) }

// HasLauncher reports whether the hosts of a group have a launcher.
func HasLauncher(s *Scenario, g Group) bool {
	return s.Rollout != nil && whyNoLauncher(g) == "" && (len(s.Rollout.Groups) == 0 || slices.Contains(s.Rollout.Groups, g.Name))
}

// whyNoLauncher returns why a group cannot have launchers, or "" if it can.
func whyNoLauncher(g Group) string {
	switch {
	case Nodeless(&g):
		return "runs no node"
	case g.Liar != nil:
		return "is Byzantine"
	case g.Then != 0 || len(g.Later) > 0:
		return "has then or later, which already fix the release of each boot"
	}
	return ""
}

func (s *Scenario) checkRollout() error {
	if s.Rollout == nil {
		return s.checkNeedsNoRollout()
	}
	r := RolloutOf(s)
	errs := []error{
		InRange("rollout.check", r.Check, minCheck, MaxDuration),
		InRange("rollout.expiry", r.Expiry, minExpiry, 12*MaxDuration),
		InRange("rollout.size", r.Size, minArtefact, launcher.MaxArtefact),
	}
	for i, name := range r.Groups {
		at := itemPath("rollout.groups", i)
		if k := slices.IndexFunc(s.Groups, func(g Group) bool { return g.Name == name }); k < 0 {
			errs = append(errs, fmt.Errorf("%s: %s", at, suggest.Unknown("group", name, GroupNames(s))))
		} else if why := whyNoLauncher(s.Groups[k]); why != "" {
			errs = append(errs, fmt.Errorf("%s: group %q cannot have a launcher, because it %s", at, name, why))
		}
	}
	if len(r.Groups) == 0 && !slices.ContainsFunc(s.Groups, func(g Group) bool { return HasLauncher(s, g) }) {
		errs = append(errs, errors.New("rollout: no group can have a launcher: add a group of honest nodes without then or later"))
	}
	if len(r.Publish) > maxPublications {
		return errors.Join(append(errs, fmt.Errorf("rollout.publish: %d entries exceed the limit of %d", len(r.Publish), maxPublications))...)
	}
	var history publications
	for i, p := range r.Publish {
		if err := history.add(p); err != nil {
			errs = append(errs, fmt.Errorf("%s%w", itemPath("rollout.publish", i), err))
		}
	}
	return errors.Join(errs...)
}

// checkNeedsNoRollout rejects the faults and strategies that attack launchers, in a scenario that has none.
func (s *Scenario) checkNeedsNoRollout() error {
	const fix = "attacks launchers, and the scenario has none: add the key rollout"
	for i, f := range s.Faults {
		if _, ok := f.Spec.(*fault.BadHostingSpec); ok {
			return fmt.Errorf("%s: %s %s", itemPath("faults", i), f.Kind(), fix)
		}
	}
	for i, g := range s.Groups {
		if g.Liar == nil {
			continue
		}
		if _, ok := g.Liar.Spec.(*byzantine.Poisoner); ok {
			return fmt.Errorf("%s.liar: %s %s", itemPath("groups", i), g.Liar.Kind(), fix)
		}
	}
	return nil
}

// publications is what earlier entries of Rollout.Publish require of the next.
type publications struct {
	at        time.Duration
	rolling   bool // a rollout is in progress
	percent   int  // of that rollout; 0 if there is none
	rotations int
	withdrawn []string
}

// add checks the next entry. Its error continues the entry's path.
func (h *publications) add(p Publication) error {
	before := *h
	if p.Release != "" {
		before.percent, h.percent = 0, FirstCohort(p)
		h.rolling = true
	} else if p.Rollback != "" {
		h.rolling, h.percent = false, 0
	} else if h.rolling {
		h.percent = max(h.percent, p.Percent)
	}
	if p.RotateKey {
		h.rotations++
	}
	if p.Withdraw != "" {
		h.withdrawn = append(h.withdrawn, p.Withdraw)
	}
	h.at = max(h.at, p.At)
	switch {
	case p == Publication{At: p.At}:
		return errors.New(": the entry changes nothing: give it release, percent, halt, rollback, withdraw, rotate_key or minimum")
	case p.At >= 0 && p.At < before.at:
		return fmt.Errorf(".at: %v is before an earlier entry's %v: list the entries in the order of time", p.At, before.at)
	case p.Rollback != "" && (p.Release != "" || p.Percent != 0 || p.Halt):
		return errors.New(".rollback: it ends the rollout, so it cannot be combined with release, percent or halt")
	case p.Halt && (p.Release != "" || p.Percent != 0):
		return errors.New(".halt: it cannot be combined with release or percent: give it an entry of its own")
	case p.Halt && !h.rolling:
		return errors.New(".halt: no rollout is in progress: begin one with release")
	case p.Percent != 0 && p.Release == "" && !before.rolling:
		return errors.New(".percent: no rollout is in progress: begin one with release")
	case p.Percent > 0 && p.Percent < before.percent:
		return fmt.Errorf(".percent: a cohort can only grow, and this one is already %d: to take a release back, use rollback", before.percent)
	case slices.Contains(h.withdrawn, p.Release):
		return fmt.Errorf(".release: %s is withdrawn, which is final", p.Release)
	case slices.Contains(h.withdrawn, p.Rollback):
		return fmt.Errorf(".rollback: %s is withdrawn, which is final", p.Rollback)
	case p.RotateKey && h.rotations >= launcher.MaxRotations:
		return fmt.Errorf(".rotate_key: a rollout may rotate its key at most %d times", launcher.MaxRotations-1)
	case p.Grace != 0 && p.Minimum == 0:
		return errors.New(".grace: it applies only with minimum")
	}
	return cmp.Or(InRange(".at", p.At, 0, MaxDuration), InRange(".percent", p.Percent, 0, 100), InRange(".grace", p.Grace, 0, MaxDuration))
}
