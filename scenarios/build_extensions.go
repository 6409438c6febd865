package scenarios

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// addCheckers adds the checkers of the scenario's extensions to the run.
func (b *builder) addCheckers() error {
	for i, kind := range b.scenario.Extensions().Checkers {
		c := kind.New(b.truth)
		if c == nil || c.Name() != kind.Name {
			return fmt.Errorf("scenarios.Extensions.Checkers[%d]: New must return a checker named %q", i, kind.Name)
		}
		b.config.Checkers = append(b.config.Checkers, c)
	}
	return nil
}

// clientOf creates the client for a script, of a built-in kind or of an extension.
func (b *builder) clientOf(s sim.Script) (sim.Person, error) {
	for _, kind := range b.scenario.Extensions().Workloads {
		if kind.NewSpec().Kind() == s.Kind {
			return kind.NewClient(s)
		}
	}
	return workload.NewWith(s, b.kernels)
}

// faultOf creates the fault for a window, of a built-in kind or of an extension.
func (b *builder) faultOf(w sim.Window) (sim.Fault, error) {
	for _, kind := range b.scenario.Extensions().Faults {
		if kind.NewSpec().Kind() == w.Kind {
			return kind.NewFault(w)
		}
	}
	return fault.New(w)
}

// customSeat passes a host's seat through the processes of the extensions, and then through Settings.Seat.
func (b *builder) customSeat(h sim.HostID, seat sim.Seat) sim.Seat {
	for _, kind := range b.scenario.Extensions().Processes {
		seat = kind.Seat(h, seat)
	}
	if b.settings.Seat != nil {
		seat = b.settings.Seat(h, seat)
	}
	return seat
}

func (b *builder) hasCustomSeats() bool {
	return b.settings.Seat != nil || len(b.scenario.Extensions().Processes) > 0
}
