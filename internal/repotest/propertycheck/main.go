// Command propertycheck fails if a property of the checkers had no case in any record under a folder. A run calls a checker
// vacuous only if none of its properties had a case, so one idle property would go unnoticed.
//
//	go run ./internal/repotest/propertycheck [-update] FOLDER
//
// It also checks that each scenario ran at its test size, and that the scenarios which ci runs first still cover every
// property; -update makes their table anew.
//
// It exits with 1 if one of these checks fails or an exemption is stale, and with 3 if it cannot read its input.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/internal/input/conformance"
	"github.com/lifegraph-os/lgos-sim/internal/run/priority"
	"github.com/lifegraph-os/lgos-sim/internal/text/plural"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// Exit codes, as in lgos-sim.
const (
	exitFail  = 1
	exitUsage = 3
)

func main() {
	// The scenarios that GPU=off rules out never count, so that the verdict is the same on every machine.
	err := os.Setenv("GPU", "off")
	if err != nil {
		fmt.Fprintln(os.Stderr, "propertycheck:", err)
		os.Exit(exitUsage)
	}
	os.Exit(run(os.Args[1:], builtIn(), os.Stdout, os.Stderr))
}

// suite is what the records are compared with.
type suite struct {
	properties []string // the ids of all declared properties
	scenarios  []string // the built-in scenarios whose records count
	ignored    []string // those whose records do not
	exemptions []byte   // the text of exemptionsFile
	waived     []string // the rules that the build waives; they need no case, for their mechanism may be gone

	table     []priority.Entry // the order of the scenarios in ci
	tableFile string           // where -update writes it
}

func builtIn() suite {
	s := suite{exemptions: committedExemptions, table: priority.BuiltIn(), tableFile: priority.File}
	for _, p := range checkers.Properties() {
		s.properties = append(s.properties, p.ID)
		if conformance.WhyWaived(p.ID) != "" {
			s.waived = append(s.waived, p.ID)
		}
	}
	for _, scenario := range scenarios.All() {
		if scenarios.RuledOut(scenario.Name) == "" {
			s.scenarios = append(s.scenarios, scenario.Name)
		} else {
			s.ignored = append(s.ignored, scenario.Name)
		}
	}
	return s
}

func run(args []string, s suite, stdout, stderr io.Writer) int {
	update := len(args) > 0 && args[0] == "-update"
	if update {
		args = args[1:]
	}
	if len(args) != 1 || strings.HasPrefix(args[0], "-") {
		fmt.Fprintln(stderr, "usage: go run ./internal/repotest/propertycheck [-update] FOLDER, where FOLDER has the records of all scenarios")
		return exitUsage
	}
	exemptions, listErr := parseExemptions(s.exemptions)
	seen, readErr := readCoverage(args[0], s.ignored)
	err := errors.Join(listErr, readErr)
	if err != nil {
		fmt.Fprintln(stderr, "propertycheck:", err)
		return exitUsage
	}
	problems := slices.Concat(seen.resized(s), seen.idle(s, exemptions), seen.stale(s, exemptions))
	if update && len(problems) == 0 {
		problems = seen.incomplete(s) // the table would lose the test sizes of the others
	}
	if update && len(problems) == 0 {
		s.table = seen.ordered(s)
		err = os.WriteFile(s.tableFile, []byte(priority.Format(s.table)), 0o644)
		if err != nil {
			fmt.Fprintln(stderr, "propertycheck:", err)
			return exitUsage
		}
	}
	if len(problems) == 0 {
		problems = seen.outdated(s)
	}
	for _, problem := range problems {
		fmt.Fprintln(stderr, problem)
	}
	if len(problems) > 0 {
		return exitFail
	}
	for _, e := range exemptions {
		fmt.Fprintf(stdout, "%s: exempt: %s\n", e.Property, e.Why)
	}
	for _, id := range s.waived {
		fmt.Fprintf(stdout, "%s: waived in %s\n", id, conformance.WaiversFile)
	}
	checked := slices.DeleteFunc(slices.Clone(s.properties), func(id string) bool { return seen.checkedIn[id] == "" })
	fmt.Fprintf(stdout, "%d of %d properties had a case in %s\n",
		len(checked), len(s.properties), plural.Count(seen.records, "record"))
	return 0
}
