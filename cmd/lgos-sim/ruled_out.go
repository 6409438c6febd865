package main

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// runnable removes the built-in scenarios that this build or GPU=off rules out, and says which and why.
func runnable(stderr io.Writer, all []scenarios.Scenario) []scenarios.Scenario {
	return withoutRuledOut(stderr, all, func(s scenarios.Scenario) string { return s.Name })
}

func withoutRuledOut[T any](stderr io.Writer, all []T, nameOf func(T) string) []T {
	var names []string
	var reason string
	all = slices.DeleteFunc(all, func(s T) bool {
		why := scenarios.RuledOut(nameOf(s))
		if why != "" {
			names, reason = append(names, nameOf(s)), why
		}
		return why != ""
	})
	if len(names) > 0 {
		newPrinter(stderr).row("note    ", fmt.Sprintf("left out %s (%s): %s", plural(len(names), "scenario"), strings.Join(names, ", "), reason))
	}
	return all
}
