package kit

import (
	"github.com/lifegraph-os/lgos-sim/node/internal/module"
	"github.com/lifegraph-os/lgos-sim/node/journal"
	"github.com/lifegraph-os/lgos-sim/node/op"
	"github.com/lifegraph-os/lgos-sim/node/rights"
)

// Roster returns the rights of all users, and records that the caller depends on them.
func (s *Space) Roster() rights.Roster {
	roster := s.host.(module.Rosters).Roster(s.log)
	if s.cache != nil {
		s.cache.read(&s.cache.rights)
		s.cache.revision = roster.Revision()
	}
	return roster
}

// UserOf returns the user for whom the signed-in identity acts in a space.
func UserOf(h module.Host, log *journal.Log) op.Key {
	rosters, hasRights := h.(module.Rosters)
	if !hasRights {
		return h.Identity()
	}
	return rosters.Roster(log).User(h.Identity())
}

// Founder returns the owner who signed the genesis.
func (s *Space) Founder() op.Key { return s.log.Op(0).Identity }

// updateRights invalidates the memos that have read an earlier revision of the rights.
func (c *cache) updateRights(s *Space) {
	if c.rights.isRead() && c.revision != s.host.(module.Rosters).Roster(s.log).Revision() {
		c.rights.invalidate()
	}
}
