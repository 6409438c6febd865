//go:build !lean

package main

import "github.com/spf13/cobra"

// tools are the commands that search, measure and serve.
func tools() []*cobra.Command {
	return []*cobra.Command{withVerbose(newSweep()), newWorker(), newCI(), newShrink(), newView(), newMutants(), newBench()}
}
