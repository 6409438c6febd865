//go:build !lean && !wasm

package main

import (
	"cmp"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/live"
)

func newBeacon() *cobra.Command {
	var o live.Options
	var server string
	cmd := &cobra.Command{
		Use:   "beacon",
		Short: "Run a beacon of a real space",
		Long: `beacon stores a space for its tabs until you press Ctrl-C. Its data folder needs only a beacon.json
that "lgos-sim live" wrote, which can neither grant a role nor read a sealed space.

A further beacon, named by live's --beacon-url, has a folder such as beacon-2 in live's data folder.
It needs --listen, since it also serves signaling and the page, and goes on if live is gone.
It fetches the spaces that members found from live.

The first beacon runs alone beside "lgos-sim live --no-beacon", and serves nothing.`,
		Example: `  lgos-sim beacon --data lgos-data/beacon-2 --listen 127.0.0.1:8480
  lgos-sim beacon --data copy --server https://team.example.org`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			if !live.IsFurtherBeacon(o.Data) {
				return runFirstBeacon(cmd, &o, server)
			}
			if !cmd.Flag("server").Changed {
				server = ""
			}
			return runFurtherBeacon(cmd, &o, server)
		},
	}
	addServerFlags(cmd, &o, "")
	cmd.Flags().StringVar(&server, "server", "http://"+defaultListen, "the `URL` of live; a further beacon knows it")
	return cmd
}

func runFirstBeacon(cmd *cobra.Command, o *live.Options, server string) error {
	for _, flag := range []string{"listen", "url", "tls-cert", "tls-key", "assets", "page", "relay"} {
		if cmd.Flag(flag).Changed {
			return fmt.Errorf("--%s: %s has no usable beacon.json of a further beacon, and the first beacon serves nothing", flag, o.Data)
		}
	}
	beacon, err := live.OpenBeacon(o.NodeOptions, server)
	if err != nil {
		return err
	}
	p := newPrinter(cmd.OutOrStdout())
	p.row("beacon  ", fmt.Sprintf("of the space in %s, with signaling at %s", o.Data, server))
	printRunning(p, &o.NodeOptions)
	select {
	case <-cmd.Context().Done():
	case <-beacon.Done():
	}
	return beacon.Close()
}

func runFurtherBeacon(cmd *cobra.Command, o *live.Options, firstServer string) error {
	page, _ := defaultPage("--assets")
	_, err := os.Stat(page)
	if err == nil { // it works without one
		o.Assets = cmp.Or(o.Assets, page)
	}
	s, err := live.StartBeacon(*o, firstServer)
	if err != nil {
		return err
	}
	defer s.Close()
	models := serveModels(s, o)
	p := newPrinter(cmd.OutOrStdout())
	if s.Stopped {
		p.row("beacon  ", stoppedText)
	} else {
		p.row("beacon  ", fmt.Sprintf("of %s in %s, with signaling at %s", s.Name, o.Data, s.URL))
	}
	printServing(p, s, o, models)
	return cmp.Or(s.Wait(cmd.Context()), s.Close())
}
