package earlier

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Compared says where a run parts from that of the other build.
type Compared struct {
	Difference *Difference      // nil if all events are the same
	Verdict    *results.Verdict `json:"-"` // Difference, as a failure of Behaviour
	Events     uint64           // that this build has made
}

// Difference is the first event that differs.
type Difference struct {
	At         time.Duration
	Host       int
	Step       string // the id of the step's input
	What       string // the host, and what each build does
	LastCommon string // the id of the last input before the event
}

// Compare runs a plan in both builds, up to the first event that differs.
func Compare(ctx context.Context, binary string, p *scenarios.PlanFile, set scenarios.Settings) (*Compared, error) {
	text, err := p.Bytes()
	if err != nil {
		return nil, err
	}
	file, err := TemporaryPlan(text)
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(filepath.Dir(file))
	inner, cancel := context.WithCancel(ctx)
	defer cancel()
	c := exec.CommandContext(inner, binary, "trace", file)
	c.Env = append(os.Environ(), "GOMAXPROCS=1")
	var output bytes.Buffer
	c.Stderr = &output
	out, err := c.StdoutPipe()
	if err != nil {
		return nil, err
	}
	if err := c.Start(); err != nil {
		return nil, err
	}
	observer := &comparison{before: bufio.NewReaderSize(out, 1<<16), steps: map[sim.HostID]commonStep{}}
	stop := set.Stop
	set.Observe = observer
	set.Stop = func() string {
		if observer.verdict != nil {
			return "the builds part"
		}
		if stop != nil {
			return stop()
		}
		return ""
	}
	o, err := p.Run(set)
	if err == nil && observer.verdict == nil && o.Record.Cut == "" {
		observer.end(o.Record.Virtual)
	}
	cancel()
	ended := c.Wait()
	switch {
	case cmp.Or(err, ctx.Err()) != nil:
		return nil, cmp.Or(err, ctx.Err()) // a truncated trace does not mean that the run ended
	case observer.events == 0 && ended != nil && output.Len() > 0:
		return nil, errors.New(strings.TrimSpace(output.String()))
	case observer.verdict == nil && o.Record.Cut != "":
		return nil, errors.New(o.Record.Cut)
	}
	compared := &Compared{Verdict: observer.verdict, Events: o.Record.Events}
	if v := observer.verdict; v != nil {
		compared.Difference = &Difference{At: time.Duration(v.At), Host: v.FirstViolation().Hosts[0], Step: v.Event, What: v.Why, LastCommon: observer.latest}
	}
	return compared, nil
}
