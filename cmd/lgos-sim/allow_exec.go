package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const allowExecFlag = "allow-exec"

// addAllowExec gives --allow-exec to the commands that run scenarios or plans. Any other command can start no external node.
func addAllowExec(root *cobra.Command) {
	names := []string{"run", "replay", "trace", "explain", "twice", "compare", "sweep", "worker", "ci", "shrink", "view", "explore"}
	for _, cmd := range root.Commands() {
		if !slices.Contains(names, cmd.Name()) {
			continue
		}
		allow := cmd.Flags().Bool(allowExecFlag, false, "start the commands of external nodes, with your rights")
		run := cmd.RunE
		cmd.RunE = func(cmd *cobra.Command, args []string) error {
			if *allow {
				revoke := scenarios.AllowExec()
				defer revoke()
			}
			return run(cmd, args)
		}
	}
}

// execArgs returns the flag that passes this process's permission on to another lgos-sim, or nothing.
func execArgs() []string {
	if external.Allowed() {
		return []string{"--" + allowExecFlag}
	}
	return nil
}

// withExec adds that flag to a printed command line that lacks it.
func withExec(line string) string {
	for _, flag := range execArgs() {
		if !slices.Contains(strings.Fields(line), flag) {
			line += " " + flag
		}
	}
	return line
}

// leftOutForExec reports whether a scenario that was found in a folder must be left out because it has a command, and says so.
func leftOutForExec(stderr io.Writer, file string, s scenarios.Scenario) bool {
	if scenarios.CheckExec(s) == nil {
		return false
	}
	newPrinter(stderr).row("note    ", fmt.Sprintf("left out %s: %v", file, scenarios.ErrExecNotAllowed))
	return true
}
