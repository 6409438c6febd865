package catalog

import (
	"time"

	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// MassFailure is the experiment of the papers on HyParView and Plumtree: a share of the hosts fails at one instant, and the others
// go on broadcasting. In the papers a host learns at once that another is gone; here nothing is mended until neighbours have
// been silent for some seconds, and a dial that nobody answers takes ten. Those who failed return when the last broadcast is over.
// It covers VM-6, SEC-5, I9, I10.
func MassFailure(share float64) Scenario {
	const failure, away = 15 * time.Second, 2 * time.Minute
	s := base("mass-failure", "Many nodes fail at the same instant while the others keep broadcasting.")
	s.Duration, s.Sample, s.Durable = failure+away, time.Minute, 0.5
	s.Network = Network{Kind: "fixed", Latency: 4 * time.Millisecond, Jitter: 0.2}
	s.Node.Broadcast = Broadcast{Timeout: 200 * time.Millisecond, Unbatched: true}
	s.Groups = append(s.Groups, Group{Name: "doomed", Share: share})
	s.Work = []Work{
		{Spec: &workload.Broadcasts{Groups: []string{"people"}, Operations: 3, Begin: failure - 4*time.Second, Every: time.Second}},
		{Spec: &workload.Broadcasts{Groups: []string{"people"}, Operations: 10, Begin: failure + time.Millisecond, Every: 90 * time.Millisecond}},
		{Spec: &workload.Broadcasts{Groups: []string{"people"}, Operations: 58, Begin: failure + 2*time.Second, Every: 2 * time.Second}},
	}
	who, when := fault.Who{Groups: []string{"doomed"}}, between(failure, failure+away)
	s.Faults = []Fault{{Spec: &fault.PowerLossSpec{Who: who, When: when, Restart: restart(away, away)}}}
	return s
}

// PaperFailure is MassFailure as the paper on HyParView has it: fifty cycles have mixed the views, a survivor knows nobody beside
// them, for all contacts fail, and repairs take no time, so that the thousand broadcasts begin when these are over. Unlike there,
// shuffles go on meanwhile; they cannot join those of whom none knows another.
func PaperFailure(share float64) Scenario {
	const cycle, away = 2 * time.Second, 2 * time.Minute
	const failure = 50 * cycle
	s := MassFailure(share)
	s.Duration, s.Sample = failure+away, failure+away
	s.Node.Contacts, s.Node.Membership.Cycle, s.Node.Gossip = "doomed", cycle, 5*time.Second
	s.Work = []Work{{Spec: &workload.Broadcasts{Groups: []string{"people"}, Operations: 1000, Begin: failure + time.Minute, Every: 50 * time.Millisecond}}}
	s.Faults[0].Spec.(*fault.PowerLossSpec).When = between(failure, s.Duration)
	return s
}
