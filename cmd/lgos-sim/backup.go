//go:build !lean && !wasm

package main

import (
	"errors"
	"fmt"
	"slices"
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
beacon gives it a consistent copy, and goes on serving. The file holds the server's secrets.

It checks each file as restore will. If one is damaged, it saves all others, names that one, and exits 3.`,
		Example: "  lgos-sim backup team.backup",
		Args:    cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			saved, err := live.Backup(data, args[0])
			if err != nil {
				return err
			}
			newPrinter(cmd.OutOrStdout()).row("saved   ", fmt.Sprintf("%s of %s in %s", strings.Join(saved.Names, ", "), data, args[0]))
			if len(saved.LeftOut) > 0 {
				return fmt.Errorf("%s can be restored, but lacks these files, so keep an earlier backup too:\n%w", args[0], errors.Join(saved.LeftOut...))
			}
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
			p.row("wrote   ", fmt.Sprintf("%s in %s", strings.Join(restored.Names, ", "), data))
			for _, damage := range restored.LeftOut {
				p.row("warning ", damage.Error()+", and was renamed to end in .damaged")
			}
			if slices.Contains(restored.Names, "server.json") {
				p.row("spaces  ", "one that was founded after this backup comes back from a further server, or when a member opens it")
			}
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
