package shrunk

import (
	"fmt"

	"github.com/lifegraph-os/lgos-sim/results"
	"github.com/lifegraph-os/lgos-sim/scenarios"
)

// OtherSeeds is the number of other network seeds with which a stable failure recurs.
const OtherSeeds = 3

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

// WithOtherSeed returns a plan with its n-th other network seed, counted from 1. It has jitter, so that the seed also
// matters in a network without randomness.
func WithOtherSeed(p scenarios.PlanFile, n int) scenarios.PlanFile {
	p.Settings.Luck ^= uint64(n) << 32
	if p.LuckAt.Luck != 0 {
		p.LuckAt.Luck ^= uint64(n) << 32
	}
	return p.Jittered()
}

// Recurs reports whether a run violates a property, or fails a checker that declares none. It need not do so first.
func Recurs(r *results.Record, name string) bool {
	_, violated := r.Failure(name)
	return violated
}
