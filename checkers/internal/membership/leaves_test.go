package membership

import (
	"slices"
	"testing"
	"time"

	"github.com/lifegraph-os/lgos-sim/node/step"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// leave makes a host a leaf that keeps its connections, and closes the ring without it.
func (s *ring) leave(h sim.HostID) {
	s.Note(h, step.Note{Kind: step.NoteLeaf, N: 1})
	before, after := (h+4)%6+1, h%6+1
	for _, peer := range []sim.HostID{before, after} {
		s.remove(h, peer)
		s.remove(peer, h)
	}
	s.link(before, after)
}

func (s *ring) violated() (properties []string) {
	for _, v := range s.verdicts()[0].Violations {
		properties = append(properties, v.Property)
	}
	return properties
}

// TestLeafStay lets time pass after host 1 has left the mesh. The run ends 30 s later.
func TestLeafStay(t *testing.T) {
	for _, c := range []struct {
		name  string
		wait  time.Duration
		play  func(*ring)
		fails bool
	}{
		{"within the limit", 4 * time.Minute, func(*ring) {}, false},
		{"beyond it", 5 * time.Minute, func(*ring) {}, true},
		{"rejoined", time.Hour, func(s *ring) { s.Note(1, step.Note{Kind: step.NoteLeaf}) }, false},
		{"crashed", time.Hour, func(s *ring) { s.Event(1, sim.OnCrash, nil, nil) }, false},
		{"configured", time.Hour, func(s *ring) { s.Truth.Hosts[0].Leaf = true }, false},
	} {
		s := newRing(t)
		s.leave(1)
		c.play(s)
		s.Now += c.wait
		if got := s.violated(); slices.Contains(got, "overlay/leaf-rejoins") != c.fails {
			t.Errorf("%s: violated %v", c.name, got)
		}
	}
}

func TestLeafNeedsAConnectionButNoNeighbour(t *testing.T) {
	for connections, want := range [][]string{{"overlay/connectivity"}, nil} {
		s := newRing(t)
		s.leave(1)
		for _, peer := range []sim.HostID{2, 6}[connections:] {
			s.Event(1, sim.OnConnDown, &step.ConnDown{Conn: step.Conn(peer)}, nil)
			s.Event(peer, sim.OnConnDown, &step.ConnDown{Conn: 1}, nil)
		}
		s.Now += 2 * time.Minute
		if got := s.violated(); !slices.Equal(got, want) {
			t.Errorf("with %d connections: violated %v, want %v", connections, got, want)
		}
	}
}
