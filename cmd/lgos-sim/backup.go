//go:build !lean && !wasm

package main

import (
	"fmt"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/live"
)

func newBackup() *cobra.Command {
	var data string
	cmd := &cobra.Command{
		Use:   "backup FILE",
		Short: "Save the data folder of real spaces, also while it is served",
		Long: `backup writes the keys and the beacon's store of each space in a data folder to a new file. A running
beacon gives it a consistent copy, and goes on serving. The file holds the server's secrets.`,
		Example: "  lgos-sim backup team.backup",
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			saved, err := live.Backup(data, args[0])
			if err != nil {
				return err
			}
			newPrinter(cmd.OutOrStdout()).row("saved   ", fmt.Sprintf("%s of %s in %s", strings.Join(saved, ", "), data, args[0]))
			return nil
		},
	}
	cmd.Flags().StringVar(&data, "data", defaultData, "the `FOLDER` of the space's keys and store")
	return cmd
}

func newRestore() *cobra.Command {
	var data string
	cmd := &cobra.Command{
		Use:   "restore FILE",
		Short: "Make the data folder of real spaces from a backup",
		Long: `restore makes a new data folder from a file that backup wrote. Its beacon then fetches what was
written since from the tabs and the other beacons. Never run it beside the beacon that it replaces.`,
		Example: "  lgos-sim restore team.backup --data restored",
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			restored, err := live.Restore(args[0], data)
			if err != nil {
				return err
			}
			p := newPrinter(cmd.OutOrStdout())
			p.row("wrote   ", fmt.Sprintf("%s in %s", strings.Join(restored, ", "), data))
			warning, cure := live.StallAfterRestore(data)
			if warning != "" {
				p.row("stall   ", warning)
				p.row("cure    ", cure)
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&data, "data", defaultData, "the new `FOLDER`")
	return cmd
}
