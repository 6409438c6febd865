package systems

import (
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// commonPeriod returns the time until which all systems get the same requests: that of the earliest final reads. With those,
// only external nodes get a further write, which checks the property progress.
func commonPeriod(variants []scenarios.Scenario, set scenarios.Settings) (time.Duration, error) {
	until := time.Duration(math.MaxInt64)
	for _, s := range variants {
		p, err := scenarios.NewPlan(s, set)
		if err != nil {
			return 0, err
		}
		if slices.ContainsFunc(p.Plan.Scripts, func(s sim.Script) bool { return s.Kind == "step" }) {
			return 0, fmt.Errorf("%s: steps: the systems take different requests; keep only crash, restart, cut and heal", s.Name)
		}
		until = min(until, p.Plan.End-workload.FinalReads)
	}
	return until, nil
}

// byteMeter is an observer that counts the bytes that nodes send before a time.
type byteMeter struct {
	until time.Duration
	bytes int64
}

func (*byteMeter) Name() string                   { return "bytes" }
func (*byteMeter) Wants() sim.Kinds               { return sim.OnSend }
func (*byteMeter) Sample(time.Duration, sim.View) {}
func (m *byteMeter) Verdict(sim.End) sim.Verdict  { return sim.Verdict{Checker: m.Name(), Checked: 1} }

func (m *byteMeter) Observe(e *sim.Event) {
	if e.Key.At < m.until {
		m.bytes += int64(len(e.Effect.(*step.Send).Bytes))
	}
}
