package content

import (
	"cmp"
	"fmt"
	"math"

	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/limits"
	"github.com/lifegraph-os/lgos-sim/node/journal"
)

// Sizes of content, in bytes, on which nodes must agree.
const (
	// MaxLargeSize limits content in a space with charter version 3. Other spaces may have nodes that know only MaxSize.
	MaxLargeSize = 64 << 20
	// MaxRoomFile limits a room's file whose chunks' hashes are in a register.
	MaxRoomFile = 2_000_000
)

// Limits are an operator's limits on content, in bytes. Zero stands for the limit of release 5.
type Limits struct {
	File    int64 // of one file that a user adds on this node, up to MaxLargeSize
	PerUser int64 // see limits.UserContent
	Kept    int64 // see beaconQuota
}

// orDefault returns a limit as an int, with room to add to it on any platform.
func orDefault(limit int64, fallback int) int {
	return cmp.Or(int(min(limit, math.MaxInt/2)), fallback)
}

// perUser returns the limit of one user's content in one space.
func (s *Store) perUser() int {
	return orDefault(s.Limits.PerUser, s.Lowered.Of(limits.UserContentLimit))
}

// allowsUser reports whether some bytes are within that.
func (s *Store) allowsUser(total int) bool {
	if s.Limits.PerUser == 0 {
		return s.Lowered.Allows(limits.UserContentLimit, total)
	}
	return total <= s.perUser()
}

// cache has room for two of the largest files, so that one can be kept after it was fetched.
func (l Limits) cache() int { return max(cacheQuota, 2*int(min(l.File, MaxLargeSize))) }

// allowsLarge reports whether all nodes of a space can transfer content above MaxSize.
func allowsLarge(log *journal.Log) bool { return feature.LargeFiles.InCharter(log.Charter().Version) }

func maxSizeIn(log *journal.Log) int {
	if allowsLarge(log) {
		return MaxLargeSize
	}
	return MaxSize
}

// MaxFile returns the size of the largest file that a user may add with a request, given that request's limit in release 5.
func (s *Store) MaxFile(log *journal.Log, released int) int {
	if allowsLarge(log) {
		return min(orDefault(s.Limits.File, released), MaxLargeSize)
	}
	return min(orDefault(s.Limits.File, released), released)
}

// CheckFile returns a denial if a file exceeds MaxFile.
func (s *Store) CheckFile(log *journal.Log, size, released int) error {
	if most := s.MaxFile(log, released); size > most {
		return fmt.Errorf("data must be a string of 1 to %d bytes", most)
	}
	return nil
}
