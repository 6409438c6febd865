package fault

import (
	"math/rand/v2"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

const kindRebind = "nat-rebinding"

func rebind() []family {
	return []family{{kindRebind, func() Spec { return new(RebindSpec) }, func(a *args) thing { return &rebinder{a.hosts("hosts")} }}}
}

// RebindSpec has the NATs of some hosts forget their mappings, each Times times, as when a router restarts or a phone changes its
// network. A window lasts until the host notices that its connections are dead.
type RebindSpec struct {
	Who   `yaml:",inline"`
	When  `yaml:",inline"`
	Times int `yaml:"times,omitempty"` // 0 is 1
}

func (*RebindSpec) Kind() string { return kindRebind }

func (s *RebindSpec) Windows(env DrawEnv, r *rand.Rand) ([]sim.Window, error) {
	return drawEach(env, r, s.Who, s.When, s.Times, sim.Undetected, func(When) error { return nil }, func(h netsim.HostSet) (thing, time.Duration) {
		return &rebinder{h}, sim.Undetected
	})
}

type rebinder struct{ hosts netsim.HostSet }

func (f *rebinder) Name() string    { return kindRebind }
func (f *rebinder) args() []sim.Arg { return []sim.Arg{hostsArg("hosts", f.hosts)} }
func (f *rebinder) End(*sim.World)  {}

func (f *rebinder) Begin(w *sim.World) {
	for h := range f.hosts.All() {
		w.Rebind(h)
	}
}
