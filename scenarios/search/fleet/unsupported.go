//go:build js || wasip1

package fleet

import (
	"context"
	"errors"

	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

const builds = false

var errNoNATS = errors.New("NATS is not available on this target")

// New returns an error: on this target a sweep runs in a single process.
func New(Options) (search.Crew, error) { return nil, errNoNATS }

// Run returns an error, because this target has no NATS.
func (w *Worker) Run(context.Context) error { return errNoNATS }

// RunWorkers returns an error, because this target has no NATS.
func RunWorkers(context.Context, Options) error { return errNoNATS }
