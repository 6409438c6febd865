package fault

import (
	"math/rand/v2"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// linkFault applies a netsim rule to all links of some hosts, in both directions. The simulator counts the affected
// packets.
type linkFault struct {
	hosts netsim.HostSet
	rule  netsim.Rule
}

func (l *linkFault) Begin(w *sim.World) {
	all, r := allHosts(w.Hosts()), l.rule
	r.Key = w.Rand("rule").Uint64()
	r.From, r.To = l.hosts, all
	w.Net().Add(w.Cause(), r)
	if rest := all.Without(l.hosts); rest.Len() > 0 { // a second rule, because Both would apply twice to links within l.hosts
		r.From, r.To = rest, l.hosts
		w.Net().Add(w.Cause(), r)
	}
}

func (l *linkFault) End(w *sim.World) { w.Net().Remove(w.Cause()) }

// linkWindows generates the windows of a fault on the links of the selected hosts.
func linkWindows(env DrawEnv, r *rand.Rand, who Who, when When, spells Spells, newFault func(l linkFault) (instance, error)) ([]sim.Window, error) {
	return groupWindows(env, r, who, when, spells, func(hosts netsim.HostSet) (instance, error) { return newFault(linkFault{hosts: hosts}) })
}
