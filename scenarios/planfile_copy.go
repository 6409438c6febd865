package scenarios

import (
	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// userCode holds the functions that a program gave to a run, which the text of its plan cannot hold.
type userCode struct {
	extensions Extensions
	strategies Strategies
	seat       func(sim.HostID, sim.Seat) sim.Seat
}

func userCodeOf(s *Scenario, set Settings) userCode {
	return userCode{extensions: s.Extensions(), strategies: set.Strategies, seat: set.Seat}
}

func (c userCode) isEmpty() bool {
	return c.extensions.IsEmpty() && len(c.strategies) == 0 && c.seat == nil
}

// complete gives settings the functions that they do not set.
func (c userCode) complete(set *Settings) {
	if set.Strategies == nil {
		set.Strategies = c.strategies
	}
	if set.Seat == nil {
		set.Seat = c.seat
	}
}

// PlanFile returns a new copy of the run's plan, with the scenario's extensions and the settings' Seat and Strategies.
// Tools that repeat or vary a run start from it.
func (o *Outcome) PlanFile() (*PlanFile, error) {
	p, err := ReadPlanWith(results.PlanName, o.Plan, o.code.extensions)
	if err != nil {
		return nil, err
	}
	p.code = o.code
	p.code.complete(&p.Settings)
	return p, nil
}
