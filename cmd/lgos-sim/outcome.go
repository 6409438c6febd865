package main

import "github.com/lifegraph-os/lgos-sim/results"

// exitFor ends a command with the code of an outcome. The message, which may be empty, is printed unless it is a pass.
func exitFor(o results.Outcome, message string) error {
	if o == results.Pass {
		return nil
	}
	return exit{o.ExitCode(), message}
}
