package overlay

import (
	"slices"

	"github.com/lifegraph-os/lgos-sim/node/op"
)

// spaceSet is a sorted list of distinct spaces. Each space asks each link about itself in every period, so a linear search would
// make a node's work quadratic in its spaces.
type spaceSet []op.SpaceID

func (set spaceSet) has(s op.SpaceID) bool {
	_, found := slices.BinarySearchFunc(set, s, op.SpaceID.Compare)
	return found
}

func (set *spaceSet) add(s op.SpaceID) {
	if at, found := slices.BinarySearchFunc(*set, s, op.SpaceID.Compare); !found {
		*set = slices.Insert(*set, at, s)
	}
}

func (set *spaceSet) remove(s op.SpaceID) {
	if at, found := slices.BinarySearchFunc(*set, s, op.SpaceID.Compare); found {
		*set = slices.Delete(*set, at, at+1)
	}
}
