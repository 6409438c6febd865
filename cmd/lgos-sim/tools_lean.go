//go:build lean

package main

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
)

// tools returns nothing in the lean build, which is built once per mutant. The tools would double its build time.
func tools() []*cobra.Command { return nil }

func (unparsedLine) withdrawCIReport(*cobra.Command, error) error { return nil }

var errLeanCompares = errors.New("this build cannot compare with another: build it without -tags lean")

func parting(context.Context, *target, string, scenarios.Settings) (*results.Verdict, error) {
	return nil, errLeanCompares
}

func explainWithBase(context.Context, string, *explain.Options) (func(), error) {
	return nil, errLeanCompares
}
