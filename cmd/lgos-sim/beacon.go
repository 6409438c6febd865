//go:build !lean && !wasm

package main

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/live"
)

func newBeacon() *cobra.Command {
	var o live.NodeOptions
	var server string
	cmd := &cobra.Command{
		Use:   "beacon",
		Short: "Run the beacon of a real space alone",
		Long: `beacon stores a space for its tabs until you press Ctrl-C. It finds them through the signaling
service of "lgos-sim live --no-beacon", which may run on another computer.

Its data folder needs only the file beacon.json from that of live, and beacon.db if the beacon has
run there before. These files cannot grant a role or make an invitation.`,
		Example: `  lgos-sim live --no-beacon &
  lgos-sim beacon
  lgos-sim beacon --data copy --server https://team.example.org`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			beacon, err := live.OpenBeacon(o, server)
			if err != nil {
				return err
			}
			p := newPrinter(cmd.OutOrStdout())
			p.row("beacon  ", fmt.Sprintf("of the space in %s, with signaling at %s", o.Data, server))
			printRunning(p, &o)
			select {
			case <-cmd.Context().Done():
			case <-beacon.Done():
			}
			return beacon.Close()
		},
	}
	addNodeFlags(cmd, &o)
	cmd.Flags().StringVar(&server, "server", "http://"+defaultListen, "the `URL` of the server with the signaling service")
	return cmd
}
