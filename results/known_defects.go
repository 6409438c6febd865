package results

import (
	"fmt"
	"slices"
	"strings"
)

// KnownDefects returns the violations that known defects explain, of all checkers.
func (r *Record) KnownDefects() (all []KnownDefect) {
	for _, v := range r.Verdicts {
		all = append(all, v.Known...)
	}
	return all
}

// maxNamedDefects is how many defects KnownSummary names.
const maxNamedDefects = 2

// KnownSummary returns a phrase such as "4 violations by the known defect receipts-without-ancestors of v0.5", or "" if no known
// defect has shown. Of many defects it names only the builds.
func (r *Record) KnownSummary() string {
	violations := 0
	var defects []string
	buildsOf := map[string][]string{}
	var builds []string
	for _, k := range r.KnownDefects() {
		violations += k.Count
		defects = appendNew(defects, k.Defect)
		builds = appendNew(builds, k.Build)
		buildsOf[k.Defect] = appendNew(buildsOf[k.Defect], k.Build)
	}
	if len(defects) == 0 {
		return ""
	}
	count := plural(violations, "violation")
	if len(defects) > maxNamedDefects {
		return fmt.Sprintf("%s by %d known defects of %s", count, len(defects), strings.Join(builds, ", "))
	}
	var names []string
	for _, defect := range defects {
		names = append(names, "the known defect "+defect+" of "+strings.Join(buildsOf[defect], ", "))
	}
	return count + " by " + strings.Join(names, " and ")
}

// appendNew inserts a name into a sorted list that lacks it.
func appendNew(list []string, name string) []string {
	i, found := slices.BinarySearch(list, name)
	if found {
		return list
	}
	return slices.Insert(list, i, name)
}

// knownBadge marks the violations of a property that a known defect explains.
var knownBadge = badge{"known", "! known defect"}

// knownProblem describes the violations that a known defect explains by the first of them.
func knownProblem(r *Record, k KnownDefect) problem {
	p := occurrence(k.First)
	p.Badge, p.Name, p.checker = knownBadge, k.First.Property, k.First.Property
	p.Defect = fmt.Sprintf("%s %s (%s, fixed %s).", k.Build, k.What, k.Defect, k.fixed())
	if _, alsoFails := r.Failure(p.Name); alsoFails { // explain would show the violation that is not known
		p.checker = ""
	}
	p.Unlisted = k.Count - 1
	if k.SpaceName != "" {
		p.Why = "In space " + k.SpaceName + ": " + p.Why
	}
	return p
}

func (p problem) isKnown() bool { return p.Badge == knownBadge }
