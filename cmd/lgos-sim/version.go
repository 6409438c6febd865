package main

import (
	"cmp"
	"fmt"
	"io"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

func newVersion() *cobra.Command {
	return &cobra.Command{
		Use:   "version",
		Short: "Print the version, commit and build settings",
		Args:  cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := io.WriteString(cmd.OutOrStdout(), versionText())
			return err
		},
	}
}

// versionText is what both `version` and --version print.
func versionText() string {
	b := scenarios.Build()
	commit := cmp.Or(b.Commit, "unknown")
	if b.Dirty {
		commit += " with uncommitted changes"
	}
	cgo := "with cgo: can use WebGPU and ONNX Runtime"
	if !b.Cgo {
		cgo = "without cgo: no WebGPU and no ONNX Runtime"
	}
	return fmt.Sprintf("lgos-sim %s\ncommit   %s\nbuilt    %s %s, %s\nrecords  layout %d\n", b.Version, commit, b.Go, b.Target, cgo, results.SchemaVersion)
}
