package scenarios

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lifegraph-os/lgos-sim/netsim"
	"github.com/lifegraph-os/lgos-sim/node/wire"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Settings are what a run may choose beside the scenario and what does not change its digest.
type Settings struct {
	Seed   uint64
	Luck   uint64            // perturbs the packets' delays and losses alone: same people, plan and places; 0 is the seed's own luck
	LuckAt *sim.Perturb      // another luck from an instant on, see sim.Config.Perturb; not kept in the plan
	Nodes  int               // 0 is the scenario's own
	Hosts  netsim.HostSet    // those that take part; empty is all
	Set    map[string]string // keys of Keys
	Device string            // cpu, webgpu or auto; empty is cpu

	Workers    int        // of the window engine, see sim.Config.Workers; 0 is the sequential engine
	Strategies Strategies // a user's own, beside ours; not kept in the plan

	Limits   Limits
	Record   []sim.HostID // hosts whose inputs are kept, to be replayed alone
	Tape     sim.Tape     // told what all other hosts see, see sim.Config.Tape
	Observe  sim.Checker  // beside the checkers: sees events, gives no verdict that counts
	Until    *sim.Key
	Ready    func(nodes int) // told once, when everything is set up and the run begins
	Progress func(sim.Progress)
	Enough   string        // the run may end once this checker has failed
	Stop     func() string // polled: a reason ends the run as unknown
	Poison   bool
	NoHashes bool                                    // the result holds no hashes of single events, with which a replay is compared
	Alone    bool                                    // no other run shares the process meanwhile, so that what the process takes is this run's; else its cost is its wall time alone
	Say      func(string)                            // told, in one line, what is done without and why
	Seat     func(h sim.HostID, s sim.Seat) sim.Seat // a user's own process beside our nodes; with a Liar of any name nothing is expected of it
}

// Limits end a run as unknown.
type Limits struct {
	MaxWall   time.Duration
	MaxEvents uint64
	MaxMem    int64 // bytes of Go heap

	// MaxWallFailed is MaxWall for a run in which a checker has failed unexpectedly. A bug can make nodes breed work for ever.
	MaxWallFailed time.Duration
}

// ParseHosts reads lists of hosts as plans write them, 3 or 2-4, of a run with so many nodes. Errors name the flag.
func ParseHosts(flag string, lists []string, nodes int) ([]sim.HostID, error) {
	var all netsim.HostSet
	for _, text := range lists {
		hosts, err := netsim.ParseHosts(text)
		if err == nil && hosts.Len() == 0 {
			err = fmt.Errorf("it names no host")
		}
		if err != nil {
			return nil, fmt.Errorf("%s %s: %w", flag, text, err)
		}
		if top := hosts.Max(); int(top) > nodes {
			return nil, fmt.Errorf("%s %s: there is no host %d; the run has %d", flag, text, top, nodes)
		}
		for h := range hosts.All() {
			all.Add(h)
		}
	}
	return slices.Collect(all.All()), nil
}

// KeyDoc describes one key of --set.
type KeyDoc struct{ Name, Doc, Default string }

// key is a setting that a scenario understands.
type key struct {
	KeyDoc
	apply func(s *Scenario, v string) error
}

// keys lists what may be set in a scenario.
func keys(s Scenario) []key {
	all := []key{
		{KeyDoc{"store", "shared: all nodes use one table of verified operations; private: each has its own. The digest is the same", "shared"}, func(_ *Scenario, v string) error {
			if v != "shared" && v != "private" {
				return fmt.Errorf("%q must be shared or private", v)
			}
			return nil
		}},
		{KeyDoc{"duration", "virtual time during which clients work and faults are injected", s.Duration.String()}, duration(func(s *Scenario) *time.Duration { return &s.Duration })},
		{KeyDoc{"sample", "interval at which checkers sample node state", s.Sample.String()}, duration(func(s *Scenario) *time.Duration { return &s.Sample })},
		{KeyDoc{"gossip", "anti-entropy interval: how often nodes compare heads", s.Node.period().String()}, duration(func(s *Scenario) *time.Duration { return &s.Node.Gossip })},
		{KeyDoc{"fanout", "number of neighbours to which a new operation is pushed", strconv.Itoa(s.Node.fanout())}, func(s *Scenario, v string) error {
			n, err := strconv.Atoi(v)
			if err != nil || n < 1 || n > 64 {
				return fmt.Errorf("%q is not a count in 1..64", v)
			}
			s.Node.Fanout = n
			return nil
		}},
		{KeyDoc{"kernel", "node release for groups that do not specify one", fmt.Sprint(s.kernel(Group{}))}, func(s *Scenario, v string) error {
			n, err := strconv.Atoi(v)
			if err != nil || n < 1 || n > wire.Newest {
				return fmt.Errorf("%q is not a node release in 1..%d", v, wire.Newest)
			}
			s.Node.Kernel = uint8(n)
			return nil
		}},
		{KeyDoc{"loss", "fraction of packets that the network drops", fmt.Sprint(s.Network.Loss)}, func(s *Scenario, v string) error {
			p, err := strconv.ParseFloat(v, 64)
			if err != nil || !(p >= 0 && p < 1) {
				return fmt.Errorf("%q is not a fraction from 0 to below 1", v)
			}
			s.Network.Loss = p
			return nil
		}},
	}
	if slices.ContainsFunc(s.Groups, func(g Group) bool { return g.Liar != nil }) {
		all = append(all, key{KeyDoc{"liars", "off: run the same workload with every Byzantine node made honest", "on"}, func(s *Scenario, v string) error {
			if v == "off" {
				s.Groups = s.reformed()
			} else if v != "on" {
				return fmt.Errorf("%q must be on or off", v)
			}
			return nil
		}})
	}
	all = append(all, broadcastKeys(&s)...)
	for i, w := range s.Work {
		switch spec := w.Spec.(type) {
		case *workload.Trace:
			all = append(all, key{KeyDoc{"trace", "editing trace to replay: a file of concurrent transactions, plain or gzip", spec.File}, func(s *Scenario, v string) error {
				t := *s.Work[i].Spec.(*workload.Trace)
				t.File = v
				s.Work[i].Spec = &t
				return nil
			}}, key{KeyDoc{"limit", "maximum number of transactions to replay; 0 means all", strconv.Itoa(spec.Limit)}, func(s *Scenario, v string) error {
				n, err := strconv.Atoi(v)
				if err != nil || n < 0 {
					return fmt.Errorf("%q is not a count", v)
				}
				t := *s.Work[i].Spec.(*workload.Trace)
				t.Limit = n
				s.Work[i].Spec = &t
				return nil
			}}, key{KeyDoc{"near", "minimum one-way latency between two writers; 0s means no limit", spec.Near.String()}, seating(i, func(t *workload.Trace) *time.Duration { return &t.Near })},
				key{KeyDoc{"far", "maximum one-way latency between two writers; 0s means no limit", spec.Far.String()}, seating(i, func(t *workload.Trace) *time.Duration { return &t.Far })})
		}
	}
	if n := chats(&s); n > 0 {
		all = append(all, key{KeyDoc{"operations", "total number of chat operations", strconv.Itoa(n)}, func(s *Scenario, v string) error {
			want, err := strconv.Atoi(v)
			if err != nil || want < 1 || want > workload.MaxDeeds {
				return fmt.Errorf("%q is not a count in 1..%d", v, workload.MaxDeeds)
			}
			for i, w := range s.Work {
				if c, ok := w.Spec.(*workload.Chat); ok {
					scaled := *c
					scaled.Operations = max(1, c.Operations*want/n)
					s.Work[i].Spec = &scaled
				}
			}
			return nil
		}})
	}
	return all
}

// chats returns the total number of operations in the scenario's chat workloads.
func chats(s *Scenario) (n int) {
	for _, w := range s.Work {
		if c, ok := w.Spec.(*workload.Chat); ok {
			n += c.Operations
		}
	}
	return n
}

func duration(field func(*Scenario) *time.Duration) func(*Scenario, string) error {
	return func(s *Scenario, v string) error {
		d, err := time.ParseDuration(v)
		if err != nil || d <= 0 {
			return fmt.Errorf("%q is not a positive duration such as 30s", v)
		}
		*field(s) = d
		return nil
	}
}

// seating returns a setter for a bound on the latency between writers.
func seating(work int, field func(*workload.Trace) *time.Duration) func(*Scenario, string) error {
	return func(s *Scenario, v string) error {
		d, err := time.ParseDuration(v)
		if err != nil || d < 0 {
			return fmt.Errorf("%q is not a duration such as 100ms", v)
		}
		t := *s.Work[work].Spec.(*workload.Trace)
		*field(&t) = d
		s.Work[work].Spec = &t
		return nil
	}
}

// Keys documents what --set takes in a scenario.
func Keys(s Scenario) []KeyDoc {
	var docs []KeyDoc
	for _, k := range keys(s) {
		docs = append(docs, k.KeyDoc)
	}
	return docs
}

// with returns the scenario as the settings change it. Unknown keys and bad values are errors that name the key.
func (s Scenario) with(set map[string]string) (Scenario, error) {
	s.Work = slices.Clone(s.Work)
	known := keys(s)
	for name, v := range sortedPairs(set) {
		i := slices.IndexFunc(known, func(k key) bool { return k.Name == name })
		if i < 0 {
			var names []string
			for _, k := range known {
				names = append(names, k.Name)
			}
			return s, fmt.Errorf("--set %s: scenario %s has no such key; it has %s", name, s.Name, strings.Join(names, ", "))
		}
		if err := known[i].apply(&s, v); err != nil {
			return s, fmt.Errorf("--set %s: %w", name, err)
		}
	}
	return s, nil
}

// The kernel's own settings, which scenarios may change.
const (
	defaultFanout = 4
	defaultPeriod = time.Second
)

// Quorum is w: an operation with receipts from so many other hosts is durable.
func (n Node) Quorum() int { return cmp.Or(n.Receipts, 2) }

func (n Node) fanout() int {
	if n.Fanout > 0 {
		return n.Fanout
	}
	return defaultFanout
}

func (n Node) period() time.Duration {
	if n.Gossip > 0 {
		return n.Gossip
	}
	return defaultPeriod
}
