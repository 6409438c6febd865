package gossip

import (
	"fmt"
	"strings"
	"testing"
)

func TestMeshDefaults(t *testing.T) {
	for given, want := range map[Mesh]Mesh{
		{}:                             {6, 4, 12, 6},
		{Degree: 1}:                    {1, 1, 2, 1},
		{Degree: 8, High: 12, Lazy: 6}: {8, 6, 12, 6},
	} {
		if got := given.WithDefaults(); got != want {
			t.Errorf("%+v: got %+v, want %+v", given, got, want)
		}
	}
}

func (c *caster) meshSize() int { return countMesh(c.topics[0], func(*Peer) bool { return true }) }

func TestMeshKeepsItsSizes(t *testing.T) {
	for _, size := range []Mesh{{1, 1, 2, 1}, {3, 2, 5, 4}, {8, 6, 10, 2}} {
		c := newCaster(&GossipSub{Mesh: size}, 16)
		expect := func(when string, want int) {
			if got := c.meshSize(); got != want {
				t.Errorf("%+v, %s: the mesh has %d peers, want %d", size, when, got, want)
			}
		}
		peers := c.topics[0].Peers
		c.do("beat 1")
		expect("at first", size.Degree)

		c.do("push 0 a")
		c.do("beat 1")
		if got, want := strings.Count(c.do("wait 200"), ",")+1, max(size.Lazy, (16-size.Degree)/gossipDivisor); got != want {
			t.Errorf("%+v: %d peers got an announcement, want %d", size, got, want)
		}

		for _, p := range peers {
			p.Eager = true
		}
		c.do("beat 1")
		expect("after it was too large", size.Degree)
	}
}

func TestMeshGrowsOnlyBelowItsLowerBound(t *testing.T) {
	for left, want := range map[int]int{2: 6, 3: 8} {
		c := newCaster(&GossipSub{Mesh: Mesh{Degree: 8}}, 16)
		c.do("beat 1")
		for _, p := range c.topics[0].Peers {
			if p.Eager && c.meshSize() > 8-left {
				c.do(fmt.Sprint("prune ", p.Link.Conn))
			}
		}
		c.do("beat 1")
		if got := c.meshSize(); got != want {
			t.Errorf("after %d of 8 peers left, the mesh has %d, want %d", left, got, want)
		}
	}
}

func TestFloodPublish(t *testing.T) {
	for off, want := range map[bool]int{false: 10, true: meshDegree} {
		c := newCaster(&GossipSub{NoFloodPublish: off}, 10)
		c.do("beat 1")
		if sent := c.do("push 0 a"); strings.Count(sent, ",")+1 != want {
			t.Errorf("with NoFloodPublish %v: sent %q, want %d copies", off, sent, want)
		}
	}
}
