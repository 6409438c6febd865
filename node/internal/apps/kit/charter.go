package kit

import (
	"math"

	"github.com/lifegraph-os/lgos-sim/node/internal/finality"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
)

// CharterVersion returns that of the space now. An upgrade raises it, and then discards all memos and indexes.
func (s *Space) CharterVersion() op.CharterVersion { return s.log.Charter().Version }

// BeforeUpgrade reports whether an operation was written under a charter version before op.CharterV3, which never changes. One
// that the replica lacks, such as a draft, has the space's version.
func (s *Space) BeforeUpgrade(id op.ID) bool {
	entry, known := s.log.Number(id)
	if !known {
		return s.CharterVersion() < op.CharterV3
	}
	return s.log.BeforeUpgrade(entry)
}

// Uncovered is the height of an operation that no checkpoint covers.
const Uncovered = math.MaxUint64

func (s *Space) checkpoints() *finality.Index {
	return s.host.(module.Rosters).Roster(s.log).Checkpoints()
}

// LatestCheckpoint returns the last checkpoint in the causal past of an operation or, if that is zero, of the replica. It
// returns nil if the space has none. It records no dependency: an Index must follow the replica's.
func (s *Space) LatestCheckpoint(asOf op.ID) *finality.Point {
	x := s.checkpoints()
	if x == nil {
		return nil
	}
	i, known := s.log.Number(asOf)
	if !known {
		return x.Now().Latest
	}
	return x.Past([]uint32{i}).Latest
}

// HeightUnder returns the height of the first checkpoint, up to a given one, that covers an operation, or else Uncovered.
func (s *Space) HeightUnder(latest *finality.Point, id op.ID) uint64 {
	i, known := s.log.Number(id)
	if !known {
		return Uncovered
	}
	first := s.checkpoints().CoveringUnder(latest, i)
	if first == nil {
		return Uncovered
	}
	return first.Height
}
