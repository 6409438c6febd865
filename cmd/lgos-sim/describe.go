package main

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/input/reference"
	"github.com/lifegraph-os/lgos-sim/internal/input/suggest"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func newDescribe() *cobra.Command {
	return &cobra.Command{
		Use:   "describe [TOPIC] NAME|FILE",
		Short: "Print a scenario as YAML, or explain a key, fault, workload, request or checker",
		Long: `Print a scenario as editable YAML, with its defaults filled in and the keys that --set accepts. Or
explain something that a scenario can name, with the types, defaults and meanings of its fields.

TOPIC is key, workload, fault, strategy, request, metric, checker or property. It is needed only
where two things have the same name. "describe scenario" explains the top-level keys.

For a property, it prints the promise, the class, the excuses and the source files that decide it.
The name of its checker may be left out.`,
		Example: `  lgos-sim describe partition-heal > mine.yaml
  lgos-sim describe network
  lgos-sim describe fault offline
  lgos-sim describe metric delivery p99
  lgos-sim describe durability/write-retry`,
		ValidArgsFunction: completeDescribe,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return errors.New("give a scenario, a file, or the name of a key, workload, fault, strategy, request, metric, checker or property")
			}
			entries, name := reference.All(), strings.Join(args, " ")
			t, isTopic := reference.FindTopic(args[0])
			p := newPrinter(cmd.OutOrStdout())
			switch {
			case len(args) == 2 && (args[0] == checkerTopic || args[0] == propertyTopic):
				return p.describeCheck(args[0], args[1])
			case len(args) == 1 && isScenario(name):
				return describeScenario(cmd, name)
			case len(args) == 2 && args[0] == "scenario":
				return describeScenario(cmd, args[1])
			case isTopic && len(args) > 1 && len(entries.Named(name)) == 0:
				entries, name = entries.Of(t.Singular), strings.Join(args[1:], " ")
				if len(entries.Named(name)) == 0 {
					return fmt.Errorf("there is no %s %q%s; lgos-sim list %s shows them all", t.Singular, name, suggest.Hint(name, entries.Names()), t.Plural)
				}
			}
			switch found := entries.Named(name); {
			case len(found) > 0:
				p.entries(found)
				noteChecker(cmd, name)
				return nil
			case p.checker(name), p.property(name), p.excuse(name):
				return nil
			case isTopic && len(args) == 1:
				return p.listTopic(t, nil, false)
			}
			return nothingToDescribe(name)
		},
	}
}

// isScenario reports whether a name is that of a built-in scenario, or of a file that is no folder.
func isScenario(name string) bool {
	_, builtIn := scenarios.Find(name)
	info, err := os.Stat(name)
	return builtIn || err == nil && !info.IsDir()
}

func nothingToDescribe(name string) error {
	if _, err := readFile(name); !os.IsNotExist(err) { // a folder, or a path that cannot be read
		return err
	}
	if err := unknownPropertyOfChecker(name); err != nil {
		return err
	}
	names := scenarios.Names()
	hint := cmp.Or(suggest.Hint(name, slices.Concat(names, reference.All().Names(), checkNames())), propertyHint(name, reference.Properties()))
	return fmt.Errorf("there is no scenario and no file %q, nor anything else of that name%s; lgos-sim list shows the names", name, hint)
}

func describeScenario(cmd *cobra.Command, name string) error {
	s, err := findScenario(name)
	if err != nil {
		return err
	}
	printWarnings(cmd.ErrOrStderr(), s)
	text, err := s.YAML()
	if err != nil {
		return err
	}
	p := newPrinter(cmd.OutOrStdout())
	fmt.Fprintln(p, "# Keys for --set:")
	for _, k := range scenarios.Keys(s) {
		p.row(fmt.Sprintf("#   %-12s ", k.Name), fmt.Sprintf("%s (default %s)", k.Doc, k.Default), "#"+fmt.Sprintf("%16s", ""))
	}
	if _, err := p.Write(text); err != nil {
		return err
	}
	if file := scenarios.FileOf(name); file != "" {
		fmt.Fprintf(cmd.ErrOrStderr(), "note    its file, with comments, is %s in the source of lgos-sim\n", file)
	}
	for _, e := range reference.All().Named(name) {
		fmt.Fprintf(cmd.ErrOrStderr(), "note    this is the scenario; for the %s: lgos-sim describe %[1]s %s\n", e.Topic, e.Name)
	}
	noteChecker(cmd, name)
	return nil
}
