package ci

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/lifegraph-os/lgos-sim/sim"
)

// Shard is one of several parts of the work. The zero value is all of it; otherwise 1 <= Index <= Count.
type Shard struct{ Index, Count int }

// maxShards keeps arithmetic on shards far from overflow.
const maxShards = 10_000

// ParseShard reads I/N. Shard 0 is shard N, so that systems that count from 0 cover all shards too.
func ParseShard(text string) (Shard, error) {
	before, after, _ := strings.Cut(text, "/")
	index, indexErr := strconv.Atoi(before)
	count, countErr := strconv.Atoi(after)
	if indexErr != nil || countErr != nil || count < 1 || count > maxShards || index < 0 || index > count {
		return Shard{}, fmt.Errorf("--shard %s: give I/N, such as 2/4, with I from 1 to N and N at most %d", text, maxShards)
	}
	if index == 0 {
		index = count
	}
	return Shard{index, count}, nil
}

func (s Shard) String() string { return fmt.Sprintf("%d/%d", s.Index, s.Count) }

func (s Shard) whole() bool { return s.Count <= 1 }

// has reports whether the n-th item of a list, from 0, belongs to the shard.
func (s Shard) has(n int) bool { return s.whole() || n%s.Count == s.Index-1 }

// share returns the shard's part of a number of runs, rounded up.
func (s Shard) share(runs int) int {
	if s.whole() || runs == 0 {
		return runs
	}
	return (runs-1)/s.Count + 1
}

// seed returns the seed of the shard's sweep.
func (s Shard) seed(commit uint64) uint64 {
	if s.whole() {
		return commit
	}
	return sim.Seed(commit).Stream("ci/shard/"+s.String()).Uint64()>>12 + 1
}

// qualify adds the shard to the name of something that every shard has.
func (s Shard) qualify(name string) string {
	if s.whole() {
		return name
	}
	return name + ", shard " + s.String()
}

// suffix ends the folder names of the shard's findings.
func (s Shard) suffix() string {
	if s.whole() {
		return ""
	}
	return fmt.Sprintf("-shard-%d-of-%d", s.Index, s.Count)
}
