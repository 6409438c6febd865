//go:build !lean

package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/internal/text/meter"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
	"github.com/lifegraph-os/lgos-sim/scenarios/search/fleet"
)

type workerFlags struct {
	link  fleet.Link
	jobs  int
	idle  time.Duration
	child bool
}

func newWorker() *cobra.Command {
	f := &workerFlags{link: fleet.LinkFromEnv()}
	cmd := &cobra.Command{
		Use:   "worker --nats URL",
		Short: "Work for a sweep that runs on another machine",
		Long: `Do runs for the lgos-sim sweep --nats that uses the same server. The worker waits for a sweep to
start and exits when it ends. The server needs JetStream: nats-server -js.

Sweep and worker must be built from the same commit with the same Go version, or the worker is
refused. If a worker dies, another repeats its run; a run that kills three processes is reported as
unknown. Ctrl-C stops a worker after its current run, and a second Ctrl-C stops it at once.

NATS_URL, NATS_USER, NATS_PASSWORD, NATS_CREDS, NATS_CA, NATS_CERT and NATS_KEY supply what flags do
not, and keep secrets off the command line. The NATS user needs access to lgos.>, $JS.>,
$KV.lgos-sweeps.>, $O.*.> and _INBOX.>.

Exit codes: 0 the sweep ended, --idle expired, or the worker was interrupted (see --interrupt-code);
3 refused, or the server is unreachable.`,
		Example: `  lgos-sim worker --nats nats://10.0.0.7:4222
  lgos-sim worker --nats tls://nats.example:4222 --creds worker.creds --jobs 16 --idle 10m`,
		Args: cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error { return f.run(cmd) },
	}
	fs := cmd.Flags()
	url := f.link.URL
	fs.StringVar(&f.link.URL, "nats", "", "`URL` of the NATS server (default $NATS_URL)")
	natsFlags(fs, &f.link)
	fs.IntVarP(&f.jobs, "jobs", "j", 0, "number of worker processes (default: one per core)")
	fs.DurationVar(&f.idle, "idle", 0, "exit after this long without work (default: wait forever)")
	fs.BoolVar(&f.child, "child", false, "exit when standard input closes")
	cmd.PreRun = func(*cobra.Command, []string) { f.link.URL = cmp.Or(f.link.URL, url) }
	if err := fs.MarkHidden("child"); err != nil {
		panic(err)
	}
	return withInterruptCode(cmd)
}

// natsFlags adds the credential flags. Their defaults may come from the environment, so help does not print them.
func natsFlags(fs *pflag.FlagSet, l *fleet.Link) {
	for _, f := range []struct {
		to         *string
		name, what string
	}{
		{&l.Creds, "creds", "`FILE` with the NATS user's JWT and seed"},
		{&l.CA, "tls-ca", "`FILE` with the CA certificates for the NATS server"},
		{&l.Cert, "tls-cert", "`FILE` with the client certificate"},
		{&l.Key, "tls-key", "`FILE` with the client certificate's private key"},
	} {
		fs.StringVar(f.to, f.name, *f.to, f.what)
		fs.Lookup(f.name).DefValue = ""
	}
}

func (f *workerFlags) run(cmd *cobra.Command) error {
	switch {
	case f.link.URL == "":
		return errors.New("give the server of the sweep: --nats URL")
	case f.jobs < 0:
		return fmt.Errorf("--jobs %d is negative", f.jobs)
	case f.idle < 0:
		return fmt.Errorf("--idle %v: give a time such as 10m", f.idle)
	}
	if f.jobs == 0 {
		f.jobs = runtime.GOMAXPROCS(0)
	}
	p := newPrinter(cmd.OutOrStdout())
	p.Writer = meter.Plain(p.Writer, 0)
	if f.jobs > 1 {
		return fleet.RunWorkers(cmd.Context(), fleet.Options{
			Link: f.link, Jobs: f.jobs, Say: func(what string) { p.row(fleet.NotePrefix, what) },
			Spawn: func(env []string) *exec.Cmd {
				c := spawnWorker(env, "--idle", f.idle.String())
				c.Stdout = cmd.OutOrStdout()
				return c
			},
		})
	}
	if os.Getenv("GOGC") == "" {
		defer debug.SetGCPercent(debug.SetGCPercent(scenarios.GCPercent))
	}
	w := fleet.Worker{Link: f.link, Idle: f.idle, Again: repeatRemoteRun}
	w.Say = func(what string) { p.row(fleet.NotePrefix, what) }
	if f.child {
		w.Say = func(what string) { fmt.Fprintln(p, fleet.NotePrefix+strings.ReplaceAll(what, "\n", " ")) }
		go func() {
			_, _ = io.Copy(io.Discard, os.Stdin)
			os.Exit(exitPass) // the parent is gone
		}()
	}
	var done fleet.Done
	runs, finds := 0, 0
	w.Told = func(d fleet.Done) {
		runs++
		done.CPU += d.CPU
		if d.Find {
			finds++
		}
	}
	w.Begun = func(sweep string, d fleet.Draws, b fleet.Build) {
		of := "generated scenarios"
		if n := len(d.Scenarios); n > 0 {
			of = fmt.Sprintf("%d scenarios", n)
		}
		p.row("sweep   ", fmt.Sprintf("%s of %s · seed %d · %s", sweep, of, d.Seed, b))
	}
	if err := w.Run(cmd.Context()); errors.Is(err, fleet.ErrHung) {
		return exit{exitNotGreen, err.Error()}
	} else if err != nil {
		return err
	}
	p.row("done    ", fmt.Sprintf("%s runs, %s findings, %s of CPU", results.Integer(uint64(runs)), results.Integer(uint64(finds)), results.Span(results.Seconds(done.CPU))))
	return nil
}

// workerPool returns the worker processes for a sweep, or nil if the runs execute in this process.
func (f *sweepFlags) workerPool(say func(string)) (search.Crew, error) {
	if f.inProcess {
		return nil, nil
	}
	if !fleet.Builds && f.link.URL == "" {
		say("this build has no NATS: the runs execute in this process")
		return nil, nil
	}
	jobs := f.jobs
	if jobs == 0 && f.link.URL == "" {
		jobs = runtime.GOMAXPROCS(0)
	}
	if f.runs > 0 {
		jobs = min(jobs, f.runs)
	}
	if f.link.URL != "" {
		env := fleet.LinkFromEnv()
		f.link.User, f.link.Password = env.User, env.Password
		f.link.Creds, f.link.CA = cmp.Or(f.link.Creds, env.Creds), cmp.Or(f.link.CA, env.CA)
		f.link.Cert, f.link.Key = cmp.Or(f.link.Cert, env.Cert), cmp.Or(f.link.Key, env.Key)
	}
	return fleet.New(fleet.Options{Link: f.link, Jobs: jobs, Replicas: f.replicas, Say: say, Spawn: func(env []string) *exec.Cmd { return spawnWorker(env) }})
}

// spawnWorker returns this command as a worker that executes one run at a time and exits with this process.
func spawnWorker(env []string, more ...string) *exec.Cmd {
	self, err := os.Executable()
	if err != nil {
		self = os.Args[0]
	}
	c := exec.Command(self, slices.Concat([]string{"worker", "--jobs", "1", "--child"}, execArgs(), more)...)
	c.Env = append(os.Environ(), env...)
	return c
}

// repeatRemoteRun repeats a run of another machine's sweep in a separate process and returns its digest.
func repeatRemoteRun(ctx context.Context, d fleet.Draws, r search.Recipe) (string, error) {
	dir, err := os.MkdirTemp("", "lgos-sim-*")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(dir)
	f := sweepFlags{seed: d.Seed, nodes: d.Nodes, maxNodes: d.MaxNodes, generator: d.Generator, against: againstFlags{d.Against.Build, d.Against.Share}}
	for _, key := range slices.Sorted(maps.Keys(d.Set)) {
		f.set = append(f.set, key+"="+d.Set[key])
	}
	var files []string
	for i, text := range d.Scenarios {
		file := filepath.Join(dir, strconv.Itoa(i)+".yaml")
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			return "", err
		}
		files = append(files, file)
	}
	return f.repeatInSubprocess(ctx, files, r)
}
