//go:build !lean && !wasm

package main

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/live"
	"github.com/lifegraph-os/lgos-sim/internal/live/jobs"
	"github.com/lifegraph-os/lgos-sim/internal/live/recording"
	"github.com/lifegraph-os/lgos-sim/internal/modelstore"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const (
	defaultListen = "127.0.0.1:8470"
	defaultData   = "lgos-data"
)

// liveCommands returns the commands that run real nodes.
func liveCommands() []*cobra.Command { return []*cobra.Command{newLive(), newBeacon()} }

func newLive() *cobra.Command {
	var o live.Options
	cmd := &cobra.Command{
		Use:   "live",
		Short: "Serve a real space to browsers, with signaling and a beacon",
		Long: `live serves the page, a signaling service and a beacon for one space until you press Ctrl-C, and
prints two invitation links: one for members and one for admins. Each tab that opens a link runs the
node that the simulator runs.

The first start founds the space and keeps its keys in the data folder. Later starts reopen it with
the same links. Only this computer can connect, unless --listen or --url says otherwise.`,
		Example: `  lgos-sim live
  lgos-sim live --data team --name "Our team" --url https://team.example.org`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return runLive(cmd, o) },
	}
	addNodeFlags(cmd, &o.NodeOptions)
	fs := cmd.Flags()
	fs.StringVar(&o.Listen, "listen", defaultListen, "listen on this `ADDRESS`; port 0 picks a free port")
	fs.StringVar(&o.URL, "url", "", "the `URL` under which users reach the server, such as that of an HTTPS proxy")
	fs.StringVar(&o.Assets, "assets", "", "the `FOLDER` of the built page (default: web, beside this program)")
	fs.StringVar(&o.Name, "name", "", "the `NAME` of a new space (default: "+live.DefaultName+")")
	fs.BoolVar(&o.NoBeacon, "no-beacon", false, "leave the beacon to the command beacon")
	fs.BoolVar(&o.NewLinks, "new-links", false, "replace both invitation links; those who have joined stay")
	fs.BoolVar(&o.Gun, "gun", false, "let GUN clients read and write the space, as one member")
	fs.StringArrayVar(&o.GunOrigins, "gun-origin", nil, "let pages of this `ORIGIN` use the GUN gateway; may be repeated")
	return cmd
}

// addNodeFlags adds the flags that live and beacon share.
func addNodeFlags(cmd *cobra.Command, o *live.NodeOptions) {
	fs := cmd.Flags()
	fs.StringVar(&o.Data, "data", defaultData, "the `FOLDER` of the space's keys and store")
	fs.StringArrayVar(&o.ICEServers, "ice-server", nil, "a `SERVER`, as stun:HOST:PORT or turn:USER:PASSWORD@HOST:PORT; may be repeated")
	fs.StringVar(&o.Record, "record", "", "record the node's inputs, with keys and plaintext, in this `FOLDER`")
	build := scenarios.Build()
	if o.Commit = build.Commit; build.Dirty {
		o.Commit += "-dirty"
	}
	o.Log = func(line string) { printError(cmd.ErrOrStderr(), line) }
}

func runLive(cmd *cobra.Command, o live.Options) error {
	if o.Assets == "" {
		program, err := os.Executable()
		if err != nil {
			return fmt.Errorf("name the page's folder with --assets: %w", err)
		}
		o.Assets = filepath.Join(filepath.Dir(program), "web")
	}
	s, err := live.Start(o)
	if err != nil {
		return err
	}
	defer s.Close()
	if models, err := modelstore.FromEnvironment(""); err == nil {
		s.Handle(jobs.ModelsPath, jobs.Models(models))
	} else {
		o.Log("tabs get no models: " + err.Error())
	}
	printLive(newPrinter(cmd.OutOrStdout()), s, &o)
	return cmp.Or(s.Wait(cmd.Context()), s.Close())
}

func printLive(p *printer, s *live.Server, o *live.Options) {
	state := "reopened"
	if s.Founded {
		state = "founded"
	}
	p.row("space   ", fmt.Sprintf("%s, %s in %s", s.Name, state, o.Data))
	fmt.Fprintf(p, "invite  %s\nadmin   %s\n", s.Link(s.MemberToken), s.Link(s.AdminToken)) // never wrapped
	if o.Gun {
		fmt.Fprintf(p, "gun     %s\n", s.GunURL)
		p.row("warning ", fmt.Sprintf("anyone with that URL reads and writes the space as the member %.8s", s.GunIdentity))
	}
	if o.NoBeacon {
		p.row("beacon  ", "none here: no write becomes durable until `lgos-sim beacon --server "+s.URL+"` runs")
	}
	if !s.Loopback {
		p.row("warning ", "other computers can connect, and anyone with a link can join")
		if !strings.HasPrefix(s.URL, "https:") {
			p.row("warning ", "their browsers run the page only over HTTPS: put a proxy in front, and name it with --url")
		}
	}
	printRunning(p, &o.NodeOptions)
}

func printRunning(p *printer, o *live.NodeOptions) {
	if o.Record != "" {
		p.row("record  ", o.Record)
		p.row("warning ", recording.Warning)
	}
	p.row("stop    ", "Ctrl-C")
}
