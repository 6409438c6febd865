package fault

import (
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const kindSleep = "sleep"

func sleepKinds() []kindDef {
	return []kindDef{{kindSleep, func() Spec { return new(SleepSpec) }, func(a *args) instance { return newSleepFault(a.hosts("hosts")) }}}
}

// SleepSpec suspends whole machines, as when a laptop's lid is closed. The monotonic clock stops, and so do timers and
// jobs, while the wall clock goes on. Inputs are queued until the host wakes up. Its connections are lost after 30 seconds.
type SleepSpec struct {
	Who     `yaml:",inline"`
	When    `yaml:",inline"`
	Absence `yaml:",inline"`
}

func (*SleepSpec) Kind() string { return kindSleep }

func (s *SleepSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return s.Absence.windows(env, r, s.Who, s.When, newSleepFault)
}

// Generate sometimes lets hosts sleep for so long that they lose their connections.
func (s *SleepSpec) Generate(r *needs.Run) {
	if r.OneIn("long sleep", 5) {
		r.Last(40 * time.Second)
		s.When = When{Begin: 4 * time.Second, End: r.Duration}
	}
	s.Absence = absenceIn(s.When)
}

// sleepFault is a frozen tab whose clock stops too.
type sleepFault struct{ frozenTabFault }

func newSleepFault(hosts netsim.HostSet) instance { return &sleepFault{frozenTabFault{hosts}} }

func (f *sleepFault) Name() string { return kindSleep }

func (f *sleepFault) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		w.Sleep(h)
	}
	w.After(consentTimeout, 0)
}
