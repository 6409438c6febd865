//go:build !js && !wasip1

package fleet

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/lifegraph-os/lgos-sim/scenarios/search"
)

// pollInterval is how often an idle worker checks for work.
const pollInterval = 5 * time.Second

// attach waits for a sweep that has a live coordinator.
func (s *sweepWorker) attach(ctx context.Context) error {
	build := ThisBuild
	if s.build != nil {
		build = s.build
	}
	watch, err := s.kv.WatchAll(ctx)
	if err != nil {
		return err
	}
	defer func() { _ = watch.Stop() }() // closing the connection stops it anyway
	look := time.NewTicker(pollInterval)
	defer look.Stop()
	all, reported := map[string][]byte{}, map[string]bool{}
	complete := false
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case e, ok := <-watch.Updates():
			switch {
			case !ok:
				return cmp.Or(ctx.Err(), nats.ErrConnectionClosed)
			case e == nil:
				complete = true
			case e.Operation() == jetstream.KeyValuePut:
				all[e.Key()] = e.Value()
			default:
				delete(all, e.Key())
			}
		case <-look.C:
		}
		if !complete {
			continue
		}
		var refused error
		for _, id := range sortedKeys(all) {
			sp, same, err := decodeSpec(all[id], build())
			if err != nil {
				if !reported[id] {
					reported[id] = true
					s.logf("sweep %s cannot be read and is ignored: %v", id, err)
				}
				continue
			}
			switch _, led, err := s.alive(ctx, id, sp.Session); {
			case err != nil || !led:
			case same:
				swarm, err := sp.Draws.swarm(s.Extensions)
				if err != nil {
					refused = fmt.Errorf("%w: sweep %s: %w; run a fleet.Worker with these Extensions", ErrRefused, id, err)
					continue
				}
				s.id, s.spec = id, sp
				return s.begin(swarm)
			default:
				refused = build().mismatchError(id, sp.Build)
			}
		}
		if refused != nil {
			return refused
		}
		if s.idleTooLong() {
			return errOver
		}
	}
}

func sortedKeys(m map[string][]byte) []string {
	var keys []string
	for k := range m {
		keys = append(keys, k)
	}
	slices.Sort(keys)
	return keys
}

func (s *sweepWorker) idleTooLong() bool { return s.Idle > 0 && time.Since(*s.lastWork) > s.Idle }

// begin prepares the worker for the sweep.
func (s *sweepWorker) begin(swarm search.Swarm) error {
	s.sweep = search.SweepOptions{Swarm: swarm, Limits: s.spec.Limits, Repeat: s.spec.Repeat, Strict: s.spec.Strict}
	if s.Again != nil {
		s.sweep.Again = func(ctx context.Context, r search.Recipe) (string, error) {
			return s.Worker.Again(ctx, s.spec.Draws, r)
		}
	}
	if s.Begun != nil {
		s.Begun(s.id, s.spec.Draws, s.spec.Build)
	}
	return nil
}
