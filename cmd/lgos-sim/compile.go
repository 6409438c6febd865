package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/wasmnode"
)

func newCompile() *cobra.Command {
	var out string
	cmd := &cobra.Command{
		Use:   "compile REVISION|FOLDER",
		Short: "Compile the node of a git revision or a source folder to WebAssembly",
		Long: `Compile the node of a git revision or a source folder to WebAssembly.

A group's build and run --against do this by themselves. Use this command to keep a build as a
file, which then runs without git and Go. It also writes a manifest, as a .json file of that name.`,
		Example: "  lgos-sim compile main --out deployed.wasm.gz\n  lgos-sim compile ./ --out candidate.wasm.gz",
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			b, err := wasmnode.Compile(args[0])
			if err != nil {
				return fmt.Errorf("%s: %w", args[0], err)
			}
			manifest, err := b.Save(out)
			if err != nil {
				return err
			}
			_, err = fmt.Fprintf(cmd.OutOrStdout(), "wrote %s and %s: protocol %d, schema %d, sha256 %.12s\n", out, manifest, b.Protocol, b.Schema, b.SHA256)
			return err
		},
	}
	cmd.Flags().StringVar(&out, "out", "node.wasm.gz", "the `FILE` to write, which ends in .wasm or .wasm.gz")
	return cmd
}
