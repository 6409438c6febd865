package kit

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/feature"
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// roomRights is what a cache knows of the rights of rooms.
type roomRights struct {
	cell
	groups   *rights.Groups
	revision uint64
}

// Room returns the rights of a room, and records that the caller depends on those of all rooms and of the space. It returns
// nil before op.CharterV3.
func (s *Space) Room(e op.Element) *rights.Group {
	if !feature.RoomRights.InCharter(s.CharterVersion()) {
		return nil
	}
	groups := s.host.(module.Rosters).Rooms(s.log)
	if c := s.cache; c != nil {
		s.Roster()
		c.read(&c.rooms.cell)
		c.rooms.groups, c.rooms.revision = groups, groups.Revision()
	}
	return groups.Of(e)
}

// updateRooms invalidates the memos that have read earlier rights of a room.
func (c *cache) updateRooms(s *Space) {
	if !c.rooms.isRead() {
		return
	}
	groups := s.host.(module.Rosters).Rooms(s.log)
	if groups != c.rooms.groups || groups.Revision() != c.rooms.revision {
		c.rooms.invalidate()
	}
}

// Entry returns the index in the log of the operation that created a visible element.
func (s *Space) Entry(e op.Element) uint32 {
	index, _ := s.log.Number(e.Op())
	return index
}

// Signer returns the identity that signed a visible element's creation: its Creator, or a device of that user.
func (s *Space) Signer(e op.Element) op.Key { return *s.log.Author(s.log.Entry(s.Entry(e))) }
