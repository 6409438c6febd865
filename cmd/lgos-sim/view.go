//go:build !lean

package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/lifegraph-os/lgos-sim/internal/text/meter"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios/view"
)

func newView() *cobra.Command {
	f := &replayFlags{}
	var addr string
	var start viewStart
	cmd := &cobra.Command{
		Use:   "view RUN",
		Short: "Step through a run in a browser",
		Long: `view replays a run, records the inputs of every host, and serves a page about it until you press
Ctrl-C. If the run fails, the page opens on the steps that explain finds. It shows the messages
between hosts, the load on each host's links, the path of each operation, the network at any time,
and the state of any host after any of its steps. You can step forward and back, compare two hosts,
and search the events.

The page loads nothing from other servers. Its address includes the time and the host, so you can
share it with anyone who views the same run.

RUN is a run's folder, a plan file, or a scenario and seed as NAME@SEED. It may also be the recording
of a real tab or beacon, a .lgoslife file, whose node is then host 1.`,
		Example: `  lgos-sim view results/runs/latest
  lgos-sim view canary@1 --at 10s --host 7
  lgos-sim view canary@1 --request client3#2`,
		Args: cobra.ExactArgs(1),
		RunE: func(cmd *cobra.Command, args []string) error {
			open, err := f.viewerOf(cmd, args[0])
			if err != nil {
				return err
			}
			if err := start.check(cmd); err != nil {
				return err
			}
			name, _, err := net.SplitHostPort(addr)
			if err != nil {
				return fmt.Errorf("--addr %s is not an address such as 127.0.0.1:8080: %w", addr, err)
			}
			l, err := net.Listen("tcp", addr)
			if err != nil {
				return fmt.Errorf("--addr %s: %w", addr, err)
			}
			defer l.Close()
			began := time.Now()
			v, err := open()
			if errors.Is(err, view.ErrInterrupted) {
				return exit{exitNotGreen, err.Error()}
			}
			if err != nil {
				return err
			}
			defer v.Close()
			fragment, err := start.fragment(cmd, v, f.host.number)
			if err != nil {
				return err
			}
			p := newPrinter(cmd.OutOrStdout())
			p.row("run     ", fmt.Sprintf("recorded %s inputs (%s on disk) in %s", results.Integer(v.Inputs()), results.Bytes(uint64(v.Tape())), results.Span(results.Seconds(time.Since(began)))))
			bound := netip.MustParseAddrPort(l.Addr().String())
			where := bound.String()
			if bound.Addr().IsUnspecified() {
				where = fmt.Sprintf("localhost:%d", bound.Port())
			}
			p.row("page    ", "http://"+where+"/"+fragment)
			if !bound.Addr().Unmap().IsLoopback() {
				p.row("warning ", "anyone who can reach this address can read the run")
			}
			p.row("stop    ", "Ctrl-C")
			return serve(cmd.Context(), v.Server(name), l)
		},
	}
	fs := cmd.Flags()
	fs.StringVar(&addr, "addr", "127.0.0.1:0", "listen on this `ADDRESS`; port 0 picks a free port")
	fs.DurationVar(&start.at, "at", 0, "open the page at this virtual time (default: the failure's cause)")
	fs.Var(&f.host, "host", "open the page with this `HOST` selected, a number or a group")
	fs.StringVar(&start.request, "request", "", "open the page at the request with this `ID` or name")
	fs.StringVar(&start.event, "event", "", "open the page at the step of the event with this `ID`, from trace")
	fs.StringVar(&f.device, "device", "cpu", "device for compute jobs: cpu, webgpu or auto")
	fs.IntVar(&f.nodes, "nodes", 0, "number of nodes, if RUN is NAME@SEED")
	f.against.add(fs)
	fs.StringArrayVar(&f.set, "set", nil, "change a setting, as `KEY=VALUE`, if RUN is NAME@SEED")
	return cmd
}

// viewerOf checks RUN and the flags, and returns the function that does the slow work of opening it.
func (f *replayFlags) viewerOf(cmd *cobra.Command, arg string) (func() (*view.Viewer, error), error) {
	if isRecording(arg) {
		return func() (v *view.Viewer, err error) {
			err = readRecording(cmd, arg, func(in io.Reader) error {
				v, err = view.OpenRecording(arg, in)
				return err
			})
			return v, err
		}, f.checkForRecording(cmd)
	}
	t, err := findRunnable(cmd, arg)
	if err != nil {
		return nil, err
	}
	set, err := f.settings(cmd, t)
	if err != nil {
		return nil, err
	}
	err = f.findHost(cmd, t, set)
	if err != nil {
		return nil, err
	}
	return func() (*view.Viewer, error) {
		set.Stop = interrupted(cmd.Context())
		m := meter.New(cmd.OutOrStdout(), 5*time.Second)
		defer m.Close()
		update, end := showRun(m, arg)
		defer end()
		set.Progress = update
		return view.Open(arg, t.run, set)
	}, nil
}

// viewStart holds the flags that say where the page opens.
type viewStart struct {
	at             time.Duration
	request, event string
}

func (s *viewStart) check(cmd *cobra.Command) error {
	namesTimeOrHost := cmd.Flags().Changed("at") || cmd.Flags().Changed("host")
	switch {
	case s.at < 0:
		return fmt.Errorf("--at %v: virtual time begins at 0", s.at)
	case s.request != "" && s.event != "", s.request+s.event != "" && namesTimeOrHost:
		return errors.New("--request and --event each name a time and a host: give one of them, or else --at and --host")
	case s.event == "":
		return nil
	}
	if _, err := view.ParseEvent(s.event); err != nil {
		return fmt.Errorf("--event: %w", err)
	}
	return nil
}

// fragment returns the URL fragment that opens the page there.
func (s *viewStart) fragment(cmd *cobra.Command, v *view.Viewer, host uint) (string, error) {
	switch {
	case s.request != "":
		fragment, err := v.RequestFragment(s.request)
		if err != nil {
			return "", fmt.Errorf("--request %s: %w", s.request, err)
		}
		return fragment, nil
	case s.event != "":
		fragment, err := v.EventFragment(s.event)
		if err != nil {
			return "", fmt.Errorf("--event %s: %w", s.event, err)
		}
		return fragment, nil
	}
	var parts []string
	if cmd.Flags().Changed("at") {
		parts = append(parts, "at="+url.QueryEscape(s.at.String()))
	}
	if host != 0 {
		parts = append(parts, "host="+strconv.Itoa(int(host)))
	}
	if len(parts) == 0 {
		return "", nil
	}
	return "#" + strings.Join(parts, "&"), nil
}

// serve serves HTTP until the command is interrupted.
func serve(ctx context.Context, s *http.Server, l net.Listener) error {
	done := context.AfterFunc(ctx, func() {
		limit, cancel := context.WithTimeout(context.Background(), 2*time.Second)
		defer cancel()
		if s.Shutdown(limit) != nil {
			s.Close()
		}
	})
	defer done()
	if err := s.Serve(l); !errors.Is(err, http.ErrServerClosed) {
		return err
	}
	return nil
}
