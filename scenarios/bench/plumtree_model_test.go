package bench

import (
	"fmt"
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/internal/testkit/slow"
	"github.com/lifegraph-os/lgos-sim/scenarios"
	"github.com/lifegraph-os/lgos-sim/scenarios/workload"
)

// treeModel is the optimisation of the Plumtree paper on a random graph of degree 5, without nodes or messages. All links take
// the same time, and one broadcast travels at a time.
type treeModel struct {
	random      *rand.Rand
	links, tree [][]int
}

// newTreeModel starts with the shortest paths from one host, which a first flood over equal links leaves. A deep tree instead
// grows in a random order.
func newTreeModel(hosts int, deep bool) *treeModel {
	m := &treeModel{rand.New(rand.NewPCG(1, 0)), make([][]int, hosts), make([][]int, hosts)}
	part := make([]int, hosts) // a union-find forest
	for h := range part {
		part[h] = h
	}
	root := func(h int) int {
		for ; part[h] != h; h = part[h] {
			part[h] = part[part[h]]
		}
		return h
	}
	for ends := m.random.Perm(5 * hosts); len(ends) > 1; ends = ends[2:] {
		a, b := ends[0]%hosts, ends[1]%hosts
		connect(m.links, a, b)
		if deep && root(a) != root(b) {
			part[root(a)] = root(b)
			connect(m.tree, a, b)
		}
	}
	if !deep {
		_, parents := floodHops(m.links, 0)
		for h := 1; h < hosts; h++ {
			connect(m.tree, h, parents[h])
		}
	}
	return m
}

func connect(graph [][]int, a, b int) { graph[a], graph[b] = append(graph[a], b), append(graph[b], a) }

func disconnect(graph [][]int, a, b int) {
	graph[a] = slices.DeleteFunc(graph[a], func(h int) bool { return h == b })
	graph[b] = slices.DeleteFunc(graph[b], func(h int) bool { return h == a })
}

// floodHops returns each host's distance from a sender, and the host before it.
func floodHops(graph [][]int, sender int) (hops, parents []int) {
	hops, parents = slices.Repeat([]int{-1}, len(graph)), make([]int, len(graph))
	hops[sender] = 0
	for queue := []int{sender}; len(queue) > 0; queue = queue[1:] {
		for _, h := range graph[queue[0]] {
			if hops[h] < 0 {
				hops[h], parents[h], queue = hops[queue[0]]+1, queue[0], append(queue, h)
			}
		}
	}
	return hops, parents
}

// lastHop returns the mean last delivery hop of the later half of 100 broadcasts by random senders.
func (m *treeModel) lastHop(threshold int) (mean float64) {
	const broadcasts = 100
	for n := range broadcasts {
		hops, parents := floodHops(m.tree, m.random.IntN(len(m.tree)))
		if n >= broadcasts/2 {
			mean += float64(slices.Max(hops)) / (broadcasts / 2)
		}
		for h, peers := range m.links {
			best := slices.MinFunc(peers, func(a, b int) int { return hops[a] - hops[b] })
			if threshold > 0 && hops[h]-(hops[best]+1) >= threshold {
				disconnect(m.tree, h, parents[h])
				connect(m.tree, h, best)
			}
		}
	}
	return mean
}

// TestThresholdModel shows that with many senders the optimisation leads to about one depth from any tree. So it shortens a deep
// tree, as in the paper, and lengthens that of the shortest paths.
func TestThresholdModel(t *testing.T) {
	for _, hosts := range []int{300, 1000, 10_000} {
		shallow, deep := newTreeModel(hosts, false).lastHop(0), newTreeModel(hosts, true).lastHop(0)
		fromShallow, fromDeep := newTreeModel(hosts, false).lastHop(7), newTreeModel(hosts, true).lastHop(7)
		t.Logf("%d hosts: a threshold of 7 takes the last hop from %.1f to %.1f, and from %.1f to %.1f", hosts, shallow, fromShallow, deep, fromDeep)
		if fromShallow <= shallow || fromDeep >= deep/2 || math.Abs(fromDeep/fromShallow-1) > 0.2 {
			t.Errorf("%d hosts: want a depth between the two, and within 20 %% from both", hosts)
		}
	}
}

// TestThresholdFollowsTheModel compares whole nodes with the model, with and without the optimisation.
func TestThresholdFollowsTheModel(t *testing.T) {
	slow.Skip(t)
	const hosts = 60
	s, _ := scenarios.Find("plumtree-paper")
	s.Duration = 80 * time.Second
	s.Groups[1].Share = 0.9
	s.Work[0].Spec = &workload.Broadcasts{Groups: []string{"people"}, Operations: 100, Begin: 20 * time.Second, Every: 600 * time.Millisecond}
	for _, threshold := range []int{0, 3} {
		set := map[string][]string{"threshold": {fmt.Sprint(threshold)}}
		table, err := Gossip(GossipOptions{Scenario: &s, Strategies: []string{"plumtree"}, Nodes: []int{hosts}, Set: set, Seed: 1})
		if err != nil {
			t.Fatal(err)
		}
		got, want := table.Cases[0].Figure("last delivery hop").Mean, newTreeModel(hosts, false).lastHop(threshold)
		t.Logf("threshold %d: %.2f hops, and %.2f in the model", threshold, got, want)
		if math.Abs(got/want-1) > 0.1 {
			t.Errorf("threshold %d: want the model's last hop within 10 %%", threshold)
		}
	}
}
