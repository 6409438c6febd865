package fault

import (
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/run/needs"
	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const kindStalledDisk = "stalled-disk"

func stalledDiskKinds() []kindDef {
	return []kindDef{{kindStalledDisk, func() Spec { return new(StalledDiskSpec) }, func(a *args) instance { return &stalledDiskFault{a.hosts("hosts")} }}}
}

// StalledDiskSpec keeps some hosts' disks from writing, while their nodes run on and can read. Commits neither fail nor
// complete until the window ends, and a crash loses them. A restart does not end the stall.
type StalledDiskSpec struct {
	Who    `yaml:",inline"`
	When   `yaml:",inline"`
	Spells `yaml:",inline"`
}

func (*StalledDiskSpec) Kind() string { return kindStalledDisk }

func (s *StalledDiskSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return groupWindows(env, r, s.Who, s.When, s.Spells, func(hosts netsim.HostSet) (instance, error) { return &stalledDiskFault{hosts}, nil })
}

// Generate chooses one stall that may outlast the node's timeouts, or several short ones.
func (s *StalledDiskSpec) Generate(r *needs.Run) {
	s.When = longPeriod(r)
	s.Begin = max(s.Begin, r.Duration/4) // after the first grants, consents and tasks
	if r.OneIn("short stalls", 3) {
		s.Count = r.Int("stalls", 2, 4)
		s.Length = (s.End - s.Begin) / time.Duration(s.Count+1)
	}
}

type stalledDiskFault struct{ hosts netsim.HostSet }

func (f *stalledDiskFault) Name() string    { return kindStalledDisk }
func (f *stalledDiskFault) args() []sim.Arg { return []sim.Arg{hostsArg("hosts", f.hosts)} }

func (f *stalledDiskFault) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		w.StallDisk(h)
	}
}

func (f *stalledDiskFault) End(*sim.World) {} // the simulator completes the commits
