package main

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/external"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const (
	allowExecFlag  = "allow-exec"
	execFolderFlag = "exec-folder"
)

// addAllowExec gives --allow-exec to the commands that run scenarios or plans. Any other command can start no external node.
func addAllowExec(root *cobra.Command) {
	names := []string{"run", "replay", "trace", "explain", "twice", "compare", "sweep", "worker", "ci", "shrink", "view", "explore"}
	readPlans := []string{"replay", "trace", "explain", "ci", "shrink", "view", "explore"}
	for _, cmd := range root.Commands() {
		if !slices.Contains(names, cmd.Name()) {
			continue
		}
		allow := cmd.Flags().Bool(allowExecFlag, false, "start the commands of external nodes, with your rights")
		if slices.Contains(readPlans, cmd.Name()) {
			cmd.Flags().String(execFolderFlag, "", "start the commands of a stored plan in `FOLDER`")
		}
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

// findRunnable is findRun for a command that repeats the run. It also finds the program of a plan's external nodes.
func findRunnable(cmd *cobra.Command, arg string) (*target, error) {
	t, err := findRun(arg)
	if err != nil {
		return nil, err
	}
	if t.plan != nil && t.external() {
		if filepath.Clean(arg) == t.dir {
			arg = filepath.Join(arg, results.PlanName)
		}
		return t, findProgram(cmd, t.plan, arg)
	}
	if cmd.Flags().Changed(execFolderFlag) {
		return nil, fmt.Errorf("%s is no stored run of external nodes: remove --%s", arg, execFolderFlag)
	}
	return t, nil
}

// findProgram points a plan of external nodes at their program, and says where that is.
func findProgram(cmd *cobra.Command, plan *scenarios.PlanFile, file string) error {
	if !external.Allowed() {
		return nil // the run is refused
	}
	folder, _ := cmd.Flags().GetString(execFolderFlag)
	note, err := plan.FindProgram(file, folder)
	if note != "" {
		fmt.Fprintln(cmd.ErrOrStderr(), "note    "+printable(note)) // not wrapped, so that a path can be copied
	}
	return err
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
