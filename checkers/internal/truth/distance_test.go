package truth

import (
	"slices"
	"testing"

	"github.com/lifegraph-os/lgos-sim/sim"
)

func TestDistanceCutsOffOnlyHostsThatNoHonestReplicaBridges(t *testing.T) {
	type pair = [2]sim.HostID
	line := func(_ [32]byte, h sim.HostID) []sim.HostID { return []sim.HostID{h - 1, h + 1} }
	lasting := []sim.Window{{}}
	lasting[0].Lasting.Add(4)
	for _, c := range []struct {
		name   string
		far    []pair
		change func(*Truth)
		want   []sim.HostID
	}{
		{"an honest bridge", []pair{{1, 2}, {1, 3}}, func(*Truth) {}, nil},
		{"no bridge", []pair{{1, 2}, {1, 3}, {1, 4}}, func(*Truth) {}, []sim.HostID{1}},
		{"a Byzantine bridge", []pair{{1, 2}, {1, 3}}, func(x *Truth) { x.Hosts[3].Honest = false }, []sim.HostID{1}},
		{"a bridge of another space", []pair{{1, 2}, {1, 3}}, func(x *Truth) { x.Hosts[3].Spaces = [][32]byte{{1}} }, []sim.HostID{1}},
		{"a bridge under a lasting fault", []pair{{1, 2}, {1, 3}}, func(x *Truth) { x.Faults = lasting }, []sim.HostID{1}},
		{"a long link of a line", []pair{{3, 4}}, func(x *Truth) { x.Links = line }, []sim.HostID{4}},
		{"a line that no distance splits", []pair{{1, 4}}, func(x *Truth) { x.Links, x.Hosts[1].Honest = line, false }, nil},
	} {
		x := Index{&Truth{Hosts: slices.Repeat([]Host{{Honest: true, Spaces: [][32]byte{{}}}}, 4)}}
		x.Net.DialsTimeOut = func(a, b sim.HostID) bool { return slices.Contains(c.far, pair{min(a, b), max(a, b)}) }
		c.change(x.Truth)
		if got := x.CutOffByDistance([32]byte{}); !slices.Equal(got, c.want) {
			t.Errorf("%s: want %v cut off, got %v", c.name, c.want, got)
		}
		if got, want := x.InCore(1), !slices.Contains(c.want, 1); got != want {
			t.Errorf("%s: want host 1 in the core: %v, got %v", c.name, want, got)
		}
	}
}
