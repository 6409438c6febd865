//go:build lean

package main

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// tools are left out of the lean command, which is built once for each planted bug: they would take half of that time.
func tools() []*cobra.Command { return nil }

func parting(context.Context, *target, string, scenarios.Settings) (*results.Verdict, error) {
	return nil, errors.New("this command compares with no other: build it without -tags lean")
}
