package main

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// againstFlags are the flags that turn any scenario into a mixed network.
type againstFlags struct {
	build string
	share float64
}

// buildName is a flag that may not be empty: an unset shell variable must not turn a mixed run into a uniform one.
type buildName string

func (n *buildName) String() string { return string(*n) }
func (n *buildName) Type() string   { return "string" }

func (n *buildName) Set(text string) error {
	if *n = buildName(strings.TrimSpace(text)); *n == "" {
		return errors.New("name a release, a git revision, a folder or a .wasm file")
	}
	return nil
}

func (a *againstFlags) add(fs *pflag.FlagSet) {
	fs.Var((*buildName)(&a.build), "against", "run some hosts on `BUILD`: a release, revision, folder or .wasm file")
	fs.Float64Var(&a.share, "against-share", 0, "give BUILD to the fraction `F` of hosts (default: half, up to 24)")
}

func (a *againstFlags) apply(set *scenarios.Settings) {
	set.Against, set.AgainstShare = a.build, a.share
}

// pin checks the flags and opens the build, so that it is compiled once and before any run. It replaces the build's name by
// one that means the same in other processes, and returns its hash.
func (a *againstFlags) pin() (sha256 string, err error) {
	switch {
	case a.build == "" && a.share != 0:
		return "", errors.New("--against-share needs --against")
	case a.build == "":
		return "", nil
	case !(a.share >= 0 && a.share <= 1):
		return "", fmt.Errorf("--against-share %v is not a fraction in 0..1", a.share)
	}
	if a.build, sha256, err = scenarios.PinBuild(a.build); err != nil {
		return "", fmt.Errorf("--against: %w", err)
	}
	return sha256, nil
}

// args returns the flags as the arguments of another command.
func (a *againstFlags) args() (line []string) {
	if a.build != "" {
		line = []string{"--against", a.build}
	}
	if a.share != 0 {
		line = append(line, "--against-share", fmt.Sprint(a.share))
	}
	return line
}

// mixable leaves out, with a line for each, the scenarios in which no host would run the build.
func (a *againstFlags) mixable(stderr io.Writer, all []scenarios.Scenario, nodes int) []scenarios.Scenario {
	if a.build == "" {
		return all
	}
	return slices.DeleteFunc(all, func(s scenarios.Scenario) bool {
		set := scenarios.Settings{Seed: 1, Nodes: nodes}
		a.apply(&set)
		why, _ := scenarios.Unmixable(s, set) // the run reports any error
		if why != "" {
			newPrinter(stderr).row("note    ", s.Name+" is left out: "+why)
		}
		return why != ""
	})
}

// against prints which hosts --against has changed, and which it could not.
func (p *printer) against(r *results.Record) {
	if r.Against.Build != "" && r.Problem.Code != results.Unmixed {
		p.row("  against ", r.Against.Summary())
	}
}
