package compat

import (
	"cmp"
	"slices"
	"time"

	"github.com/lifegraph-os/lgos-sim/checkers/internal/decode"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/report"
	"github.com/lifegraph-os/lgos-sim/checkers/internal/truth"
	"github.com/lifegraph-os/lgos-sim/sim"
)

// Applies reports whether the honest hosts of some space may run more than one release.
func Applies(t *truth.Truth) bool {
	first := map[decode.Key]string{} // by space
	for i := range t.Hosts {
		h := &t.Hosts[i]
		if !h.Honest {
			continue
		}
		for _, r := range truth.ReleasesOf(h) {
			for _, space := range h.Spaces {
				if name, seen := first[space]; seen && name != r.Name {
					return true
				}
				first[space] = r.Name
			}
		}
	}
	return false
}

// release is a release that some host has booted. There is one for each name, so pointers can be compared.
type release struct {
	truth.Release
	up []population // how many honest nodes ran it, from each change on
}

type population struct {
	at    time.Duration
	nodes int
}

func (r *release) String() string { return truth.Describe(r.Release) }

func (c *Checker) releaseIn(h *truth.Host, life uint32) *release {
	r := truth.ReleaseIn(h, life)
	i := slices.IndexFunc(c.releases, func(known *release) bool { return known.Name == r.Name })
	if i < 0 {
		i, c.releases = len(c.releases), append(c.releases, &release{Release: r, up: []population{{}}})
	}
	return c.releases[i]
}

// setUp counts an honest node as running its release, or as no longer running it.
func (c *Checker) setUp(e *sim.Event, h *hostState, up bool) {
	if h.up == up || !c.History.Truth.Host(e.Host).Honest {
		return
	}
	r := h.release
	last := r.up[len(r.up)-1]
	if h.up = up; last.at == e.Key.At {
		r.up = r.up[:len(r.up)-1]
	}
	if up {
		r.up = append(r.up, population{e.Key.At, last.nodes + 1})
	} else {
		r.up = append(r.up, population{e.Key.At, last.nodes - 1})
	}
}

// seriesPoints bounds the points in the series of one release.
const seriesPoints = 400

// addReleaseSeries adds to the verdict how many honest nodes ran each release, oldest first. A value holds until the next.
func (c *Checker) addReleaseSeries(end time.Duration) {
	byAge := func(a, b *release) int { return cmp.Compare(a.Protocol, b.Protocol) }
	for _, r := range slices.SortedStableFunc(slices.Values(c.releases), byAge) {
		if !slices.ContainsFunc(r.up, func(p population) bool { return p.nodes > 0 }) {
			continue // only servers ran it
		}
		s := sim.Series{Name: "hosts up: " + r.String()}
		for _, p := range r.up {
			s.At, s.Y = append(s.At, p.at), append(s.Y, float64(p.nodes))
		}
		if last := r.up[len(r.up)-1]; last.at < end {
			s.At, s.Y = append(s.At, end), append(s.Y, float64(last.nodes))
		}
		c.Series = append(c.Series, report.Downsample(s, seriesPoints))
	}
}

// nodesUp returns, for each release, one honest host that runs it now.
func (c *Checker) nodesUp(v sim.View) map[*release]sim.HostID {
	up := map[*release]sim.HostID{}
	for i := range slices.Backward(c.hosts) {
		if h, r := sim.HostID(i), c.hosts[i].release; c.hosts[i].up && v.Up(h) {
			up[r] = h
		}
	}
	return up
}
