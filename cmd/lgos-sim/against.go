package main

import (
	"github.com/spf13/pflag"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// againstFlags are the flags that turn any scenario into a mixed network.
type againstFlags struct {
	build string
	share float64
}

func (a *againstFlags) add(fs *pflag.FlagSet) {
	fs.StringVar(&a.build, "against", "", "run some hosts on `BUILD`: a release, git revision, folder or .wasm file")
	fs.Float64Var(&a.share, "against-share", 0, "`FRACTION` of the hosts for --against (default: half, up to about 24)")
}

func (a *againstFlags) apply(set *scenarios.Settings) {
	set.Against, set.AgainstShare = a.build, a.share
}

// against prints which hosts --against has changed, and which it could not.
func (p *printer) against(r *results.Record) {
	if r.Against.Build != "" && r.Problem.Code != results.Unmixed {
		p.row("  against ", r.Against.Summary())
	}
}
