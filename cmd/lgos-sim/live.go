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
	"github.com/lifegraph-os/lgos-sim/internal/models/modelstore"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

const (
	defaultListen = "127.0.0.1:8470"
	defaultData   = "lgos-data"
)

// liveCommands returns the commands that run real nodes.
func liveCommands() []*cobra.Command {
	return []*cobra.Command{newLive(), newBeacon(), newBackup(), newRestore(), newPublish()}
}

func newLive() *cobra.Command {
	var o live.Options
	defaults := live.DefaultSpaceLimits()
	var spaceQuota sizeFlag
	var quota string
	cmd := &cobra.Command{
		Use:   "live",
		Short: "Serve real spaces to browsers, with signaling and a beacon",
		Long: `live serves the page, a signaling service and a beacon for a space until you press Ctrl-C. Each
tab that opens an invitation link runs the node that the simulator runs.

With --sealed, the first user of the admin link founds an encrypted space and owns it, and the server
cannot read it. Without, the server founds a plain space, and also prints a link for members.

In the page, members can found further spaces, which are always encrypted.

Later starts reopen all spaces in the data folder. Only this computer can load the page, unless
--listen or --url says otherwise.`,
		Example: `  lgos-sim live --sealed
  lgos-sim live --sealed --name "Our team" --listen :443 --url https://team.example.org \
    --tls-cert cert.pem --tls-key key.pem --udp 8471 --relay 3478`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			o.Spaces.Quota = cmp.Or(uint64(spaceQuota), defaults.Quota)
			if quota == "" {
				return runLive(cmd, o)
			}
			size, err := parseSize(quota)
			if err != nil {
				return fmt.Errorf("--quota %q: %w", quota, err)
			}
			o.Quota = max(1, uint64(size))
			return runLive(cmd, o)
		},
	}
	addServerFlags(cmd, &o, defaultListen)
	fs := cmd.Flags()
	fs.StringVar(&o.Name, "name", "", "the `NAME` of a new space (default: "+live.DefaultName+")")
	fs.BoolVar(&o.Sealed, "sealed", false, "encrypt a new space, whose owner is the first user of the admin link")
	fs.StringVar(&quota, "quota", "", "let each user of a new space write `SIZE`, such as 50MB")
	fs.IntVar(&o.Spaces.Total, "max-spaces", defaults.Total, "let members found `N` spaces in all, up to 100")
	fs.IntVar(&o.Spaces.PerMember, "spaces-per-member", defaults.PerMember, "let one member found `N` spaces")
	fs.Var(&spaceQuota, "space-quota", "the `SIZE` of --quota in a member's new space, for all but owners (default: 50MB)")
	fs.BoolVar(&o.RenewQuota, "renew-quota", false, "give each user the quota again, in a space that is not sealed")
	fs.StringVar(&o.Appoint, "appoint", "", "make the user with this `KEY` an owner, in a space that is not sealed")
	fs.BoolVar(&o.ForceCheckpoint, "force-checkpoint", false, "resume checkpoints after most beacons have lost their disks")
	fs.StringArrayVar(&o.BeaconURLs, "beacon-url", nil, "the `URL` of a further beacon with signaling; may be repeated")
	fs.BoolVar(&o.NoBeacon, "no-beacon", false, "leave the first beacon to the command beacon")
	fs.BoolVar(&o.NewLinks, "new-links", false, "replace the printed links; those who have joined stay")
	fs.BoolVar(&o.Gun, "gun", false, "let GUN clients read and write the space, as one member")
	fs.StringArrayVar(&o.GunOrigins, "gun-origin", nil, "let pages of this `ORIGIN` use the GUN gateway; may be repeated")
	return cmd
}

// sizeFlag is a flag that takes a size, such as 50MB.
type sizeFlag int64

func (f *sizeFlag) String() string { return fmt.Sprint(int64(*f)) }
func (f *sizeFlag) Type() string   { return "size" }

func (f *sizeFlag) Set(text string) error {
	size, err := parseSize(text)
	*f = sizeFlag(max(size, 1))
	return err
}

// addServerFlags adds the flags that live and beacon share.
func addServerFlags(cmd *cobra.Command, o *live.Options, listen string) {
	fs := cmd.Flags()
	fs.StringVar(&o.Data, "data", defaultData, "the `FOLDER` of the space's keys and store")
	fs.StringVar(&o.Listen, "listen", listen, "listen on this `ADDRESS`; port 0 picks a free port")
	fs.StringVar(&o.URL, "url", "", "the `URL` under which users reach the server")
	fs.StringVar(&o.TLSCert, "tls-cert", "", "serve HTTPS with the certificate chain in this PEM `FILE`")
	fs.StringVar(&o.TLSKey, "tls-key", "", "the PEM `FILE` of the certificate's key")
	fs.StringVar(&o.Assets, "assets", "", "the `FOLDER` of the built page (default: web, beside this program)")
	fs.StringArrayVar(&o.Pages, "page", nil, "the `URL` of the page on a static host; may be repeated")
	fs.StringVar(&o.UDP, "udp", ":0", "the `[IP:]PORT` of peer connections; port 0 gives each its own")
	fs.StringVar(&o.PublicIP, "public-ip", "", "also offer peers this `IP`, under which a NAT makes this host public")
	fs.StringVar(&o.Relay, "relay", "", "run a TURN relay for members on this `[IP:]PORT`, for UDP and TCP")
	fs.StringArrayVar(&o.ICEServers, "ice-server", nil, "a `SERVER`, as stun:HOST:PORT or turn:USER:PASSWORD@HOST:PORT; may be repeated")
	fs.Var((*sizeFlag)(&o.Files.File), "max-file", "the largest file's `SIZE`, up to 64MiB (default: 25MB)")
	fs.Var((*sizeFlag)(&o.Files.PerUser), "files-per-user", "the `SIZE` of all files of one user (default: 256MiB)")
	fs.Var((*sizeFlag)(&o.Files.Kept), "files-total", "the `SIZE` of all files of the first space here (default: 1GiB)")
	fs.Var((*sizeFlag)(&o.Spaces.Files), "space-files", "the `SIZE` of all files of a member's space here (default: 256MiB)")
	fs.Var((*sizeFlag)(&o.Spaces.Store), "space-store", "the `SIZE` of a member's whole space here (default: 1GiB above --space-files)")
	o.Spaces.Files = live.DefaultSpaceLimits().Files // after the flag, whose help would show it in bytes
	fs.StringVar(&o.Record, "record", "", "record the node's inputs, with keys and plaintext, in this `FOLDER`")
	build := scenarios.Build()
	o.Commit = build.Commit
	if build.Dirty {
		o.Commit += "-dirty"
	}
	o.Log = func(line string) { printError(cmd.ErrOrStderr(), line) }
}

// defaultPage returns the folder of the page that came with this program.
func defaultPage(flag string) (string, error) {
	program, err := os.Executable()
	if err != nil {
		return "", fmt.Errorf("name the page's folder with %s: %w", flag, err)
	}
	return filepath.Join(filepath.Dir(program), "web"), nil
}

func runLive(cmd *cobra.Command, o live.Options) (err error) {
	if o.Assets == "" {
		o.Assets, err = defaultPage("--assets")
	}
	if err != nil {
		return err
	}
	founded := make(chan struct{})
	o.OnFounded = func() { close(founded) }
	s, err := live.Start(o)
	if err != nil {
		return err
	}
	defer s.Close()
	models := serveModels(s, &o)
	p := newPrinter(cmd.OutOrStdout())
	printLive(p, s, &o)
	printServing(p, s, &o, models)
	stopped := make(chan error, 1)
	go func() { stopped <- s.Wait(cmd.Context()) }()
	select {
	case <-founded:
		p.row("space   ", fmt.Sprintf("%s, founded by its owner in %s", s.Name, o.Data))
		printFurtherBeacons(p, s, &o)
		err = <-stopped
	case err = <-stopped:
	}
	return cmp.Or(err, s.Close())
}

// serveModels returns the absolute path of the folder that it serves, or "" if there is none.
func serveModels(s *live.Server, o *live.Options) string {
	models, err := modelstore.FromEnvironment("")
	if err == nil {
		models.Folder, err = filepath.Abs(models.Folder)
	}
	if err != nil {
		o.Log("tabs get no models: " + err.Error())
		return ""
	}
	s.Handle(jobs.ModelsPath, jobs.Models(models))
	return models.Folder
}

const stoppedText = "the first space has a damaged file, and does not run"

// printLive prints each link without wrapping it.
func printLive(p *printer, s *live.Server, o *live.Options) {
	switch {
	case s.Stopped:
		p.row("space   ", stoppedText)
		return
	case s.AwaitsOwner:
		p.row("space   ", s.Name+", encrypted: the first user of this link founds it and owns it")
		fmt.Fprintf(p, "admin   %s\n", s.Link(s.AdminToken))
		p.row("invite  ", "the owner makes links in the page, under Members")
	case s.Sealed:
		p.row("space   ", fmt.Sprintf("%s, encrypted, reopened in %s", s.Name, o.Data))
		fmt.Fprintf(p, "page    %s\n", cmp.Or(append(o.Pages, s.URL+"/")...))
		p.row("invite  ", "admins make links in the page, under Members")
	default:
		printPlainSpace(p, s, o)
	}
	if !s.AwaitsOwner {
		printFurtherBeacons(p, s, o)
	}
	if o.NoBeacon {
		p.row("beacon  ", "none here: no write becomes durable until `lgos-sim beacon --server "+s.URL+"` runs")
	}
	if !s.Loopback && !s.Sealed {
		p.row("warning ", "other computers can connect, and anyone with a link can join")
	}
}

func printPlainSpace(p *printer, s *live.Server, o *live.Options) {
	state := "reopened"
	if s.Founded {
		state = "founded"
	}
	p.row("space   ", fmt.Sprintf("%s, %s in %s", s.Name, state, o.Data))
	p.row("plain   ", "the space is not encrypted; --sealed founds one that is")
	fmt.Fprintf(p, "invite  %s\nadmin   %s\n", s.Link(s.MemberToken), s.Link(s.AdminToken))
	if s.GunURL != "" {
		fmt.Fprintf(p, "gun     %s\n", s.GunURL)
		p.row("warning ", fmt.Sprintf("anyone with that URL reads and writes the space as the member %.8s", s.GunIdentity))
	}
}

func printFurtherBeacons(p *printer, s *live.Server, o *live.Options) {
	for i, url := range s.BeaconURLs {
		p.row("beacon  ", fmt.Sprintf("%s: run `lgos-sim beacon` there, with a copy of %s", url, live.BeaconFolder(o.Data, i+1)))
	}
	if len(s.BeaconURLs) == 1 {
		p.row("warning ", "with two beacons, writes become durable only while both run; three tolerate a failure")
	}
}

func printServing(p *printer, s *live.Server, o *live.Options, models string) {
	for _, f := range s.FoundedSpaces() {
		p.row("founded ", f.String())
	}
	if models != "" { // the operator's default folder is not a service's
		fmt.Fprintf(p, "models  to offer them to tabs: lgos-sim models fetch --folder '%s'\n", strings.ReplaceAll(models, "'", `'\''`))
	}
	if s.RelayAddress() != "" {
		p.row("relay   ", s.RelayAddress()+", for UDP and TCP")
	}
	if !s.Loopback && !strings.HasPrefix(s.URL, "https:") {
		p.row("warning ", "other computers' browsers run the page only over HTTPS: use --tls-cert, or a proxy and --url")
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
