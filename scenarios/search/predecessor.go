package search

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/lifegraph-os/lgos-sim/internal/run/earlier"
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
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
	file, err := earlier.TemporaryPlan(plan)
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

// Behaviour is the checker name under which a difference between two builds is reported.
const Behaviour = earlier.Behaviour

// Compare runs a plan in both builds up to the first event that differs. The record covers only the comparison: it has
// a failed Behaviour verdict if there is such an event, and passes otherwise.
func (b *Predecessor) Compare(ctx context.Context, p *scenarios.PlanFile, set scenarios.Settings) (*results.Record, error) {
	c, err := earlier.Compare(ctx, b.Binary, p, set)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", b.Name, err)
	}
	r := &results.Record{Outcome: results.Pass, Events: c.Events}
	if v := c.Verdict; v != nil {
		r.Outcome, r.Why, r.Verdicts = results.Fail, v.Why, []results.Verdict{*v}
	}
	return r, nil
}
