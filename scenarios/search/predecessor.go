package search

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Predecessor is an earlier build of the command, for differential testing. Running the same plans in both builds shows
// how a change affects the nodes, whether or not a checker covers it.
type Predecessor struct {
	Binary string
	Name   string // for display: a revision or a file
}

// Digest returns the predecessor's digest for a plan. It fails if, for example, the plan names something that the
// predecessor does not know.
func (b *Predecessor) Digest(ctx context.Context, plan []byte) (string, error) {
	file, err := temporaryPlan(plan)
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(filepath.Dir(file))
	return DigestOf(ctx, b.Binary, "replay", file)
}

// DigestOf runs a build of the command in a single-core subprocess and returns the digest that it prints.
func DigestOf(ctx context.Context, binary string, args ...string) (string, error) {
	c := exec.CommandContext(ctx, binary, args...)
	c.Env = append(os.Environ(), "GOMAXPROCS=1")
	var output bytes.Buffer
	c.Stdout, c.Stderr = &output, &output
	err := c.Run()
	for line := range strings.Lines(output.String()) {
		if digest, ok := strings.CutPrefix(line, "digest  "); ok {
			return strings.TrimSpace(digest), nil
		}
	}
	if err == nil {
		err = errors.New("it printed no digest")
	}
	return "", fmt.Errorf("%w\n%s", err, bytes.TrimSpace(output.Bytes()))
}

// Compare runs a plan in both builds up to the first event that differs. The record covers only the comparison: it has
// a failed Behaviour verdict if there is such an event, and passes otherwise.
func (b *Predecessor) Compare(ctx context.Context, p *scenarios.PlanFile, set scenarios.Settings) (*results.Record, error) {
	text, err := p.Bytes()
	if err != nil {
		return nil, err
	}
	file, err := temporaryPlan(text)
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(filepath.Dir(file))
	inner, cancel := context.WithCancel(ctx)
	defer cancel()
	c := exec.CommandContext(inner, b.Binary, "trace", file)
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
		return nil, fmt.Errorf("%s: %s", b.Name, bytes.TrimSpace(output.Bytes()))
	case observer.verdict == nil && o.Record.Cut != "":
		return nil, errors.New(o.Record.Cut)
	}
	r := &results.Record{Outcome: results.Pass, Events: o.Record.Events}
	if v := observer.verdict; v != nil {
		r.Outcome, r.Why, r.Verdicts = results.Fail, v.Why, []results.Verdict{*v}
	}
	return r, nil
}
