package generate

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
)

// A focused run has a few hosts, one theme and one or two patterns. The theme says what users work on, and the patterns when they
// do so and what happens to them meanwhile. Its kinds declare their needs as in any generated run, so it too stays within what LGOS
// promises.

// FocusedVersion is the first version of the generator that has focused runs.
const FocusedVersion = 6

// focusedDraft is a focused scenario in the making.
type focusedDraft struct {
	*draft
	theme      *theme
	patterns   []pattern
	focus      *workload.Focus
	hostCounts []int                  // from which the run chooses its size, unless its kinds need more
	adminOneIn int                    // of the further people
	charter    uint8                  // the version of the spaces' rules, or 0 for the newest that all hosts know
	wipesDisk  bool                   // a pattern may wipe a disk, since no kind does
	finish     []func(*spec.Scenario) // what the theme does once the hosts are known
}

// Focused generates a run of a theme, which must be one of the version's Themes. It also returns the names of the run's patterns.
func Focused(d needs.Dice, version int, themeName string) (s spec.Scenario, patterns []string) {
	const maxDraws = 1000 // the rarest choice of a strategy fits about one draw in ten
	t := themeNamed(themeName)
	drawn := drawPatterns(d, version, t)
	for _, p := range drawn {
		patterns = append(patterns, p.name)
	}
	strategy := t.drawStrategy(d) // before the draws, or those that need many hosts would be rare
	for range maxDraws {
		x := &focusedDraft{draft: newDraft(d, version), theme: t, patterns: drawn, hostCounts: []int{2, 3, 3, 3, 4, 4, 4, 5, 6}, adminOneIn: 3}
		s, fits := x.draw(strategy)
		if fits {
			return s, patterns
		}
	}
	panic(fmt.Sprintf("the theme %s with the strategy %q fits no %d hosts", themeName, strategy, maxFocusedHosts))
}

// draw returns a scenario, unless its kinds conflict or need too many hosts.
func (x *focusedDraft) draw(strategy string) (s spec.Scenario, fits bool) {
	x.compact, x.People = true, 1
	x.Duration = x.Time("duration", 12*time.Second, 20*time.Second)
	if x.OneIn("slow", 6) { // links time out and timers expire between the moves; idle time costs little
		x.Duration *= 3
	}
	x.focus = &workload.Focus{Operations: x.Int("moves", 8, 24)}
	if strategy != "" && !x.addThemeStrategy(strategy) {
		return s, false
	}
	x.theme.add(x)
	x.addRequiredWork()
	if x.conflicts() {
		return s, false
	}
	x.addFocusedSettings()
	x.preparePatterns()
	x.addThemeKinds()
	x.addRequiredWork()
	x.sometimesUseOldCharter()
	x.fitDuration()
	x.outlastFaults()
	x.shrinkWork()

	s = x.scenario()
	s.Searchable = true
	x.supplyOperator(&s)
	if !x.fitHosts(&s) {
		return s, false
	}
	x.supplyFocus(&s)
	x.supplyFurtherSpaces(&s)
	x.supplyPatterns(&s)
	x.supplySlowLinks(&s)
	x.supplyOldPeople(&s)
	x.supplyFocusedLimits(&s)
	x.supplyRetention(&s)
	x.supplyLeaves(&s)
	for _, finish := range x.finish {
		finish(&s)
	}
	x.supplyFinalReplies(&s)
	x.supplyUpgrade(&s)
	x.supplyOldCharter(&s)
	x.supplyQuietTime(&s)
	x.supplyRareSettings(&s)
	RelaxDurability(&s)
	return s, true
}

// addThemeStrategy adds a strategy, unless it has chosen to attack other messages or another application than the theme's.
func (x *focusedDraft) addThemeStrategy(kind string) bool {
	x.addStrategy(kind)
	switch s := x.strategy.(type) {
	case *byzantine.RuleBreaker:
		x.Work, x.Apps = nil, nil // the theme's users work in that application
		return slices.Contains(x.theme.apps, s.App)
	case *byzantine.Tamperer:
		return s.Messages == x.theme.messages
	}
	return true
}

// workOn gives the users their subjects. A repeated one gets more moves.
func (x *focusedDraft) workOn(subjects ...string) {
	x.focus.Subjects = append(x.focus.Subjects, subjects...)
	_, release := workload.Needs(x.focus)
	if release >= x.Release { // old hosts would have no client, and their charter lacks the subject
		x.Exclude(needs.OldRelease, needs.Rollout)
	}
}

// sometimes adds a setting once in n times, unless the run has it already or it conflicts.
func (x *focusedDraft) sometimes(feature needs.Feature, n int) {
	if x.Has(feature) || !x.OneIn(string(feature), n) {
		return
	}
	x.try(func(x *draft) { x.addSetting(feature) })
}

// addFocusedSettings adds the settings that change how every part of the node works.
func (x *focusedDraft) addFocusedSettings() {
	x.sometimes(needs.Sealed, 5)
	x.sometimes(needs.OldRelease, 6)
	x.sometimes(needs.Beacons, 6)
	if x.Version >= everySettingVersion {
		x.sometimes(leaves, 5)
		if !slices.Contains(x.Work, "quorum") { // its clients read any space, also one without beacons
			x.sometimes(needs.TwoSpaces, 8)
		}
	}
	x.old.build = "" // compiled code costs ten times as much
	x.focus.Canaries = x.Has(needs.Sealed)
}

// addThemeKinds adds one of the theme's workloads and some of its faults, or rarely any other fault.
func (x *focusedDraft) addThemeKinds() {
	t := x.theme
	if len(t.work) > 0 && !x.hasPattern(silence) && x.OneIn("further workload", 3) {
		x.try(func(x *draft) { x.addWork(needs.Pick(x, "workload", t.work...)) })
	}
	if len(t.faults) > 0 {
		for range needs.Pick(x, "faults of the theme", 0, 1, 1, 2) {
			x.try(func(x *draft) { x.addFault(needs.Pick(x, "fault", t.faults...)) })
		}
	}
	if x.OneIn("any fault", 8) {
		f := Fault(x.Dice, x.Version, x.Duration)
		if f != nil {
			x.faults = append(x.faults, f)
		}
	}
}

// shrinkWork cuts the workloads that the theme or the strategy has required to the size of a focused run.
func (x *focusedDraft) shrinkWork() {
	for _, w := range x.work {
		workload.Scale(w, func(n int) int { return min(n, x.Int("size", 6, 14)) })
	}
	if len(x.work) > 0 {
		x.focus.Operations = x.focus.Operations/2 + 1
	}
}

// supplyFocus has all users work on the subjects.
func (x *focusedDraft) supplyFocus(s *spec.Scenario) {
	x.focus.Groups = x.groupsOf(needs.Writers)
	s.Work = append(s.Work, spec.Work{Spec: x.focus})
	s.Sample = s.Duration / 2
}

// supplyOldPeople gives an old release to all people at once in half of the runs with old hosts, so that no newer host can stand in
// for them. The other runs have any mix.
func (x *focusedDraft) supplyOldPeople(s *spec.Scenario) {
	if !x.Has(needs.OldRelease) || x.Has(needs.Rollout) || x.OneIn("any mix", 2) {
		x.supplyOldRoles(s)
		return
	}
	oldest := x.oldestRelease(s)
	for i := range s.Groups {
		g := &s.Groups[i]
		release := max(oldest, x.releaseNeededBy(s, g))
		if strings.HasPrefix(g.Name, needs.People) && release < x.Release {
			x.runOldRelease(s, g, release)
		}
	}
}

func (x *focusedDraft) supplyFocusedLimits(s *spec.Scenario) {
	if x.OneIn("low limits", 4) {
		x.lowerLimits(&s.Node)
	}
	x.lowerAttackedLimits(&s.Node.Limits)
}

// lowerThresholds lets the hosts take snapshots and compact after a few operations.
func (x *focusedDraft) lowerThresholds(s *spec.Scenario) {
	s.Node.Limits.SnapshotThreshold = needs.Pick(x, "threshold", 1, 1, 2, 4)
	s.Node.Limits.CompactionThreshold = needs.Pick(x, "threshold", 2, 4)
}
