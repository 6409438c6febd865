package kit

import (
	"cmp"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// HasCheckpoints reports whether the space's operations become final.
func (s *Space) HasCheckpoints() bool { return !s.log.Charter().Voters.IsZero() }

// Height returns the height of the first checkpoint that covers an operation, or else Uncovered, and records that the caller
// depends on it.
func (s *Space) Height(id op.ID) uint64 {
	if !s.HasCheckpoints() {
		return Uncovered
	}
	latest := s.LatestCheckpoint(op.ID{})
	height := s.HeightUnder(latest, id)
	c := s.cache
	if c == nil {
		return height
	}
	c.heights.latest = cmp.Or(c.heights.latest, latest)
	c.read(&c.heights.chain)
	if height == Uncovered {
		c.read(&c.heights.open)
	}
	return height
}
