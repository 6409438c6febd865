//go:build !lean

package main

import (
	"context"
	"errors"
	"fmt"
	"os"

	"github.com/lifegraph-os/lgos-sim/internal/source/change"
	"github.com/lifegraph-os/lgos-sim/scenarios/explain"
	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// explainWithBase has an explanation compare its run with --base. For a revision, it also builds the working folder with probes in
// the changed lines. The result removes the builds.
func explainWithBase(ctx context.Context, base string, o *explain.Options) (remove func(), err error) {
	dir, err := os.MkdirTemp("", "lgos-sim-before-")
	if err != nil {
		return nil, err
	}
	if o.Say != nil {
		o.Say("building " + base)
	}
	b, err := basePredecessor(ctx, base, dir)
	if err != nil {
		return nil, errors.Join(err, os.RemoveAll(dir))
	}
	var d *search.Director
	if !exists(base) {
		d, err = search.NewDirector(ctx, search.DirectedOptions{Since: base, Say: o.Say})
		if err != nil && !errors.Is(err, change.ErrNone) {
			return nil, errors.Join(fmt.Errorf("--base %s: %w", base, err), os.RemoveAll(dir))
		}
	}
	o.FirstDifference = b.FirstDifference(ctx, d)
	if d != nil {
		o.ChangedLines = d.ChangedLines(ctx)
	}
	return func() {
		if d != nil {
			d.Close()
		}
		_ = os.RemoveAll(dir)
	}, nil
}
