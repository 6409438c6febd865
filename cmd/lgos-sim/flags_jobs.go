package main

import (
	"cmp"
	"fmt"
	"runtime"

	"github.com/spf13/cobra"
)

// addJobs gives --jobs to a command that makes one run after another unless it is given. When the command runs, jobs is at least 1.
func addJobs(cmd *cobra.Command, jobs *int, what string) {
	cmd.Flags().IntVarP(jobs, "jobs", "j", 1, "parallel "+what+"; 0 is one per core")
	guarded(cmd, func(*cobra.Command, []string) error {
		if *jobs < 0 {
			return fmt.Errorf("--jobs %d is negative", *jobs)
		}
		*jobs = cmp.Or(*jobs, runtime.GOMAXPROCS(0))
		return nil
	})
}
