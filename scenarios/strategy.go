package scenarios

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers"
	"github.com/lifegraph-os/lgos-sim/node/gossip"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// Broadcast is what a scenario says of the broadcast of kernel 3; zero fields are the kernel's own.
type Broadcast struct {
	Timeout    time.Duration `yaml:"timeout,omitempty"`    // how long a node waits for an announced operation before requesting it
	Batch      time.Duration `yaml:"batch,omitempty"`      // announcements are gathered for so long
	Unbatched  bool          `yaml:"unbatched,omitempty"`  // they leave at once instead
	Threshold  int           `yaml:"threshold,omitempty"`  // of plumtree: a link that saves so many hops enters the tree; 0 is none
	Unsurveyed bool          `yaml:"unsurveyed,omitempty"` // of plumtree: a tree that has changed is not laid anew every minute
}

// Strategies of broadcast by the names that node.strategy takes. Each call makes that of one space of one node.
type Strategies map[string]func() gossip.Strategy

func (n Node) strategy() string { return cmp.Or(n.Strategy, "plumtree") }

// figures are the times with which nodes are configured.
func (b Broadcast) figures(strategy string) checkers.BroadcastFigures {
	f := checkers.BroadcastFigures{Strategy: strategy, Timeout: cmp.Or(b.Timeout, 2*time.Second), Small: 1 << 10}
	if !b.Unbatched {
		f.Batch = cmp.Or(b.Batch, 200*time.Millisecond)
	}
	return f
}

func (b Broadcast) bounds() error {
	if b.Unbatched && b.Batch != 0 {
		return fmt.Errorf("node.broadcast: batch %v and unbatched: give one", b.Batch)
	}
	return cmp.Or(span("node.broadcast.timeout", cmp.Or(b.Timeout, time.Second), time.Millisecond, time.Minute), span("node.broadcast.batch", b.Batch, 0, time.Minute),
		count("node.broadcast.threshold", b.Threshold, 0, 1000))
}

// policy is how the scenario's nodes broadcast, by one of our strategies or of a user's own.
func (s *Scenario) policy(own Strategies) (gossip.Policy, error) {
	n, survey := s.Node, time.Minute
	if n.Broadcast.Unsurveyed {
		survey = 0
	}
	all := Strategies{
		"flood":     func() gossip.Strategy { return gossip.Flood{} },
		"gossipsub": func() gossip.Strategy { return new(gossip.GossipSub) },
		"plumtree":  func() gossip.Strategy { return &gossip.Plumtree{Threshold: n.Broadcast.Threshold, Survey: survey} },
	}
	maps.Copy(all, own)
	f := n.Broadcast.figures(n.strategy())
	p := gossip.Policy{Strategy: all[f.Strategy], Timeout: f.Timeout, Batch: f.Batch}
	switch {
	case p.Strategy == nil:
		return p, fmt.Errorf("node.strategy: %q is none of %s", f.Strategy, strings.Join(slices.Sorted(maps.Keys(all)), ", "))
	case !s.broadcasts() && (n.Strategy != "" || n.Broadcast != Broadcast{}):
		return p, fmt.Errorf("node.strategy and node.broadcast are of kernel 3, which no host runs: set kernel to 3")
	}
	return p, nil
}

// Under gives the scenario as settings change it, without drawing anything. Errors name a key that it does not take, or a
// value beyond its bounds.
func (s Scenario) Under(set Settings) (Scenario, error) {
	s, err := s.with(set.Set)
	if err == nil {
		_, err = s.policy(set.Strategies)
	}
	return s, cmp.Or(err, s.bounds())
}

// broadcasts tells whether any host comes to run a kernel that has strategies.
func (s *Scenario) broadcasts() bool {
	return slices.ContainsFunc(s.Groups, func(g Group) bool { return max(s.kernel(g), g.Then) >= 3 })
}

// broadcastKeys are the settings of broadcast, and of evenly paced work.
func broadcastKeys(s *Scenario) []key {
	all := []key{
		{KeyDoc{"strategy", "broadcast strategy of node release 3: plumtree, flood or gossipsub", s.Node.strategy()}, func(s *Scenario, v string) error {
			s.Node.Strategy = v
			return nil
		}},
	}
	if s.broadcasts() {
		all = append(all, key{KeyDoc{"threshold", "hops that a link must save to replace a link of the Plumtree tree; 0 turns this off", strconv.Itoa(s.Node.Broadcast.Threshold)}, integer(func(s *Scenario) *int { return &s.Node.Broadcast.Threshold })},
			key{KeyDoc{"timeout", "how long a node waits for an announced operation before requesting it", s.Node.Broadcast.figures("").Timeout.String()}, duration(func(s *Scenario) *time.Duration { return &s.Node.Broadcast.Timeout })})
	}
	if len(s.Work) != 1 {
		return all
	}
	if w, ok := s.Work[0].Spec.(*workload.Broadcasts); ok {
		own := func(s *Scenario) *workload.Broadcasts {
			w := *s.Work[0].Spec.(*workload.Broadcasts)
			s.Work[0].Spec = &w
			return &w
		}
		all = append(all, key{KeyDoc{"senders", "number of nodes that broadcast; 0 means any", strconv.Itoa(w.Senders)}, integer(func(s *Scenario) *int { return &own(s).Senders })},
			key{KeyDoc{"broadcasts", "number of broadcasts", strconv.Itoa(w.Operations)}, integer(func(s *Scenario) *int { return &own(s).Operations })},
			key{KeyDoc{"bytes", "bytes of padding in each broadcast", strconv.Itoa(w.Bytes)}, integer(func(s *Scenario) *int { return &own(s).Bytes })},
			key{KeyDoc{"every", "interval between broadcasts", w.Every.String()}, duration(func(s *Scenario) *time.Duration { return &own(s).Every })})
	}
	return all
}

// integer sets a field whose bounds are looked at with the scenario's.
func integer(field func(*Scenario) *int) func(*Scenario, string) error {
	return func(s *Scenario, v string) (err error) {
		if *field(s), err = strconv.Atoi(v); err != nil {
			return fmt.Errorf("%q is not a count", v)
		}
		return nil
	}
}
