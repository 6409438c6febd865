package shrunk

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// A stable failure recurs with OtherSeeds other network seeds. Those runs use at least minJitter, so that the seed also
// matters in a network without randomness.
const (
	OtherSeeds = 3
	minJitter  = 0.2
)

// Stability counts the other network seeds that were tried, and those with which a failure recurred.
type Stability struct{ Seeds, Failing int }

// Fragile reports whether the failure is not known to recur with all other network seeds.
func (s Stability) Fragile() bool { return s.Failing < s.Seeds || s.Seeds < OtherSeeds }

func (s Stability) String() string {
	if s.Seeds == 0 {
		return "not run with other network seeds"
	}
	return fmt.Sprintf("fails with %d of %d other network seeds", s.Failing, s.Seeds)
}

// WithOtherSeed returns a plan with its n-th other network seed, counted from 1. Jitter postpones the checkers' deadlines, so
// the end moves with them: otherwise no liveness property could fail.
func WithOtherSeed(p scenarios.PlanFile, n int) scenarios.PlanFile {
	p.Settings.Luck ^= uint64(n) << 32
	if p.LuckAt.Luck != 0 {
		p.LuckAt.Luck ^= uint64(n) << 32
	}
	if p.Scenario.Network.Jitter >= minJitter {
		return p
	}
	before, _ := p.Settled() // an invalid plan keeps its end, and its run reports the error
	p.Scenario.Network.Jitter = minJitter
	after, _ := p.Settled()
	p.Plan.End += max(0, after.End-before.End)
	return p
}

// Recurs reports whether a run violates a property, or fails a checker that declares none. It need not do so first.
func Recurs(r *results.Record, name string) bool {
	_, violated := r.Failure(name)
	return violated
}
