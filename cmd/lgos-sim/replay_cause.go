package main

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/source/commitid"
	"github.com/lifegraph-os/lgos-sim/internal/text/shell"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// What may have changed between two builds, by what differs in the replay.
const (
	nodeChanged     = "the node or the simulator has changed"
	checkersChanged = "the checkers have changed"
)

// A record is user input. Its commit and version go into a command line only if they have these forms.
var (
	commitForm  = regexp.MustCompile(`^[0-9a-f]{7,64}$`)
	versionForm = regexp.MustCompile(`^v[0-9][0-9A-Za-z.-]*$`)
)

// printCause says why a replay differs from its record, and how to get the build that reproduces the record. flags are
// those of the replay.
func printCause(p *printer, t *target, changed string, flags ...string) {
	if t.external() && changed == nodeChanged {
		p.row("cause   ", "the external node's code or the simulator has changed since the record was written, or the node is "+
			"nondeterministic, which lgos-sim twice would show.")
		return
	}
	if t.record == nil {
		p.row("cause   ", "no record says which build wrote the recording. If it was another build, "+changed+" since; "+
			"if it was this one, the host is nondeterministic.")
		return
	}
	was := t.record.Build
	text, rebuild := mismatchCause(was, scenarios.Build(), changed)
	p.row("cause   ", text)
	if rebuild {
		printRebuild(p, was, t.dir, flags)
	}
}

// printRebuild prints the commands that replay a record or a recording with the build that wrote it.
func printRebuild(p *printer, was results.Build, path string, flags []string) {
	if abs, err := filepath.Abs(path); err == nil {
		path = abs
	}
	replay := strings.Join(append([]string{"replay", shell.Path(path)}, flags...), " ")
	commands := []string{"go run github.com/lifegraph-os/lgos-sim/cmd/lgos-sim@" + was.Version + " " + replay}
	if commitForm.MatchString(was.Commit) {
		tree := "../lgos-sim-" + was.Commit[:7]
		p.row("        ", "In a clone of lgos-sim (if it is shallow, after git fetch --unshallow):")
		commands = []string{"git worktree add --detach " + tree + " " + was.Commit, "make -C " + tree + " build", tree + "/bin/lgos-sim " + replay}
	}
	for _, c := range commands {
		fmt.Fprintln(p, "          "+c) // not wrapped, so that it can be copied
	}
}

// mismatchCause explains a mismatch, given the build that wrote the record (was) and this build (is). rebuild
// reports whether building the record's commit or version is the way to reproduce the record.
func mismatchCause(was, is results.Build, changed string) (text string, rebuild bool) {
	var source string
	var same bool
	switch {
	case commitForm.MatchString(was.Commit):
		source, same = "commit "+was.Commit[:7], commitid.Same(was.Commit, is.Commit)
	case versionForm.MatchString(was.Version):
		source, same = "version "+was.Version, was.Version == is.Version
	default:
		return "the record does not say which commit wrote it. If it was another commit, " + changed + " since; " +
			"if it was this build, the run is nondeterministic. Build with make build, which stamps the commit into records.", false
	}
	switch {
	case was.Tested != is.Tested && was.Tested != "":
		return fmt.Sprintf("the record was written by %s with the mutant %q built in. Only a build with that mutant reproduces it.", source, was.Tested), false
	case was.Tested != is.Tested:
		return fmt.Sprintf("this build has the mutant %q built in. A build of %s without it reproduces the record.", is.Tested, source), true
	case was.Dirty && same && is.Dirty:
		return "the record and this build are both of " + source + " with uncommitted changes. If those changes differ, " + changed + "; " +
			"if they are the same, the run is nondeterministic. No commit is certain to reproduce the record.", false
	case was.Dirty:
		return "the record was written by " + source + " with uncommitted changes, and probably " + changed + " since. " +
			"No commit is certain to reproduce it: apply the same changes to " + source + ".", true
	case same && is.Dirty:
		return "this build is " + source + " with uncommitted changes, in which " + changed + ". Without them, " + source + " reproduces the record.", true
	case same:
		return "nondeterminism: this build, " + source + ", wrote the record and must reproduce it on any machine. " +
			"Unless the record was edited, this is a bug in the node or the simulator. lgos-sim twice helps to find it.", false
	case is.Commit == "" && !versionForm.MatchString(is.Version):
		return "this build does not know its commit. Unless it is " + source + ", which wrote the record, " + changed + " since. " +
			"To reproduce the record, use " + source + ".", true
	}
	return changed + " between " + source + ", which wrote the record, and this build. To reproduce the record, use " + source + ".", true
}
