package scenarios

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/internal/source/released"
	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/scenarios/internal/spec"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
	"github.com/lifegraph-os/lgos-sim/sim"
	"github.com/lifegraph-os/lgos-sim/sim/byzantine"
	"github.com/lifegraph-os/lgos-sim/sim/fault"
)

// maxFlakeRate is the highest acceptable probability that a seed makes a run invalid, or lets an expected failure pass.
const maxFlakeRate = 1e-6

var sizesTried = []int{60, 1000, 3000}

// TestBefriend checks that ensureHonestAnchors puts two honest peers among the first contacts whenever there are two, and
// neither loses nor duplicates a contact.
func TestBefriend(t *testing.T) {
	s := builtin("withholders")
	c, err := newLayout(&s, 60, op.CharterV2, 1, goOn)
	if err != nil {
		t.Fatal(err)
	}
	honest := func(a step.Addr) bool { return c.hosts[sim.HostOf(a)-1].group.Liar == nil }
	count := func(all []step.Addr) (n int) {
		for _, a := range all {
			if honest(a) {
				n++
			}
		}
		return n
	}
	r, helped := rand.New(rand.NewPCG(1, 2)), 0
	for range 20_000 {
		var contacts []step.Addr
		for _, i := range r.Perm(len(c.hosts))[:r.IntN(12)] {
			contacts = append(contacts, sim.AddrOf(c.hosts[i].host))
		}
		before, first := slices.Sorted(slices.Values(contacts)), min(dials, len(contacts))
		had := count(contacts[:first])
		c.ensureHonestAnchors(contacts)
		if got := count(contacts[:first]); got < min(2, first, count(contacts)) || got < had || !slices.Equal(before, slices.Sorted(slices.Values(contacts))) {
			t.Fatalf("%d of %v are honest, %d before", got, contacts, had)
		} else if got > had {
			helped++
		}
	}
	if helped == 0 {
		t.Error("nobody was ever surrounded")
	}
}

// mainLiars is the number of Byzantine strategies in all-at-once. pandemonium has more.
const mainLiars = 13

// TestPandemonium checks that 30% of its hosts, and one beacon, are Byzantine.
func TestPandemonium(t *testing.T) {
	s := builtin("pandemonium")
	for _, nodes := range []int{100, 1000} {
		c, err := newLayout(&s, nodes, op.CharterV2, 1, goOn)
		if err != nil {
			t.Fatal(err)
		}
		liars := 0
		for _, n := range c.byzantineCounts() {
			liars += n
		}
		if liars-c.byzantineCounts()["amnesiac"] != nodes*3/10 || c.byzantineCounts()["amnesiac"] != 1 {
			t.Errorf("of %d nodes these lie: %v", nodes, c.byzantineCounts())
		}
	}
}

// TestMainCast checks the mix of hosts in all-at-once.
func TestMainCast(t *testing.T) {
	s := builtin("all-at-once")
	for _, nodes := range sizesTried {
		c, err := newLayout(&s, nodes, op.CharterV2, 1, goOn)
		if err != nil {
			t.Fatal(err)
		}
		liars, old, strategies := 0, 0, map[string]bool{}
		for i := range c.hosts {
			g := c.hosts[i].group
			if strategyOf(g) != "" {
				liars++
				strategies[strategyOf(g)] = true
			}
			if g.Build != "" && g.Build != released.Newest().Name {
				t.Errorf("group %s runs %s, want no compiled node but that of the newest release", g.Name, g.Build)
			}
			if g.Kernel == 1 || g.Kernel == 3 || g.Build != "" {
				old++
			}
		}
		seats := c.workloadHosts()
		authors := len(seats["team"]) + len(seats["authors"]) + len(seats["residents"])
		if 10*liars < nodes || len(strategies) != mainLiars || 10*old < nodes || len(c.spaces) != 3 || 5*authors < nodes {
			t.Errorf("of %d nodes %d lie in %d ways, %d are old, %d are authors, in %d spaces", nodes, liars, len(strategies), old, authors, len(c.spaces))
		}
	}
}

// TestDealt checks that the hosts of a group are spread over the spaces as evenly as possible.
func TestDealt(t *testing.T) {
	slow.Skip(t)
	for _, s := range All() {
		for seed := range sim.Seed(5) {
			c, err := newLayout(&s, 60, op.CharterV2, seed, goOn)
			if err != nil {
				t.Fatal(err)
			}
			for i := range s.Groups {
				g := &s.Groups[i]
				count := make([]int, len(s.Spaces))
				for _, m := range c.hosts {
					for _, k := range m.spaces {
						if m.group.Name == g.Name {
							count[k]++
						}
					}
				}
				if len(g.Spaces) == 0 && slices.Max(count)-slices.Min(count) > 1 {
					t.Errorf("%s@%d: the spaces have %d of group %s", s.Name, seed, count, g.Name)
				}
			}
		}
	}
}

// fewer returns the probability that a sample of w from n contains fewer than k of m marked items (hypergeometric).
func fewer(k, n, m, w int) float64 {
	choose := func(n, k int) float64 {
		if k < 0 || k > n {
			return 0
		}
		x := 1.0
		for i := range k {
			x *= float64(n-i) / float64(i+1)
		}
		return x
	}
	p, w := 0.0, min(w, n)
	for i := range k {
		p += choose(m, i) * choose(n-m, w-i) / choose(n, w)
	}
	return p
}

// TestLiarsAreDrawn computes from a scenario's layout the probability that no worker of a Byzantine strategy is ever
// selected for a task. Under faults a third of the tasks may be lost, because the requester is down or the task is settled
// beyond a partition. Where a quorum must hold, each space has fewer colluders than the quorum and an honest majority.
// Where it must fail, it almost surely does.
func TestLiarsAreDrawn(t *testing.T) {
	slow.Skip(t)
	for _, s := range All() {
		for _, w := range s.Work {
			spec, ok := w.Spec.(*workload.Compute)
			if !ok {
				continue
			}
			for _, nodes := range sizesTried {
				if nodes >= maxRoles*len(s.Spaces) {
					continue // too many roles for a genesis
				}
				t.Run(fmt.Sprint(s.Name, "/", nodes), func(t *testing.T) {
					for seed := range sim.Seed(2) {
						drawnOf(t, &s, spec, nodes, seed)
					}
				})
			}
		}
	}
}

func drawnOf(t *testing.T, s *Scenario, spec *workload.Compute, nodes int, seed sim.Seed) {
	c, err := newLayout(s, nodes, op.CharterV2, seed, goOn)
	if err != nil {
		t.Fatal(err)
	}
	quorum := max(spec.Quorum, 2)
	workers := max(spec.Workers, quorum+1)
	tasks := float64(spec.Tasks)
	if len(s.Faults) > 0 {
		tasks *= 2.0 / 3
	}
	lenders := make([]map[string]int, len(c.spaces)) // by strategy; the honest under ""
	givers, total := make([]float64, len(c.spaces)), 0.0
	for k := range lenders {
		lenders[k] = map[string]int{}
	}
	kinds := map[string]bool{}
	for _, m := range c.hosts {
		for _, k := range m.spaces {
			if slices.Contains(spec.Lenders, m.group.Name) {
				lenders[k][strategyOf(m.group)]++
				kinds[strategyOf(m.group)] = true
			}
			if slices.Contains(spec.Givers, m.group.Name) {
				givers[k] += 1 / float64(len(m.spaces))
				total += 1 / float64(len(m.spaces))
			}
		}
	}
	delete(kinds, "")
	for _, kind := range slices.Sorted(maps.Keys(kinds)) {
		missed, held := 0.0, 0.0
		for k, l := range lenders {
			all := 0
			for _, n := range l {
				all += n
			}
			missed += givers[k] / total * fewer(1, all, l[kind], workers)
			agreeing := l[kind]
			if copiers := l[(*byzantine.Copier)(nil).Kind()]; copiers > 0 { // they second any other Byzantine worker
				agreeing = min(copiers+1, all-l[""])
			}
			held += givers[k] / total * fewer(quorum, all, agreeing, workers)
			colluders := l[(*byzantine.Colluder)(nil).Kind()]
			if len(s.Expect) == 0 && (colluders >= quorum || l[""] < quorum || 2*l[""] <= all) {
				t.Errorf("seed %d: in space %d a quorum of %d stands on %v", seed, k, quorum, l)
			}
		}
		if p := math.Pow(missed, tasks); p > maxFlakeRate {
			t.Errorf("seed %d: no %s is drawn at a chance of %.1e: %v", seed, kind, p, lenders)
		}
		if p := math.Pow(held, tasks); len(s.Expect) > 0 && p > maxFlakeRate {
			t.Errorf("seed %d: every quorum holds at a chance of %.1e: %v", seed, p, lenders)
		}
	}
}

// once reports whether a single fault crashes hosts, each only once, so that it finds them all up.
func once(faults []Fault) bool {
	crashes, times := 0, 0
	for _, f := range faults {
		switch f := f.Spec.(type) {
		case *fault.TabCrashSpec:
			crashes, times = crashes+1, max(times, f.Times)
		case *fault.PowerLossSpec, *fault.TornStepSpec, *fault.LostDiskSpec:
			crashes++
		}
	}
	return crashes == 1 && times <= 1
}

// TestCrashesFindHostsUp bounds the probability that a crash fault has no effect because all its hosts are already down.
// It is computed from the fraction of time that hosts spend down.
func TestCrashesFindHostsUp(t *testing.T) {
	for _, s := range All() {
		for _, nodes := range sizesTried {
			down, struck := 0.0, map[string]float64{}
			drawn := false // where all faults name their hosts, nothing is left to chance
			crash := func(kind string, hosts float64, times int, w fault.When, r fault.Restart) {
				drawn = drawn || hosts > 0
				n := max(1, math.Round(hosts)) * float64(max(1, times))
				struck[kind] += n // the ledger has one row for all faults of a kind
				down += n / float64(nodes) * float64(r.Least+r.Most) / 2 / float64(w.End-w.Begin)
			}
			for _, f := range s.Faults {
				switch f := f.Spec.(type) {
				case *fault.TabCrashSpec:
					crash(f.Kind(), f.Share*float64(nodes), f.Times, f.When, f.Restart)
				case *fault.PowerLossSpec:
					crash(f.Kind(), f.Share*float64(nodes), f.Times, f.When, f.Restart)
				case *fault.TornStepSpec:
					crash(f.Kind(), f.Share*float64(nodes), f.Times, f.When, f.Restart)
					delete(struck, f.Kind()) // it waits until the host is up
				case *fault.LostDiskSpec:
					crash(f.Kind(), float64(f.AtOnce), f.Times, f.When, f.Restart)
					delete(struck, f.Kind()) // a disk is lost in a host that is down as well
				}
			}
			for kind, hosts := range struck {
				if !drawn || once(s.Faults) {
					continue
				}
				if p := math.Pow(down, hosts); p > maxFlakeRate {
					t.Errorf("%s at %d nodes: all of the %v hosts that %s strikes are down at a chance of %.1e", s.Name, nodes, hosts, kind, p)
				}
			}
		}
	}
}

// TestSomeWriteTwice checks by the pigeonhole principle that, for any seed and size, some equivocator writes enough
// operations to fork one.
func TestSomeWriteTwice(t *testing.T) {
	for _, s := range All() {
		for _, nodes := range sizesTried {
			sizes, err := spec.GroupSizes(&s, nodes)
			if err != nil {
				t.Fatal(err)
			}
			for i, g := range s.Groups {
				if strategyOf(&g) != (*byzantine.Equivocator)(nil).Kind() {
					continue
				}
				most := 0
				for _, w := range s.Work {
					var groups []string
					authors, operations := 0, 0
					switch w := w.Spec.(type) {
					case *workload.Chat:
						groups, authors, operations = w.Groups, w.Authors, w.Operations
					case *workload.Graph:
						groups, authors, operations = w.Groups, w.Authors, w.Operations
					case *workload.Roles:
						groups, operations = w.By, w.Changes
					}
					if slices.Equal(groups, []string{g.Name}) {
						writers := sizes[i]
						if authors > 0 {
							writers = min(writers, authors)
						}
						most = max(most, (operations+writers-1)/writers)
					}
				}
				if most < min(cmp.Or(g.Liar.Spec.(*byzantine.Equivocator).Every, 2), 2) {
					t.Errorf("%s at %d nodes: perhaps none of the %d equivocators writes twice", s.Name, nodes, sizes[i])
				}
			}
		}
	}
}

func goOn() error { return nil }

// TestFaultOnAnEmptyGroup checks that a fault may also name a group for which the size of the run leaves no host.
func TestFaultOnAnEmptyGroup(t *testing.T) {
	const text = `
duration: 5s
groups:
  - {name: ann, count: 1, role: owner}
  - {name: people, count: 3, role: member}
  - {name: readers}
work: [{kind: chat, operations: 5}]
faults: [{kind: offline, groups: [people, readers], begin: 1s, end: 2s}]
`
	s, err := Parse("s.yaml", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Run(s, Settings{Seed: 1, Nodes: 4, Device: "cpu"}); err != nil {
		t.Fatal(err)
	}
}
