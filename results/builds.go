package results

import (
	"fmt"
	"strings"
)

// NodeBuild identifies compiled node code that hosts of a run could run.
type NodeBuild struct {
	Name   string `json:"name"`             // as the plan names it: a release, a whole commit hash or an absolute path
	Commit string `json:"commit,omitempty"` // its source commit; absent for a folder or a file
	SHA256 string `json:"sha256"`           // of its WebAssembly module, in hex
}

// Against describes the mixed network of --against.
type Against struct {
	Build string   `json:"build"`           // a release number, or the name of one of the record's builds
	Share float64  `json:"share,omitempty"` // the value of --against-share; absent for the default
	Hosts []int    `json:"hosts,omitempty"` // the hosts that were given the build
	Notes []string `json:"notes,omitempty"` // what could not be mixed, and why
}

// Unmixed is the code of the problem of a run with --against in which no host ran that build.
const Unmixed = "unmixed"

// Summary says in one line how many hosts were given the build, and why others were not.
func (a Against) Summary() string {
	return strings.Join(append([]string{fmt.Sprintf("%s given to %s", a.Build, plural(len(a.Hosts), "host"))}, a.Notes...), "; ")
}

// KnownDefect counts the violations of one property that a known defect of a released build or a charter version explains.
type KnownDefect struct {
	Build   string    `json:"build"`    // the released commit, or as in "charter version 2"
	Defect  string    `json:"defect"`   // the defect's name
	What    string    `json:"what"`     // what that build's node does wrong
	FixedIn string    `json:"fixed_in"` // the release that fixes it, or "after v0.3" if none does yet
	Count   int       `json:"count"`    // how often it showed
	First   Violation `json:"first"`    // the first time

	SpaceName string `json:"space_name,omitempty"` // the space of all these violations, if they have one and the run has several
}

// fixed returns the words that follow "fixed".
func (k KnownDefect) fixed() string {
	switch {
	case strings.HasPrefix(k.FixedIn, "charter "):
		return "in " + k.FixedIn
	case strings.HasPrefix(k.FixedIn, "after "):
		return k.FixedIn
	}
	return "in release " + k.FixedIn
}

func (k KnownDefect) String() string {
	count := plural(k.Count, "violation")
	if k.SpaceName != "" {
		count += " in space " + k.SpaceName
	}
	return fmt.Sprintf("%s: %s by a known defect: %s %s (%s, fixed %s); first: %s",
		k.First.Property, count, k.Build, k.What, k.Defect, k.fixed(), k.First.What)
}
